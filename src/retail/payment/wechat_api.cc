#include "retail/payment/wechat_api.h"

#include <array>
#include <charconv>
#include <chrono>
#include <cstdint>
#include <utility>

#include <fmt/format.h>

#include "platform/text/hex.h"
#include "platform/text/json_members.h"
#include "retail/payment/troubles.h"

namespace chepiao::payment {
namespace {

// The limit of WeChat's own library (wechatpay-java, WechatPay2Validator).
constexpr auto kSignatureAgeMax = seconds{300};
constexpr auto kDownloadInterval = seconds{60};
constexpr auto kAwaitingDownloadMax = std::size_t{256};
constexpr auto kPublicKeyPrefix = std::string_view{"PUB_KEY_ID_"};

std::int64_t wechat_timestamp(instant t) {
  return std::chrono::duration_cast<seconds>(t.time_since_epoch()).count();
}

std::string wechat_nonce(rng& random) {
  auto bytes = std::array<std::byte, 16>{};
  random.fill(bytes);
  return to_hex(bytes);
}

wechat_response parse_wechat_response(outbound::answer const& answer) {
  return {.status = answer.status,
          .body = parse_object(answer.body).value_or(boost::json::object{})};
}

}  // namespace

bool wechat_response::is_not_found() const {
  auto const code = string_at(body, "code");
  return status == 404 &&
         (code == "ORDER_NOT_EXIST" || code == "ORDERNOTEXIST" || code == "RESOURCE_NOT_EXISTS");
}

std::unexpected<trouble> wechat_response::error() const {
  auto const code = string_at(body, "code");
  auto const text =
      fmt::format("{} {} {}", code.empty() ? "HTTP" : code, status, string_at(body, "message"));
  // 429 and 5xx ask for a retry.
  return status == 429 || status >= 500 ? silence(text) : refusal_of(text);
}

wechat_api::wechat_api(wechat_settings const& settings,
                       outbound::caller& caller,
                       clock const& time,
                       rng& random)
    : settings_{settings}, caller_{caller}, time_{time}, random_{random}, keys_{settings.theirs} {}

// https://pay.weixin.qq.com/doc/v3/merchant/4012365336
outbound::call wechat_api::signed_call(std::string_view method,
                                       std::string_view target,
                                       std::string body) const {
  auto const nonce = wechat_nonce(random_);
  auto const now = wechat_timestamp(time_.now());
  auto const signature =
      settings_.ours.sign(fmt::format("{}\n{}\n{}\n{}\n{}\n", method, target, now, nonce, body));
  auto const authorization = fmt::format(
      "WECHATPAY2-SHA256-RSA2048 mchid=\"{}\",nonce_str=\"{}\",signature=\"{}\",timestamp=\"{}\","
      "serial_no=\"{}\"",
      settings_.merchant_id, nonce, signature, now, settings_.serial);
  auto call = outbound::call{.method = std::string{method},
                             .url = settings_.address + std::string{target},
                             .headers = {{"Authorization", authorization},
                                         {"Accept", "application/json"},
                                         {"Content-Type", "application/json"},
                                         {"User-Agent", "chepiao"}},
                             .body = std::move(body)};
  for (auto const& [serial, key] : settings_.theirs) {
    if (serial.starts_with(kPublicKeyPrefix)) {  // else the response is signed with a certificate
      call.headers.emplace_back("Wechatpay-Serial", serial);
    }
  }
  return call;
}

// https://pay.weixin.qq.com/doc/v3/merchant/4012791857
payment_sheet wechat_api::signed_sheet(std::string_view prepay_id) const {
  auto out = payment_sheet{.app_id = settings_.app_id,
                           .timestamp = std::to_string(wechat_timestamp(time_.now())),
                           .nonce = wechat_nonce(random_),
                           .package = "prepay_id=" + std::string{prepay_id},
                           .signature = {}};
  out.signature = settings_.ours.sign(
      fmt::format("{}\n{}\n{}\n{}\n", out.app_id, out.timestamp, out.nonce, out.package));
  return out;
}

void wechat_api::request(std::string_view method,
                         std::string_view target,
                         std::string body,
                         told<wechat_response> done) {
  caller_.send(signed_call(method, target, std::move(body)),
               [this, done = std::move(done)](
                   std::expected<outbound::answer, outbound::no_answer> answer) mutable {
                 if (!answer) return done(silence(answer.error()));
                 verify_response(*std::move(answer), std::move(done));
               });
}

void wechat_api::verify_response(outbound::answer answer, told<wechat_response> done) {
  auto const message = incoming{answer.headers, answer.body};
  // Errors need not be signed. A 404 that is signed is verified, so that even the query of an
  // unknown order reveals a wrong key.
  auto const is_signed_404 = answer.status == 404 && !message.header("wechatpay-signature").empty();
  if (answer.status / 100 != 2 && !is_signed_404) {
    return done(parse_wechat_response(answer));
  }
  auto const needs_download = lacks_certificate(message);
  auto finish = [this, answer = std::move(answer), done = std::move(done)]() mutable {
    auto verified = verify({answer.headers, answer.body});
    if (!verified) return done(std::unexpected{std::move(verified).error()});
    done(parse_wechat_response(answer));
  };
  needs_download ? download_certificates(std::move(finish)) : finish();
}

bool wechat_api::is_genuine(incoming const& notification) {
  if (lacks_certificate(notification)) {
    download_certificates();
    return false;
  }
  return verify(notification).has_value();
}

bool wechat_api::lacks_certificate(incoming const& message) const {
  auto const serial = message.header("wechatpay-serial");
  return !serial.empty() && !serial.starts_with(kPublicKeyPrefix) && !keys_.knows(serial);
}

// https://pay.weixin.qq.com/doc/v3/merchant/4013053249
std::expected<void, trouble> wechat_api::verify(incoming const& message) const {
  auto const time = message.header("wechatpay-timestamp");
  auto const serial = message.header("wechatpay-serial");
  auto sent = std::int64_t{0};
  auto const [end, failed] = std::from_chars(time.data(), time.data() + time.size(), sent);
  if (failed != std::errc{} || end != time.data() + time.size() || serial.empty()) {
    return silence("WeChat Pay's response is not signed");
  }
  auto const now = wechat_timestamp(time_.now());
  if (sent < now - kSignatureAgeMax.count() || sent > now + kSignatureAgeMax.count()) {
    return silence("WeChat Pay's clock and this server's differ by more than five minutes");
  }
  if (lacks_certificate(message)) {
    auto const lock = std::lock_guard{mutex_};
    return silence(download_error_.empty()
                       ? fmt::format("WeChat Pay signed with the unknown certificate {}", serial)
                       : download_error_ + " (while downloading WeChat Pay's certificates)");
  }
  auto const text =
      fmt::format("{}\n{}\n{}\n", time, message.header("wechatpay-nonce"), message.body);
  if (!keys_.holds(serial, text, message.header("wechatpay-signature"))) {
    return silence(fmt::format(
        "WeChat Pay's signature by {} does not verify: check public_key and public_key_id",
        serial));
  }
  return {};
}

void wechat_api::download_certificates(std::move_only_function<void()> then) {
  auto const now = time_.now();
  auto lock = std::unique_lock{mutex_};
  auto const starts =
      !is_downloading_ && (now < download_started_ || now >= download_started_ + kDownloadInterval);
  if (starts) {
    is_downloading_ = true;
    download_started_ = now;
  }
  if (then && is_downloading_ && awaiting_download_.size() < kAwaitingDownloadMax) {
    awaiting_download_.push_back(std::exchange(then, nullptr));
  }
  lock.unlock();
  if (then) then();
  if (!starts) return;
  caller_.send(signed_call("GET", "/v3/certificates", ""),
               [this](std::expected<outbound::answer, outbound::no_answer> const& answer) {
                 auto error = store_certificates(answer);
                 auto ending = std::unique_lock{mutex_};
                 is_downloading_ = false;
                 download_error_ = std::move(error);
                 auto waiting = std::exchange(awaiting_download_, {});
                 ending.unlock();
                 for (auto& each : waiting) {
                   each();
                 }
               });
}

// Returns what went wrong, or nothing. An account that only ever had a public key always gets an
// error here, and never needs a certificate.
std::string wechat_api::store_certificates(
    std::expected<outbound::answer, outbound::no_answer> const& answer) {
  if (!answer) return silence(answer.error()).error().said;
  if (answer->status != 200) return parse_wechat_response(*answer).error().error().said;
  return keys_.learn(answer->body, settings_.api_key) ? ""
                                                      : "api_key does not decrypt the response";
}

}  // namespace chepiao::payment
