#include "server/listeners/own_certificate.h"

#include <cerrno>
#include <cstdio>
#include <memory>
#include <stdexcept>
#include <system_error>

#include <fcntl.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/rand.h>
#include <openssl/x509v3.h>
#include <unistd.h>

#include "platform/crypto/evp.h"

namespace chepiao::app {
namespace {

constexpr auto kDay = 86'400L;
constexpr auto kGoodFor = 800 * kDay;  // browsers take no more than 825 days
constexpr auto kRenewBefore = 30 * kDay;

using evp::freed;
using file_ptr = std::unique_ptr<std::FILE, freed<std::fclose>>;

void require(bool holds) {
  if (!holds) {
    throw std::runtime_error{"cannot make a certificate"};
  }
}

bool is_good(std::filesystem::path const& certificate, std::filesystem::path const& key) {
  auto const open = file_ptr{std::fopen(certificate.c_str(), "r")};
  auto const secret = file_ptr{std::fopen(key.c_str(), "r")};
  if (!open || !secret) {
    return false;
  }
  auto const known = evp::certificate{PEM_read_X509(open.get(), nullptr, nullptr, nullptr)};
  auto const its = evp::key{PEM_read_PrivateKey(secret.get(), nullptr, nullptr, nullptr)};
  if (!known || !its || X509_check_private_key(known.get(), its.get()) != 1) {
    return false;  // a full disk, or a sudden end while they were written
  }
  auto days = 0;
  auto seconds = 0;
  return ASN1_TIME_diff(&days, &seconds, nullptr, X509_get0_notAfter(known.get())) == 1 &&
         days * kDay > kRenewBefore;
}

void add(X509& to, int what, std::string const& value) {
  auto const extension = evp::extension{X509V3_EXT_conf_nid(nullptr, nullptr, what, value.c_str())};
  require(extension != nullptr && X509_add_ext(&to, extension.get(), -1) == 1);
}

evp::certificate certificate_for(EVP_PKEY& key, std::vector<std::string> const& names) {
  auto out = evp::certificate{X509_new()};
  require(out != nullptr);
  auto serial = 0L;
  require(RAND_bytes(reinterpret_cast<unsigned char*>(&serial), sizeof serial) == 1);
  auto* const name = X509_get_subject_name(out.get());
  auto const title = reinterpret_cast<unsigned char const*>("chepiao");
  auto also = std::string{"IP:127.0.0.1"};
  for (auto const& each : names) {
    also += ",DNS:" + each;
  }
  require(X509_set_version(out.get(), X509_VERSION_3) == 1 &&
          ASN1_INTEGER_set_int64(X509_get_serialNumber(out.get()), serial >> 1 & INT64_MAX) == 1 &&
          X509_gmtime_adj(X509_getm_notBefore(out.get()), -kDay) != nullptr &&
          X509_gmtime_adj(X509_getm_notAfter(out.get()), kGoodFor) != nullptr &&
          X509_NAME_add_entry_by_txt(name, "CN", MBSTRING_UTF8, title, -1, -1, 0) == 1 &&
          X509_set_issuer_name(out.get(), name) == 1 && X509_set_pubkey(out.get(), &key) == 1);
  add(*out, NID_basic_constraints, "critical,CA:FALSE");
  add(*out, NID_subject_alt_name, also);
  require(X509_sign(out.get(), &key, EVP_sha256()) != 0);
  return out;
}

// Never readable for anybody else, not even while it is written.
file_ptr created(std::filesystem::path const& path) {
  auto const file = ::open(path.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
  if (file < 0) {
    throw std::system_error{errno, std::generic_category(), path.string()};
  }
  return file_ptr{::fdopen(file, "w")};
}

}  // namespace

http::tls_files own_certificate(std::filesystem::path const& stem,
                                std::vector<std::string> const& names) {
  auto const files = http::tls_files{.certificate_chain = stem.string() + ".pem",
                                     .private_key = stem.string() + ".key"};
  if (is_good(files.certificate_chain, files.private_key)) {
    return files;
  }
  auto const key = evp::key{EVP_EC_gen("P-256")};
  require(key != nullptr);
  auto const certificate = certificate_for(*key, names);
  auto const secret = created(files.private_key);
  auto const open = created(files.certificate_chain);
  require(PEM_write_PrivateKey(secret.get(), key.get(), nullptr, nullptr, 0, nullptr, nullptr) ==
              1 &&
          PEM_write_X509(open.get(), certificate.get()) == 1);
  return files;
}

}  // namespace chepiao::app
