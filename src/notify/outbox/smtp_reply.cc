#include "notify/outbox/smtp_reply.h"

#include <algorithm>
#include <initializer_list>
#include <string>

#include "platform/text/ascii.h"

// Providers use reply codes loosely, such as a permanent one for a limit that passes by itself. So
// their words count too.

namespace chepiao::outbound {
namespace {

// A marker that begins with a digit is the start of an enhanced status code (RFC 3463). That
// follows the reply code; elsewhere it could be part of an IP address.
bool has_marker(std::string_view reply, std::initializer_list<std::string_view> markers) {
  return std::ranges::any_of(markers, [&](std::string_view each) {
    return is_digit(each.front()) ? reply.find(each) == 4 : reply.contains(each);
  });
}

bool is_mailbox_full(std::string_view reply) {
  return has_marker(reply, {"5.2.2 ", "4.2.2 ", "mailbox full"});
}

// Exchange Online files each email under Sent Items, and later throttles a sender who goes on.
bool is_sender_mailbox_full(smtp_stage stage, std::string_view reply) {
  return has_marker(reply, {"5.2.251 "}) ||
         (is_mailbox_full(reply) &&
          (stage < smtp_stage::recipient || has_marker(reply, {"storedrv.submission"})));
}

bool is_recipient_busy(std::string_view reply) {
  return is_mailbox_full(reply) ||
         has_marker(reply, {"greylist", "receiving mail at a rate"});  // Gmail
}

bool is_account_limit(std::string_view reply) {
  return has_marker(reply, {"5.4.5 ", "daily", "sending limit", "sending paused",
                            "submissionquotaexceeded",  // Exchange Online
                            "rp:qrc", "rp:trc"});       // NetEase
}

bool is_connection_limit(std::string_view reply) {
  return has_marker(reply,
                    {"concurrent", "simultaneous", "too many connections", "connection limit"});
}

bool is_rate_limit(std::string_view reply) {
  return has_marker(reply, {"throttl", "sending rate", "submission rate", "rate limit", "ratelimit",
                            "too many messages", "too many emails", "too much mail", "too fast",
                            "frequency limited"});  // QQ Mail
}

// Many servers wait for the recipient or the message before they object to the sender.
bool is_about_sender(std::string_view reply) {
  return has_marker(reply, {"5.1.7 ", "5.1.8 ",
                            "sender address rejected",  // Postfix
                            "sender verify failed",     // Exim
                            "relay access denied", "relaying denied", "relay not permitted",
                            "unable to relay", "authentication required", "not authenticated",
                            "sendasdenied",  // Exchange Online
                            "send as this sender",
                            "address is not verified",   // Amazon SES
                            "verified sender identity",  // SendGrid
                            "from must equal"});         // QQ Mail, NetEase
}

bool is_about_this_email(smtp_stage stage, std::string_view reply) {
  if (has_marker(reply, {"5.1.", "5.2.1 ", "5.2.3 ", "5.3.4 ", "5.6.", "recipient address rejected",
                         "user unknown", "unknown user", "no such user", "invalid recipient",
                         "mailbox not found", "mailbox unavailable", "illegal address"})) {
    return true;
  }
  // 5.7 is policy, which is mostly about who sends.
  return stage == smtp_stage::recipient && !has_marker(reply, {"5.7.", "5.3.", "5.4."});
}

}  // namespace

smtp_verdict judge_smtp_failure(smtp_stage stage, std::string_view reply) {
  using enum receipt::obstacle;
  auto const is_temporary = reply.starts_with('4');
  // Gmail refuses a token with the challenge 334.
  if (reply.starts_with("53") || (stage == smtp_stage::sign_in && !is_temporary)) {
    return {.because = server, .fault = failure_reason::credentials};
  }
  if (!is_temporary && !reply.starts_with('5')) {
    return {.because = server, .fault = failure_reason::unavailable};
  }
  auto const text = lower_case(reply);
  // The words could be part of the address that it quotes.
  auto const is_bad_address =
      stage >= smtp_stage::recipient && has_marker(text, {"5.1.1 ", "5.1.2 "});
  if (!is_bad_address) {
    if (is_sender_mailbox_full(stage, text)) {
      return {.because = server, .fault = failure_reason::not_permitted};
    }
    if (is_recipient_busy(text)) return {};
    if (is_account_limit(text)) return {.because = server, .fault = failure_reason::not_permitted};
    if (is_connection_limit(text))
      return {.because = connections, .fault = failure_reason::unavailable};
    if (is_rate_limit(text)) return {.because = rate, .fault = failure_reason::unavailable};
  }
  if (is_temporary) {
    if (stage == smtp_stage::recipient && !reply.starts_with("421")) return {};
    return {.because = server, .fault = failure_reason::unavailable};
  }
  if (stage < smtp_stage::recipient || is_about_sender(text)) {
    return {.because = server, .fault = failure_reason::not_permitted};
  }
  if (is_about_this_email(stage, text)) return {.is = receipt::outcome::refused};
  return {.because = unclear, .fault = failure_reason::not_permitted};
}

}  // namespace chepiao::outbound
