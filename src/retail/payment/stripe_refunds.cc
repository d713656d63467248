// Stripe's refunds (https://docs.stripe.com/refunds): sending a payout at most once.

#include <algorithm>

#include <fmt/format.h>

#include "platform/text/form.h"
#include "platform/text/json_members.h"
#include "retail/payment/stripe.h"
#include "retail/payment/stripe_amount.h"
#include "retail/payment/stripe_objects.h"
#include "retail/payment/troubles.h"

namespace chepiao::payment {
namespace {

// Keys tried in one attempt. A payout that is refused all day uses about 30.
constexpr auto kRefundKeysMax = std::uint32_t{64};

bool is_recorded(reversal const& seen, std::vector<reversal> const& recorded) {
  auto const known = std::ranges::find(recorded, seen.reference, &reversal::reference);
  return known != recorded.end() &&
         (known->state == seen.state || known->state == reversal_state::cancelled);
}

std::expected<payout_standing, trouble> refund_standing(boost::json::object const& refund,
                                                        payout const& p,
                                                        stripe_scale scale) {
  auto const sent = stripe_money(refund, "amount", "id", scale);
  if (!sent) return silence("Stripe answered with a refund that cannot be read");
  if (!p.may_be_sent_as(sent->amount)) {
    return number_taken("Stripe refunded another amount under the number " + name_of(p));
  }
  if (string_at(refund, "status") == "pending" &&
      string_at(refund, "pending_reason") == "insufficient_funds") {
    return stuck_refund("insufficient_funds Stripe pays this refund once the balance covers it");
  }
  return payout_standing{.is_done = string_at(refund, "status") == "succeeded",
                         .reference = sent->reference,
                         .covered = p.amount - std::min(sent->amount, p.amount)};
}

// The payment was made with test keys, which live ones have replaced. No money moved, so none is
// owed. Only the message tells this from a payment of another account.
bool is_left_from_test_mode(stripe_reply const& reply) {
  auto const& error = object_at(reply.body, "error");
  return string_at(error, "code") == "resource_missing" &&
         string_at(error, "message").contains("a similar object exists in test mode");
}

}  // namespace

struct stripe::refund_attempt {
  payout what;
  stripe_scale scale = stripe_scale::converted;
  std::uint32_t failed_refunds = 0;  // of this payout
  std::uint32_t keys_skipped = 0;
  minor_units refundable{};  // what Stripe would still refund of the payment

  // Stripe replays the response to a key for 24 hours, so each failure needs a new key.
  std::string key() const {
    auto const refused = what.refusals + keys_skipped;
    return failed_refunds == 0 && refused == 0
               ? name_of(what)
               : fmt::format("{}.{}.{}", name_of(what), failed_refunds, refused);
  }

  // A request that ended in a server error may still take effect later. Another key is safe only if
  // Stripe would reject the second of two refunds; otherwise staff decide, or the key expires.
  bool may_replace(stripe_reply const& stored) const {
    if (!stored.is_replayed && !stored.is_key_conflict()) return false;
    return (stored.is_replayed && stored.status < 500) || what.is_staff_retry ||
           what.to_send() + what.to_send() > refundable;
  }
};

void stripe::refund(payout const& p, told<payout_standing> tell) {
  if (!stripe_rescales(p.money)) return continue_refund({.what = p}, std::move(tell));
  search_intents(p.payment, [this, p, tell = std::move(tell)](
                                std::expected<boost::json::array, trouble> intents) mutable {
    if (!intents) return tell(failed_lookup(std::unexpected{std::move(intents).error()}));
    for (auto const& each : *intents) {
      auto const* const intent = each.if_object();
      if (intent != nullptr && string_at(*intent, "id") == p.reference &&
          string_at(*intent, "status") == "succeeded") {
        return continue_refund({.what = p, .scale = stripe_scale_of(*intent, p.paid)},
                               std::move(tell));
      }
    }
    tell(silence("Stripe's search does not have the payment yet"));
  });
}

// Stripe forgets keys after a day, and would then pay a second time, so the payment's refunds are
// read first. That also finds those made in the dashboard whose webhook has not arrived.
void stripe::continue_refund(refund_attempt attempt, told<payout_standing> tell) {
  auto const target = "/v1/refunds?limit=100&payment_intent=" + escaped(attempt.what.reference);
  get(target, [this, attempt = std::move(attempt),
               tell = std::move(tell)](std::expected<stripe_reply, trouble> got) mutable {
    if (!got) return tell(std::unexpected{std::move(got).error()});
    if (is_left_from_test_mode(*got))
      return tell(payout_standing{.is_done = true, .reference = {}});
    if (!got->is_good()) return tell(failed_lookup(got->error()));
    auto const& p = attempt.what;
    auto const* live = static_cast<boost::json::object const*>(nullptr);
    auto failure = std::string_view{};
    attempt.refundable = p.paid;
    for (auto const& each : array_at(got->body, "data")) {
      auto const* const one = each.if_object();
      if (one == nullptr) continue;
      auto report = stripe_reversal(*one, time_.now());
      if (report && report->payment_reference == p.reference &&
          !is_recorded(report->what, p.reversals)) {
        return tell(payout_standing{.reference = {}, .unrecorded = std::move(report)});
      }
      auto const is_this_payout = stripe_payout_name(*one) == name_of(p);
      if (!stripe_refund_has_failed(*one)) {
        auto const sent = stripe_money(*one, "amount", "id", attempt.scale);
        attempt.refundable = attempt.refundable - (sent ? sent->amount : minor_units{});
        live = is_this_payout ? one : live;
      } else if (is_this_payout && ++attempt.failed_refunds == 1) {  // the list is newest first
        failure = string_at(*one, "failure_reason");
      }
    }
    if (live != nullptr) return tell(refund_standing(*live, p, attempt.scale));
    if (bool_at(got->body, "has_more")) {
      return tell(failed_lookup(refusal_of("more than 100 refunds of one payment")));
    }
    if (p.to_send() == minor_units{}) {
      return tell(payout_standing{.is_done = true, .reference = {}, .covered = p.amount});
    }
    if (p.is_held) return tell(payout_standing{.reference = {}, .is_held = true});
    // The card may be closed, or someone cancelled the refund: a new one is for staff to decide.
    if (attempt.failed_refunds > 0 && !p.is_staff_retry) {
      return tell(refusal_of(fmt::format("refund failed {}", failure)));
    }
    make_refund(std::move(attempt), std::move(tell));
  });
}

void stripe::make_refund(refund_attempt attempt, told<payout_standing> tell) {
  auto const& p = attempt.what;
  auto const amount = attempt.scale == stripe_scale::converted
                          ? to_stripe_amount(p.to_send(), p.money)
                          : std::optional{count(p.to_send())};
  if (!amount) {
    return tell(
        refusal_of(fmt::format("invalid_amount Stripe cannot refund exactly {} minor units of {}",
                               count(p.to_send()), p.money.text())));
  }
  auto const form = fields{{"payment_intent", p.reference},
                           {"amount", std::to_string(*amount)},
                           {"metadata[payout]", name_of(p)}};
  auto key = attempt.key();
  post("/v1/refunds", form, std::move(key),
       [this, attempt = std::move(attempt),
        tell = std::move(tell)](std::expected<stripe_reply, trouble> got) mutable {
         if (!got) return tell(std::unexpected{std::move(got).error()});
         if (got->is_good()) return tell(refund_standing(got->body, attempt.what, attempt.scale));
         if (is_left_from_test_mode(*got))
           return tell(payout_standing{.is_done = true, .reference = {}});
         if (attempt.may_replace(*got) && ++attempt.keys_skipped < kRefundKeysMax) {
           return make_refund(std::move(attempt), std::move(tell));
         }
         // The dispute's webhook has not arrived yet.
         if (string_at(object_at(got->body, "error"), "code") == "charge_disputed") {
           return tell(payout_standing{.reference = {}, .is_held = true});
         }
         // A conflict hides how the key's first request ended, so it must not count as a refusal.
         tell(got->is_key_conflict() ? silence(got->error().error().said) : got->error());
       });
}

}  // namespace chepiao::payment
