#include "identity/accounts/sms_codes.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "identity/accounts/phone_refusals.h"
#include "platform/base/failure.h"
#include "platform/crypto/hash.h"
#include "platform/db/values.h"
#include "platform/ip/ip_address.h"
#include "platform/text/ascii.h"
#include "platform/text/byte_view.h"

namespace chepiao {
namespace {

constexpr auto kSmsCodeDigits = std::size_t{6};
constexpr auto kSmsCodeValues = std::uint64_t{1'000'000};
constexpr auto kSmsCodeTriesMax = 5;
constexpr auto kSmsCountedFor = seconds{std::chrono::days{1}};

struct sms_window {
  seconds length;
  std::int64_t messages_max;
};
// Aliyun's own limits, so that it refuses no code that was promised.
constexpr auto kSmsPerNumber = std::to_array<sms_window>(
    {{kSmsCodeInterval, 1}, {std::chrono::hours{1}, 5}, {kSmsCountedFor, 10}});
// Many phones share one address of a mobile network.
constexpr auto kSmsPerNetwork =
    std::to_array<sms_window>({{std::chrono::hours{1}, 20}, {kSmsCountedFor, 60}});

std::int64_t count_sms_codes(identity_db& db, std::string_view condition, auto const&... values) {
  auto query =
      db.connection.prepare(fmt::format("SELECT count(*) FROM sms_codes WHERE {}", condition));
  return fill(query, values...).step() ? query.integer(0) : 0;
}

}  // namespace

bool is_sms_code(std::string_view text) {
  return text.size() == kSmsCodeDigits && std::ranges::all_of(text, is_digit);
}

std::int64_t sms_codes::hash(std::string_view purpose, std::string_view text) const {
  auto const message = fmt::format("sms {} {}", purpose, text);
  return static_cast<std::int64_t>(first_u64(with_.keys.code.of(bytes_of(message))) | 1U);
}

std::int64_t sms_codes::code_hash(std::string_view number, std::string_view code) const {
  return hash("code", fmt::format("{} {}", number, code));
}

std::int64_t sms_codes::network_hash(std::string_view peer) const {
  return hash("network", std::to_string(subscriber_of(peer)));
}

result<void> sms_codes::admit(sms_request const& request) const {
  auto const now = with_.time.now();
  run_once(db_.connection, "DELETE FROM sms_codes WHERE sent_at <= ?",
           instant{now - kSmsCountedFor});
  auto const exceeds = [&](auto const& windows, std::string_view condition, std::int64_t key) {
    return std::ranges::any_of(windows, [&](sms_window const& each) {
      return count_sms_codes(db_, condition, key, instant{now - each.length}) >= each.messages_max;
    });
  };
  if (exceeds(kSmsPerNumber, "number = ? AND sent_at > ?", hash("number", request.number)) ||
      exceeds(kSmsPerNetwork, "network = ? AND sent_at > ?", network_hash(request.peer))) {
    return refuse(refusal_code::too_many_codes);
  }
  if (count_sms_codes(db_, "sent_at > ?", instant{now - kSmsCountedFor}) >= request.daily_max) {
    log_repeating_error("the daily limit of SMS codes is reached; raise it under Go live");
    return refuse(refusal_code::sms_unavailable);
  }
  return {};
}

void sms_codes::insert(sms_request const& request, std::int64_t code) const {
  run_once(db_.connection,
           "INSERT INTO sms_codes (number, network, code, sent_at, tries) VALUES (?, ?, ?, ?, 0)",
           hash("number", request.number), network_hash(request.peer), code, with_.time.now());
}

result<void> sms_codes::count(sms_request const& request) const {
  TRY(admit(request));
  insert(request, 0);
  return {};
}

result<std::string> sms_codes::issue(sms_request const& request) const {
  TRY(admit(request));
  auto code = fmt::format("{:0{}}", with_.random.next_u64() % kSmsCodeValues, kSmsCodeDigits);
  insert(request, code_hash(request.number, code));
  return code;
}

result<void> sms_codes::check(std::string_view number, std::string_view code) const {
  auto const key = hash("number", number);
  run_once(db_.connection, "UPDATE sms_codes SET tries = tries + 1 WHERE number = ? AND code <> 0",
           key);
  auto const matches = count_sms_codes(
      db_, "number = ? AND sent_at > ? AND code = ? AND tries <= ?", key,
      instant{with_.time.now() - kSmsCodeLifetime}, code_hash(number, code), kSmsCodeTriesMax);
  return matches > 0 ? result<void>{} : refuse(refusal_code::sms_code_invalid);
}

result<void> sms_codes::use(std::string_view number, std::string_view code) const {
  if (count_sms_codes(db_, "number = ? AND code = ?", hash("number", number),
                      code_hash(number, code)) == 0) {
    return refuse(refusal_code::sms_code_invalid);
  }
  run_once(db_.connection, "UPDATE sms_codes SET code = 0 WHERE number = ?",
           hash("number", number));
  return {};
}

}  // namespace chepiao
