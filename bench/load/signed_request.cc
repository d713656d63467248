#include "bench/load/signed_request.h"

#include <array>
#include <chrono>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <openssl/sha.h>

#include "bench/load/http_reply.h"

namespace chepiao::load {
namespace {

using digest = std::array<unsigned char, SHA256_DIGEST_LENGTH>;

unsigned char const* bytes_of(std::string_view text) {
  return reinterpret_cast<unsigned char const*>(text.data());
}

std::string hex_sha256(std::string_view text) {
  auto sum = digest{};
  ::SHA256(bytes_of(text), text.size(), sum.data());
  return fmt::format("{:02x}", fmt::join(sum, ""));
}

digest hmac_of(std::string_view secret, std::string_view text) {
  auto sum = digest{};
  auto size = 0U;
  ::HMAC(::EVP_sha256(), secret.data(), static_cast<int>(secret.size()), bytes_of(text),
         text.size(), sum.data(), &size);
  return sum;
}

std::string base64_hmac(std::string_view secret, std::string_view text) {
  auto const sum = hmac_of(secret, text);
  auto out = std::array<unsigned char, 64>{};
  auto const length = ::EVP_EncodeBlock(out.data(), sum.data(), static_cast<int>(sum.size()));
  return {out.begin(), out.begin() + length};
}

}  // namespace

std::string signed_post(api_secret const& by,
                        std::string_view path,
                        std::string_view body,
                        std::string_view nonce) {
  using std::chrono::system_clock;
  auto const time = system_clock::to_time_t(system_clock::now());
  auto const text =
      fmt::format("CP2-HMAC-SHA256\nPOST\n{}\n{}\n{}\n{}\n", path, time, nonce, hex_sha256(body));
  return fmt::format(
      "POST {} HTTP/1.1\r\nHost: localhost\r\nX-CP-Key: {}\r\nX-CP-Timestamp: {}\r\nX-CP-Nonce: {}\r\n"
      "X-CP-Signature: v1={}\r\nContent-Type: application/json\r\nContent-Length: {}\r\n\r\n{}",
      path, by.key, time, nonce, base64_hmac(by.secret, text), body.size(), body);
}

std::string stripe_webhook(std::string_view payment) {
  using std::chrono::system_clock;
  auto const time = system_clock::to_time_t(system_clock::now());
  auto at = std::size_t{0};
  auto const id = text_after(payment, R"("payment_id")", at);
  auto const total = payment.substr(payment.find(R"("total")"));
  auto const body =
      fmt::format(R"({{"type":"payment_intent.succeeded","data":{{"object":{{"id":"pi_{0}",)"
                  R"("amount_received":{1},"currency":"{2}","metadata":{{"payment":"{0}"}}}}}}}})",
                  id, number_after(total, R"("amount")"), text_after(payment, R"("currency")", at));
  auto const signature = hmac_of("whsec_load", fmt::format("{}.{}", time, body));
  return fmt::format(
      "POST /api/v1/payment-notices/stripe HTTP/1.1\r\nHost: localhost\r\n"
      "Stripe-Signature: t={},v1={:02x}\r\nContent-Type: application/json\r\n"
      "Content-Length: {}\r\n\r\n{}",
      time, fmt::join(signature, ""), body.size(), body);
}

}  // namespace chepiao::load
