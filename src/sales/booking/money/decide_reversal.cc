#include <algorithm>
#include <iterator>
#include <tuple>

#include "sales/booking/decide.h"
#include "sales/booking/money/unpaid_purchases.h"
#include "sales/booking/money/voucher_state.h"
#include "sales/booking/money/with_payment.h"

// Reversals that a payment provider reports: failed refunds, external refunds and disputes.

namespace chepiao {
namespace {

bool is_well_formed(reversal const& r) {
  constexpr auto kTextMax = std::size_t{64};
  auto const state_fits =
      r.kind == reversal_kind::dispute || r.state == reversal_state::cancelled ||
      (r.kind == reversal_kind::external_refund && r.state == reversal_state::completed);
  return state_fits && !r.reference.empty() && r.reference.size() <= kTextMax &&
         r.reason.size() <= kTextMax && r.amount > minor_units{} &&
         count(r.amount) <= kReversalAmountMax;
}

// Reports arrive in any order. A refund can only go on to fail; a dispute can change either way.
bool supersedes(reversal const& reported, reversal const& known) {
  if (reported.kind != known.kind || reported.state == known.state) {
    return false;
  }
  if (known.kind != reversal_kind::dispute) {
    return reported.state == reversal_state::cancelled;
  }
  return std::tie(reported.as_of, reported.state) > std::tie(known.as_of, known.state);
}

std::optional<payment_id> reversed_payment(book const& b, record_reversal const& request) {
  auto const id = b.payments().find_reversible(request.method, request.payment_reference);
  if (id || !request.archived) {
    return id;
  }
  auto const& stored = request.archived->what;
  auto const is_meant = stored.row.is_reversible() && stored.row.method == request.method &&
                        stored.row.reference == request.payment_reference;
  return is_meant ? std::optional{stored.payment} : std::nullopt;
}

// What the provider has not given back yet.
minor_units left_at_provider(payment_row const& row) {
  auto out = row.amount - row.withdrawn();
  for (auto const& payout : row.payouts) {
    if (payout.settled) out = out - payout.amount;
  }
  return out;
}

// What staff have recorded as paid by hand, and no external refund has matched yet.
result<minor_units> unmatched_by_hand(payment_row const& row, record_reversal const& request) {
  auto out = minor_units{};
  for (auto i = std::size_t{0}; i < row.payouts.size(); ++i) {
    auto const& payout = row.payouts[i];
    if (!payout.settled || payout.amount == minor_units{}) continue;
    auto is_by_hand = payout.outside_provider;
    if (row.method != payment_method::stripe) {
      if (!request.sent_payouts) return refuse(refusal_code::unknown_payment);
      is_by_hand =
          std::ranges::count(*request.sent_payouts, static_cast<std::uint16_t>(i + 1)) == 0;
    }
    if (is_by_hand) out += payout.amount;
  }
  for (auto const& each : row.reversals) {
    if (each.reason == kPaidByHand) out = out - each.amount;
  }
  return out;
}

result<outcome> decide_reversal(book const& b,
                                sale const& s,
                                payment_id id,
                                payment_row const& row,
                                record_reversal const& request,
                                instant now) {
  if (request.money != row.money) return refuse(refusal_code::payment_mismatch);
  if (!is_well_formed(request.what)) return refuse(refusal_code::invalid_field, "reversal");
  if (auto const* const known = row.find_reversal(request.what.reference)) {
    if (!supersedes(request.what, *known)) {
      return outcome{};
    }
  } else if (row.reversals.size() == kReversalsMax) {
    return refuse(refusal_code::invalid_field, "reversal");
  }
  auto recorded = reversal_recorded{.payment = id, .what = request.what};
  if (recorded.what.kind == reversal_kind::external_refund && recorded.what.as_of == instant{}) {
    recorded.what.as_of = now;
  }
  if (recorded.what.kind == reversal_kind::external_refund &&
      recorded.what.state == reversal_state::completed &&
      recorded.what.amount <= TRY(unmatched_by_hand(row, request))) {
    recorded.what.state = reversal_state::cancelled;
    recorded.what.reason = kPaidByHand;
    return outcome{.events = {std::move(recorded)}, .answer = {}};
  }
  // Alipay reports the refund that closes a trade with the sum of all its refunds.
  if (row.method == payment_method::alipay) {
    recorded.what.amount = std::min(recorded.what.amount, left_at_provider(row));
    if (recorded.what.amount <= minor_units{}) return outcome{};
  }
  if (request.what.kind == reversal_kind::failed_refund) {
    if (request.what.payout == 0 || request.what.payout > row.payouts.size()) {
      return refuse(refusal_code::unknown_payout);
    }
    auto const& payout = row.payouts[request.what.payout - 1U];
    recorded.reopens = payout.settled && !payout.outside_provider && payout.amount > minor_units{};
    if (recorded.reopens) {
      recorded.what.amount = payout.amount;
    }
  } else {
    recorded.voucher = voucher_bought_by(b, row);
    if (recorded.voucher == voucher_id{} && row.pays_for &&
        b.slot_of(*row.pays_for) == book::kNone) {
      auto const stored = request.archived ? request.archived->voucher : request.stored_voucher;
      if (!stored) return refuse(refusal_code::unknown_payment, to_text(*row.pays_for));
      recorded.voucher = *stored;
    }
  }
  auto out = outcome{.events = {recorded}, .answer = {}};
  if (recorded.what.state == reversal_state::completed) {
    std::ranges::move(end_unpaid_purchases(b, s, row, recorded, now),
                      std::back_inserter(out.events));
  }
  return out;
}

}  // namespace

result<outcome> decide(book const& b, sale const& s, record_reversal const& request, instant now) {
  auto const id = reversed_payment(b, request);
  if (!id) return refuse(refusal_code::unknown_payment);
  return with_payment(
      b, *id, request.archived.get(), now, refusal_code::unknown_payment,
      [&](payment_row const& row) { return decide_reversal(b, s, *id, row, request, now); });
}

}  // namespace chepiao
