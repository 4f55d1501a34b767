// HMAC (RFC 2104) and comparing in constant time, with which plugins check signatures.
//
// OpenSSL's own HMAC reads files, allocates and takes locks. A confined worker, whose limits may stop it at any instruction, can do none
// of that. So this uses the older interface to the digests, which only computes.
#define OPENSSL_SUPPRESS_DEPRECATED
#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/sha.h>
#include <string.h>

#include "internal.h"

#define DEFINE_DIGEST(function, NAME, CONTEXT)                                \
    static void function(span first, span second, unsigned char *result) { \
        CONTEXT context;                                                      \
        NAME##_Init(&context);                                                \
        NAME##_Update(&context, first.bytes, first.size);                     \
        NAME##_Update(&context, second.bytes, second.size);                   \
        NAME##_Final(result, &context);                                       \
    }
DEFINE_DIGEST(sha1, SHA1, SHA_CTX)
DEFINE_DIGEST(sha256, SHA256, SHA256_CTX)
DEFINE_DIGEST(sha512, SHA512, SHA512_CTX)

typedef struct {
    /// Of both texts, one after the other.
    void (*compute)(span first, span second, unsigned char *result);
    size_t size, block_size;
} digest;

static const char *const digest_names[] = {"sha1", "sha256", "sha512", NULL};
static const digest digests[] = {
    {sha1, SHA_DIGEST_LENGTH, SHA_CBLOCK},
    {sha256, SHA256_DIGEST_LENGTH, SHA256_CBLOCK},
    {sha512, SHA512_DIGEST_LENGTH, SHA512_CBLOCK},
};

/// `result` has room for the largest digest.
static void hmac(digest hash, span key, span text, unsigned char *result) {
    unsigned char block[SHA512_CBLOCK] = {0}, inner[SHA512_DIGEST_LENGTH];
    span padded_key = {(const char *)block, hash.block_size};
    if (key.size > hash.block_size) hash.compute(key, (span){"", 0}, block);
    else memcpy(block, key.bytes, key.size);
    for (size_t index = 0; index < hash.block_size; index++) block[index] ^= 0x36;
    hash.compute(padded_key, text, inner);
    for (size_t index = 0; index < hash.block_size; index++) block[index] ^= 0x36 ^ 0x5C;
    hash.compute(padded_key, (span){(const char *)inner, hash.size}, result);
}

static span argument(lua_State *lua, int position) {
    span text;
    text.bytes = luaL_checklstring(lua, position, &text.size);
    return text;
}

int flux_native_hmac(lua_State *lua) {
    static const char *const encodings[] = {"hex", "base64", NULL};
    digest hash = digests[luaL_checkoption(lua, 1, NULL, digest_names)];
    span key = argument(lua, 2), text = argument(lua, 3);
    bool is_base64 = luaL_checkoption(lua, 4, "hex", encodings) == 1;
    // Base64 is shorter than hexadecimal, and both end with a NUL.
    unsigned char code[SHA512_DIGEST_LENGTH], encoded[2 * SHA512_DIGEST_LENGTH + 1] = {0};
    hmac(hash, key, text, code);
    if (is_base64) {
        EVP_EncodeBlock(encoded, code, (int)hash.size);
    } else {
        for (size_t index = 0; index < 2 * hash.size; index++) {
            encoded[index] = (unsigned char)"0123456789abcdef"[code[index / 2] >> (index % 2 ? 0 : 4) & 0xF];
        }
    }
    lua_pushstring(lua, (const char *)encoded);
    return 1;
}

int flux_native_secure_equal(lua_State *lua) {
    // A missing header must not equal a missing secret.
    bool are_texts = lua_type(lua, 1) == LUA_TSTRING && lua_type(lua, 2) == LUA_TSTRING;
    size_t size = lua_rawlen(lua, 1);
    lua_pushboolean(lua, are_texts && size == lua_rawlen(lua, 2) && CRYPTO_memcmp(lua_tostring(lua, 1), lua_tostring(lua, 2), size) == 0);
    return 1;
}
