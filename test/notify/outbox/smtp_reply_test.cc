#include "notify/outbox/smtp_reply.h"

#include <initializer_list>
#include <string>
#include <string_view>

#include <gtest/gtest.h>

namespace chepiao::outbound::smtp_reply_tests {
namespace {

using enum smtp_stage;

std::string meaning_of(smtp_stage stage, std::string_view reply) {
  auto const verdict = judge_smtp_failure(stage, reply);
  EXPECT_EQ(verdict.fault.has_value(), verdict.because != receipt::obstacle::recipient) << reply;
  if (verdict.is == receipt::outcome::refused) return "final";
  if (verdict.fault == failure_reason::credentials) return "credentials";
  if (verdict.fault == failure_reason::not_permitted) return "account";
  if (verdict.because == receipt::obstacle::rate) return "rate";
  if (verdict.because == receipt::obstacle::connections) return "connections";
  return verdict.fault ? "down" : "later";
}

TEST(smtp_reply, is_final_only_for_the_recipient_or_the_one_message) {
  struct row {
    char const* expected;
    smtp_stage stage;
    char const* reply;
  };
  for (auto const& each : std::initializer_list<row>{
           {"final", recipient, "550 5.1.1 <daily@example.org>: no such user"},
           {"final", recipient, "550 Requested action not taken"},
           {"final", recipient, "554 5.7.1 <a@example.org>: Recipient address rejected"},
           {"final", message, "552 5.3.4 Message size exceeds fixed limit"},
           {"later", recipient, "552 5.2.2 Mailbox full"},
           {"later", recipient, "450 4.2.0 Try again in five minutes"},
           {"account", message,
            "550 5.7.1 Daily SMTP relay sending limit exceeded for this customer."},
           {"later", message, "552 5.2.2 <sender@example.org>: Mailbox full"},
           {"account", message,
            "554 5.2.2 mailbox full; STOREDRV.Submission.Exception:QuotaExceededException"},
           {"account", message,
            "550 5.2.251 Sender throttled due to continuous mailbox full errors."},
           {"account", session, "552 5.2.2 Mailbox full"},
           {"account", message, "454 Throttling failure: Daily message quota exceeded"},
           {"account", message, "554 Message rejected: Sending paused for this account."},
           {"account", message, "554 Something that no list has"},
           {"account", recipient, "554 5.7.1 Host 10.5.1.1 is blocked"},
           {"account", recipient, "550 5.1.8 Access denied, bad outbound sender"},
           {"account", session, "550 5.1.0 Not from this address"},
           {"rate", message, "454 Throttling failure: Maximum sending rate exceeded"},
           {"rate", recipient, "550 Sender frequency limited"},
           {"connections", message, "432 4.3.2 Concurrent connections limit exceeded"},
           {"connections", session, "421 4.7.0 Error: too many connections from 192.0.2.1"},
           {"credentials", sign_in, "334 eyJzdGF0dXMiOiI0MDEifQ=="},
           {"credentials", session, "530 5.7.0 Must sign in"},
           {"down", sign_in, "454 4.7.0 Temporary authentication failure"},
           {"down", recipient, "421 4.3.2 Shutting down"},
           {"down", message, "354 Go on"},
           {"down", session, ""}}) {
    EXPECT_EQ(meaning_of(each.stage, each.reply), each.expected) << each.reply;
  }
}

}  // namespace
}  // namespace chepiao::outbound::smtp_reply_tests
