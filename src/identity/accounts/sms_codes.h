#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>

#include "identity/accounts/means.h"
#include "platform/base/result.h"

namespace chepiao {

// Version 17 of identity.db. `number`, `network` and `code` are keyed hashes. `code` is 0 once it
// or another of its number is used. `verified_at` is set for a number that signs in to its account.
inline constexpr auto kSmsCodeSchema = R"sql(
CREATE TABLE sms_codes (
  id       INTEGER PRIMARY KEY,
  number   INTEGER NOT NULL,
  network  INTEGER NOT NULL,
  code     INTEGER NOT NULL,
  sent_at  INTEGER NOT NULL,
  tries    INTEGER NOT NULL
) STRICT;
CREATE INDEX sms_codes_by_number ON sms_codes (number, sent_at);
CREATE INDEX sms_codes_by_network ON sms_codes (network, sent_at);
CREATE INDEX sms_codes_by_time ON sms_codes (sent_at);
ALTER TABLE phones ADD COLUMN verified_at INTEGER;
)sql";

inline constexpr auto kSmsCodeLifetime = std::chrono::minutes{10};
inline constexpr auto kSmsCodeInterval = seconds{60};  // for one number

// Six digits, which no password is.
bool is_sms_code(std::string_view);

// A text message that anybody can make the operator pay for.
struct sms_request {
  std::string number;  // E.164
  std::string peer;
  std::int64_t daily_max = 0;  // of all such messages in 24 hours
};

// The codes that prove a phone number, and the limits on requested messages. The limits count
// stored rows, so they survive a restart. Every call runs within a change of identity.db.
class sms_codes {
 public:
  sms_codes(identity_means const& with, identity_db& db) : with_{with}, db_{db} {}

  // Counts a message without a code. Refusals: too_many_codes for the number or the network;
  // sms_unavailable once the day's messages are used up.
  result<void> count(sms_request const&) const;
  // The same with a new code. It leaves earlier ones valid: they may still be on their way.
  result<std::string> issue(sms_request const&) const;
  // One of the five tries of each of the number's codes. Refusal: sms_code_invalid.
  result<void> check(std::string_view number, std::string_view code) const;
  // After check(); ends all the number's codes. Refusal: sms_code_invalid if it has ended since.
  result<void> use(std::string_view number, std::string_view code) const;

 private:
  result<void> admit(sms_request const&) const;
  void insert(sms_request const&, std::int64_t code) const;
  std::int64_t hash(std::string_view purpose, std::string_view text) const;
  std::int64_t code_hash(std::string_view number, std::string_view code) const;
  std::int64_t network_hash(std::string_view peer) const;

  identity_means const& with_;
  identity_db& db_;
};

}  // namespace chepiao
