// OpenSSL's AES-128-GCM as a cipher of libsrtp2. Debian builds that library on NSS, which sets its key up again for every packet.
//
// libsrtp2 passes each buffer with its length, and GCM writes as many bytes as it reads.
#pragma once
#include <openssl/evp.h>
#include <srtp2/cipher.h>
#include <stdlib.h>

typedef struct {
    srtp_cipher_t cipher;
    EVP_CIPHER_CTX *context;
    int tag_length;
} flux_gcm;

static inline const srtp_cipher_type_t *flux_gcm_type(void);

static inline srtp_err_status_t flux_gcm_status(int is_done) { return is_done ? srtp_err_status_ok : srtp_err_status_cipher_fail; }

static inline srtp_err_status_t flux_gcm_make(srtp_cipher_t **made, int key_length, int tag_length) {
    if (key_length != SRTP_AES_GCM_128_KEY_LEN_WSALT || tag_length < 8 || tag_length > 16) return srtp_err_status_bad_param;
    flux_gcm *gcm = malloc(sizeof *gcm);
    EVP_CIPHER_CTX *context = gcm == NULL ? NULL : EVP_CIPHER_CTX_new();
    if (context == NULL) {
        free(gcm);
        return srtp_err_status_alloc_fail;
    }
    *gcm = (flux_gcm){{flux_gcm_type(), gcm, key_length, SRTP_AES_GCM_128}, context, tag_length};
    *made = &gcm->cipher;
    return srtp_err_status_ok;
}

static inline srtp_err_status_t flux_gcm_free(srtp_cipher_t *cipher) {
    flux_gcm *gcm = cipher->state;
    EVP_CIPHER_CTX_free(gcm->context);
    free(gcm);
    return srtp_err_status_ok;
}

static inline srtp_err_status_t flux_gcm_set_key(void *state, const uint8_t *key) {
    return flux_gcm_status(EVP_EncryptInit_ex(((flux_gcm *)state)->context, EVP_aes_128_gcm(), NULL, key, NULL) == 1);
}

static inline srtp_err_status_t flux_gcm_begin(void *state, uint8_t *nonce, srtp_cipher_direction_t direction) {
    int encrypts = direction == srtp_direction_encrypt;
    return flux_gcm_status(EVP_CipherInit_ex(((flux_gcm *)state)->context, NULL, NULL, NULL, nonce, encrypts) == 1);
}

/// Without an output, the bytes are only authenticated.
static inline srtp_err_status_t flux_gcm_pass(flux_gcm *gcm, uint8_t *output, const uint8_t *input, uint32_t length) {
    int written;
    return flux_gcm_status(length == 0 || EVP_CipherUpdate(gcm->context, output, &written, input, (int)length) == 1);
}

static inline srtp_err_status_t flux_gcm_cover(void *state, const uint8_t *header, uint32_t length) {
    return flux_gcm_pass(state, NULL, header, length);
}

static inline srtp_err_status_t flux_gcm_encrypt(void *state, uint8_t *text, unsigned *length) {
    return flux_gcm_pass(state, text, text, *length);
}

static inline srtp_err_status_t flux_gcm_write_tag(void *state, uint8_t *tag, uint32_t *length) {
    flux_gcm *gcm = state;
    int written;
    *length = (uint32_t)gcm->tag_length;
    return flux_gcm_status(EVP_CipherFinal_ex(gcm->context, tag, &written) == 1
        && EVP_CIPHER_CTX_ctrl(gcm->context, EVP_CTRL_AEAD_GET_TAG, gcm->tag_length, tag) == 1);
}

/// The text ends with its tag.
static inline srtp_err_status_t flux_gcm_decrypt(void *state, uint8_t *text, unsigned *length) {
    flux_gcm *gcm = state;
    int written;
    if (*length < (unsigned)gcm->tag_length) return srtp_err_status_auth_fail;
    *length -= (unsigned)gcm->tag_length;
    int is_authentic = flux_gcm_pass(gcm, text, text, *length) == srtp_err_status_ok
        && EVP_CIPHER_CTX_ctrl(gcm->context, EVP_CTRL_AEAD_SET_TAG, gcm->tag_length, text + *length) == 1
        && EVP_CipherFinal_ex(gcm->context, text, &written) == 1;
    return is_authentic ? srtp_err_status_ok : srtp_err_status_auth_fail;
}

static inline const srtp_cipher_type_t *flux_gcm_type(void) {
    // The library asks for an example: 16 zeros under a key and a nonce of zeros.
    static uint8_t zeros[32];
    static const uint8_t sealed[] = {
        0x03, 0x88, 0xda, 0xce, 0x60, 0xb6, 0xa3, 0x92, 0xf3, 0x28, 0xc2, 0xb9, 0x71, 0xb2, 0xfe, 0x78,
        0xab, 0x6e, 0x47, 0xd4, 0x2c, 0xec, 0x13, 0xbd, 0xf5, 0x3a, 0x67, 0xb2, 0x12, 0x57, 0xbd, 0xdf,
    };
    static const srtp_cipher_test_case_t example = {SRTP_AES_GCM_128_KEY_LEN_WSALT, zeros, zeros, 16, zeros, 32, sealed, 0, zeros, 16, NULL};
    static const srtp_cipher_type_t type = {
        .alloc = flux_gcm_make, .dealloc = flux_gcm_free, .init = flux_gcm_set_key, .set_aad = flux_gcm_cover,
        .encrypt = flux_gcm_encrypt, .decrypt = flux_gcm_decrypt, .set_iv = flux_gcm_begin, .get_tag = flux_gcm_write_tag,
        .description = "AES-128-GCM by OpenSSL", .test_data = &example, .id = SRTP_AES_GCM_128,
    };
    return &type;
}

/// srtp_init, with the cipher above. The library keeps its own one unless this passes the self-tests of both.
static inline srtp_err_status_t flux_srtp_init(void) {
    srtp_err_status_t status = srtp_init();
    if (status == srtp_err_status_ok) srtp_replace_cipher_type(flux_gcm_type(), SRTP_AES_GCM_128);
    return status;
}
