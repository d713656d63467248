#include "test/emulators/keys.h"

#include <memory>
#include <string_view>

#include <fmt/format.h>
#include <openssl/bio.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/rsa.h>
#include <openssl/x509.h>

#include "platform/base/check.h"

namespace chepiao::emulators {
namespace {

using file = std::unique_ptr<BIO, decltype(&BIO_free_all)>;
using owned_key = std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)>;

file new_file() {
  return {BIO_new(BIO_s_mem()), BIO_free_all};
}

std::string content_of(file const& from) {
  char* data = nullptr;
  auto const size = BIO_get_mem_data(from.get(), &data);
  return {data, static_cast<std::size_t>(size)};
}

}  // namespace

key_pair make_keys(unsigned bits) {
  auto const made = owned_key{EVP_RSA_gen(bits), EVP_PKEY_free};
  auto const secret = new_file();
  auto const open = new_file();
  CHECK(made != nullptr &&
        PEM_write_bio_PrivateKey(secret.get(), made.get(), nullptr, nullptr, 0, nullptr, nullptr) ==
            1 &&
        PEM_write_bio_PUBKEY(open.get(), made.get()) == 1);
  return {.secret = content_of(secret), .open = content_of(open)};
}

certificate make_certificate(key_pair const& keys, unsigned serial) {
  auto const from =
      file{BIO_new_mem_buf(keys.secret.data(), static_cast<int>(keys.secret.size())), BIO_free_all};
  auto const secret =
      owned_key{PEM_read_bio_PrivateKey(from.get(), nullptr, nullptr, nullptr), EVP_PKEY_free};
  auto const made = std::unique_ptr<X509, decltype(&X509_free)>{X509_new(), X509_free};
  auto const out = new_file();
  auto* const name = X509_get_subject_name(made.get());
  CHECK(ASN1_INTEGER_set(X509_get_serialNumber(made.get()), serial) == 1 &&
        X509_NAME_add_entry_by_txt(name, "CN", MBSTRING_ASC,
                                   reinterpret_cast<unsigned char const*>("emulator"), -1, -1,
                                   0) == 1 &&
        X509_set_issuer_name(made.get(), name) == 1 &&
        X509_gmtime_adj(X509_getm_notBefore(made.get()), 0) != nullptr &&
        X509_gmtime_adj(X509_getm_notAfter(made.get()), 86'400) != nullptr &&
        X509_set_pubkey(made.get(), secret.get()) == 1 &&
        X509_sign(made.get(), secret.get(), EVP_sha256()) > 0 &&
        PEM_write_bio_X509(out.get(), made.get()) == 1);
  auto hex = fmt::format("{:X}", serial);
  return {.pem = content_of(out), .serial = hex.size() % 2 == 0 ? hex : "0" + hex};
}

}  // namespace chepiao::emulators
