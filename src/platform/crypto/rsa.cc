#include "platform/crypto/rsa.h"

#include <stdexcept>

#include <openssl/bio.h>
#include <openssl/bn.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/x509.h>

#include "platform/base/check.h"

namespace chepiao::payment {
namespace {

using memory_file = std::unique_ptr<BIO, decltype(&BIO_free_all)>;
using signing = std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)>;

memory_file file_of(std::string_view text) {
  return {BIO_new_mem_buf(text.data(), static_cast<int>(text.size())), BIO_free_all};
}

EVP_PKEY* key_in(std::shared_ptr<void> const& key) {
  return static_cast<EVP_PKEY*>(key.get());
}

std::shared_ptr<void> kept(EVP_PKEY* key, char const* what) {
  if (key == nullptr || EVP_PKEY_get_base_id(key) != EVP_PKEY_RSA) {
    EVP_PKEY_free(key);
    throw std::runtime_error{what};
  }
  return {key, [](void* k) { EVP_PKEY_free(static_cast<EVP_PKEY*>(k)); }};
}

unsigned char const* octets_of(std::string_view text) {
  return reinterpret_cast<unsigned char const*>(text.data());
}

std::string serial_of(X509 const* certificate) {
  auto const number = std::unique_ptr<BIGNUM, decltype(&BN_free)>{
      ASN1_INTEGER_to_BN(X509_get0_serialNumber(certificate), nullptr), BN_free};
  auto* const hex = number ? BN_bn2hex(number.get()) : nullptr;
  auto out = std::string{hex == nullptr ? "" : hex};
  OPENSSL_free(hex);
  return out;
}

}  // namespace

std::string to_base64(std::span<std::byte const> bytes) {
  auto out = std::string((bytes.size() + 2) / 3 * 4, '\0');
  EVP_EncodeBlock(reinterpret_cast<unsigned char*>(out.data()),
                  reinterpret_cast<unsigned char const*>(bytes.data()),
                  static_cast<int>(bytes.size()));
  return out;
}

std::optional<std::vector<std::byte>> from_base64(std::string_view text) {
  constexpr auto kAlphabet =
      std::string_view{"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/"};
  auto const end = text.find_last_not_of('=') + 1;
  auto const padding = text.size() - end;
  if (text.size() % 4 != 0 || padding > 2 ||
      text.substr(0, end).find_first_not_of(kAlphabet) != std::string_view::npos) {
    return std::nullopt;
  }
  auto out = std::vector<std::byte>(text.size() / 4 * 3);
  if (EVP_DecodeBlock(reinterpret_cast<unsigned char*>(out.data()), octets_of(text),
                      static_cast<int>(text.size())) < 0) {
    return std::nullopt;
  }
  out.resize(out.size() - padding);
  return out;
}

signing_key::signing_key(std::string_view pem)
    : key_{kept(PEM_read_bio_PrivateKey(file_of(pem).get(), nullptr, nullptr, nullptr),
                "not an RSA private key in PEM")} {}

std::size_t signing_key::bits() const {
  return static_cast<std::size_t>(EVP_PKEY_get_bits(key_in(key_)));
}

std::string signing_key::sign(std::string_view text) const {
  auto const job = signing{EVP_MD_CTX_new(), EVP_MD_CTX_free};
  auto out = std::vector<std::byte>(static_cast<std::size_t>(EVP_PKEY_get_size(key_in(key_))));
  auto size = out.size();
  CHECK(job != nullptr &&
        EVP_DigestSignInit(job.get(), nullptr, EVP_sha256(), nullptr, key_in(key_)) == 1 &&
        EVP_DigestSign(job.get(), reinterpret_cast<unsigned char*>(out.data()), &size,
                       octets_of(text), text.size()) == 1);
  return to_base64(std::span{out}.first(size));
}

checking_key::checking_key(std::string_view pem) {
  constexpr auto kNone = "neither an RSA public key nor a certificate in PEM";
  if (pem.find("BEGIN CERTIFICATE") == std::string_view::npos) {
    key_ = kept(PEM_read_bio_PUBKEY(file_of(pem).get(), nullptr, nullptr, nullptr), kNone);
    return;
  }
  auto const certificate = std::unique_ptr<X509, decltype(&X509_free)>{
      PEM_read_bio_X509(file_of(pem).get(), nullptr, nullptr, nullptr), X509_free};
  if (!certificate) {
    throw std::runtime_error{kNone};
  }
  key_ = kept(X509_get_pubkey(certificate.get()), kNone);
  serial_ = serial_of(certificate.get());
}

std::size_t checking_key::bits() const {
  return static_cast<std::size_t>(EVP_PKEY_get_bits(key_in(key_)));
}

bool checking_key::holds(std::string_view text, std::string_view signature) const {
  auto const bytes = from_base64(signature);
  auto const job = signing{EVP_MD_CTX_new(), EVP_MD_CTX_free};
  return bytes && job != nullptr &&
         EVP_DigestVerifyInit(job.get(), nullptr, EVP_sha256(), nullptr, key_in(key_)) == 1 &&
         EVP_DigestVerify(job.get(), reinterpret_cast<unsigned char const*>(bytes->data()),
                          bytes->size(), octets_of(text), text.size()) == 1;
}

}  // namespace chepiao::payment
