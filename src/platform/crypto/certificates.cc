#include "platform/crypto/certificates.h"

#include <array>
#include <ctime>
#include <stdexcept>

#include <openssl/bn.h>
#include <openssl/err.h>
#include <openssl/pem.h>

#include "platform/base/check.h"
#include "platform/crypto/evp.h"

namespace chepiao {
namespace {

std::string issuer_text(X509 const* certificate) {
  auto const out = evp::bio{BIO_new(BIO_s_mem())};
  CHECK(out != nullptr);
  X509_NAME_print_ex(out.get(), X509_get_issuer_name(certificate), 0,
                     XN_FLAG_RFC2253 & ~static_cast<unsigned long>(ASN1_STRFLGS_ESC_MSB));
  char* data = nullptr;
  auto const size = BIO_get_mem_data(out.get(), &data);
  return size > 0 ? std::string{data, static_cast<std::size_t>(size)} : std::string{};
}

std::string decimal_serial(X509 const* certificate) {
  auto const number = evp::number{ASN1_INTEGER_to_BN(X509_get0_serialNumber(certificate), nullptr)};
  auto* const digits = number ? BN_bn2dec(number.get()) : nullptr;
  CHECK(digits != nullptr);
  auto out = std::string{digits};
  OPENSSL_free(digits);
  return out;
}

std::string signature_oid_text(X509 const* certificate) {
  X509_ALGOR const* algorithm = nullptr;
  X509_get0_signature(nullptr, &algorithm, certificate);
  auto text = std::array<char, 128>{};
  OBJ_obj2txt(text.data(), static_cast<int>(text.size()), algorithm->algorithm, 1);
  return text.data();
}

// 1970 if it is malformed.
instant certificate_time(ASN1_TIME const* time) {
  auto fields = std::tm{};
  return ASN1_TIME_to_tm(time, &fields) == 1 ? instant{seconds{::timegm(&fields)}} : instant{};
}

}  // namespace

std::vector<certificate_identity> read_certificates(std::string_view pem) {
  constexpr auto kStart = std::string_view{"-----BEGIN CERTIFICATE-----"};
  auto out = std::vector<certificate_identity>{};
  for (auto at = pem.find(kStart); at != std::string_view::npos; at = pem.find(kStart, at + 1)) {
    auto const rest = pem.substr(at);
    auto const file = evp::bio{BIO_new_mem_buf(rest.data(), static_cast<int>(rest.size()))};
    auto const certificate =
        evp::certificate{PEM_read_bio_X509(file.get(), nullptr, nullptr, nullptr)};
    if (!certificate) {
      ERR_clear_error();
      throw std::runtime_error{"certificate " + std::to_string(out.size() + 1) + " is damaged"};
    }
    out.push_back({.issuer = issuer_text(certificate.get()),
                   .serial = decimal_serial(certificate.get()),
                   .signature_oid = signature_oid_text(certificate.get()),
                   .valid_from = certificate_time(X509_get0_notBefore(certificate.get())),
                   .valid_until = certificate_time(X509_get0_notAfter(certificate.get()))});
  }
  if (out.empty()) {
    throw std::runtime_error{"not a certificate in PEM"};
  }
  return out;
}

}  // namespace chepiao
