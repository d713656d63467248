#include "notify/outbox/sms_dispatch.h"
#include "platform/i18n/operator_translations.h"

#include <utility>

namespace chepiao::outbound {
namespace {

constexpr auto kMayHaveBeenSent = "the provider gave no clear answer, so it may have been sent";

// A refusal that is about neither the account nor a limit may be about this one text. The queue
// then lets the booking's later texts pass it.
receipt for_the_queue(receipt got, receipt::outcome if_unclear) {
  using enum receipt::obstacle;
  if (got.because == unclear) return {.is = if_unclear, .said = kMayHaveBeenSent};
  if (got.is == receipt::outcome::try_again && got.because == recipient &&
      got.retry_after == milliseconds{0}) {
    got.because = unclear;
  }
  return got;
}

}  // namespace

delivery sms_dispatch::route(letter about, std::string sender, std::string const& last_response) {
  using enum receipt::outcome;
  auto const is_code = about.kind == letter_kind::sms_code;
  // News is better sent twice than never. A code can be asked for again.
  auto const if_unclear = is_code || last_response == kMayHaveBeenSent ? refused : try_again;
  auto destination = about.to;
  auto send = [this, message = std::move(about), from = std::move(sender), is_code,
               if_unclear](carrier::on_receipt done) {
    auto const provider = service.get();
    if (!provider) return done({.is = try_again, .said = "SMS is not set up"});
    if (!provider->accepts(message.to)) {
      return done({.is = refused, .said = "the number's country is not allowed"});
    }
    if (!is_code && !per_number_.admit(message.to, time_.now())) {
      return done({.is = try_again,
                   .said = "this number has had too many messages",
                   .retry_after = std::chrono::hours{1}});
    }
    provider->send(sms_of(message, translated(from, message.in)),
                   [if_unclear, then = std::move(done)](receipt got) mutable {
                     then(for_the_queue(std::move(got), if_unclear));
                   });
  };
  return {.destination = std::move(destination), .send = std::move(send)};
}

}  // namespace chepiao::outbound
