#include <srtp2/srtp.h>

#include "openssl_gcm.h"
