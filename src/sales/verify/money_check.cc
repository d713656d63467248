#include "sales/verify/money_check.h"

#include <algorithm>
#include <array>
#include <utility>

#include "sales/event/opening_payment.h"
#include "sales/verify/retention.h"

namespace chepiao {

money_check::payment* money_check::find(payment_id id, findings& out) {
  auto const found = payments_.find(id);
  if (found == payments_.end() || found->second.is == state::forgotten ||
      found->second.is_archived) {
    out.add("payment_unknown", to_text(id));
    return nullptr;
  }
  return &found->second;
}

void money_check::begun(payment_begun const& e, findings& out) {
  auto const fresh = payment{.method = e.method, .amount = count(e.amount), .payouts = {}};
  out.demand(payments_.emplace(e.payment, fresh).second, "payment_begun_twice", to_text(e.payment));
  out.demand(count(e.amount) > 0 && e.method != payment_method::sandbox &&
                 e.method != payment_method::voucher,
             "payment_malformed", to_text(e.payment));
}

void money_check::redeemed(voucher_redeemed const& e, findings& out) {
  auto const fresh = payment{.method = payment_method::voucher,
                             .amount = count(e.amount),
                             .payouts = {},
                             .is = state::received,
                             .voucher = e.voucher};
  out.demand(payments_.emplace(e.payment, fresh).second, "payment_begun_twice", to_text(e.payment));
  out.demand(count(e.amount) > 0, "payment_malformed", to_text(e.payment));
}

void money_check::received(payment_received const& e, findings& out) {
  auto* const p = find(e.payment, out);
  if (p == nullptr) {
    return;
  }
  out.demand(p->is != state::received, "payment_received_twice", to_text(e.payment));
  auto const is_split = expected_ && e.pays_for == expected_->order &&
                        p->method == payment_method::counter && expected_->method == p->method;
  out.demand(!expected_ || is_split, "money_for_nothing", to_text(e.payment));
  p->is = state::received;
  p->goes_back = !e.pays_for;
  p->routed = count(e.excess);
  out.demand(p->routed >= 0 && p->routed < p->amount, "payment_malformed", to_text(e.payment));
  if (is_split) {
    expected_->amount += p->amount;
  } else if (e.pays_for) {
    expected_ = expected{.order = *e.pays_for,
                         .method = p->method,
                         .amount = p->amount - p->routed,
                         .is_opening = is_opening_payment(e.payment)};
  }
}

void money_check::captured(payment_captured const& e, findings& out) {
  out.demand(e.is_opening ? e.method == payment_method::counter : !e.announces_opening,
             "payment_malformed", e.order);
  if (e.method == payment_method::sandbox || e.amount == minor_units{}) {
    return;
  }
  auto const from = std::exchange(expected_, std::nullopt);
  out.demand(from && from->order == e.order && from->method == e.method &&
                 from->amount == count(e.amount) && from->is_opening == e.is_opening,
             "captured_without_payment", to_text(e.order));
}

void money_check::ended(payment_ended const& e, findings& out) {
  if (auto* const p = find(e.payment, out)) {
    out.demand(p->is == state::open, "payment_ended_after_all", to_text(e.payment));
    p->is = state::ended;
  }
}

void money_check::paid_out(payout_settled const& e, findings& out) {
  auto* const p = find(e.payment, out);
  if (p == nullptr) {
    return;
  }
  auto const name = to_text(e.payment) + " number " + std::to_string(e.number);
  out.demand(
      p->is == state::received && p->method != payment_method::voucher && count(e.amount) > 0,
      "payout_of_nothing", name);
  auto const covered = count(e.covered);
  if (covered < 0 || covered > count(e.amount) || (covered > 0 && p->reversals.empty())) {
    return out.add("covered_by_nothing", name);
  }
  auto const sent = count(e.amount) - covered;
  out.demand(p->payouts.emplace(e.number, e.outside_provider ? 0 : sent).second, "paid_out_twice",
             name);
  p->paid_out += sent;
  out.demand(p->paid_out <= p->amount, "more_paid_out_than_received", name);
  out.demand(!p->goes_back || p->was_covered || count(e.amount) == p->amount,
             "only_a_part_went_back", name);
  p->was_covered = p->was_covered || covered > 0;
}

void money_check::reversed(reversal_recorded const& e, findings& out) {
  auto* const p = find(e.payment, out);
  if (p == nullptr) {
    return;
  }
  auto const name = to_text(e.payment) + " " + e.what.reference;
  auto const amount = count(e.what.amount);
  out.demand(p->is == state::received && amount > 0, "reversal_of_nothing", name);
  auto const with_buyer = e.what.state == reversal_state::completed ? amount : 0;
  auto const is_new = p->reversals.insert_or_assign(e.what.reference, with_buyer).second;
  if (!e.reopens) {
    return;
  }
  auto const payout = p->payouts.find(e.what.payout);
  if (!is_new || e.what.kind != reversal_kind::failed_refund || payout == p->payouts.end() ||
      payout->second != amount) {
    return out.add("reopened_without_refund", name);
  }
  p->paid_out -= amount;
  p->payouts.erase(payout);
}

bool money_check::is_over(payment const& p) {
  auto missing = p.amount - p.paid_out;
  for (auto const& [reference, with_buyer] : p.reversals) {
    missing -= std::min(missing, with_buyer);
  }
  return p.is != state::open && (!p.goes_back || missing == 0);
}

bool money_check::matches(payment const& p, payment_row const& row) {
  auto unlisted = p.paid_out;
  for (auto const& payout : row.payouts) {
    if (!payout.settled || count(payout.amount) < 0 || count(payout.amount) > unlisted) {
      return false;
    }
    unlisted -= count(payout.amount);
  }
  auto reversals = decltype(p.reversals){};
  for (auto const& each : row.reversals) {
    reversals[each.reference] = each.state == reversal_state::completed ? count(each.amount) : 0;
  }
  auto const is_received = p.is == state::received;
  return row.method == p.method && count(row.amount) == p.amount &&
         row.state == (is_received ? payment_state::received : payment_state::ended) &&
         row.pays_for.has_value() == (is_received && !p.goes_back) &&
         row.payouts.size() == p.payouts.size() && unlisted == 0 && reversals == p.reversals;
}

void money_check::archived(payments_archived const& e, findings& out) {
  for (auto const& each : e.payments) {
    if (auto* const p = find(each.payment, out)) {
      out.demand(is_over(*p), "payment_archived_too_early", to_text(each.payment));
      out.demand(matches(*p, each.row), "archived_payment_differs", to_text(each.payment));
      p->is_archived = true;
      p->forgotten_at = each.kept_until;
    }
  }
}

money_check::payment money_check::from_copy(archived_payment const& copy) {
  auto const& row = copy.row;
  auto out = payment{.method = row.method,
                     .amount = count(row.amount),
                     .payouts = {},
                     .was_covered = row.covered > minor_units{},
                     .is = state::received,
                     .forgotten_at = copy.kept_until,
                     .is_archived = true,
                     .routed = count(row.covered)};
  for (auto const& each : row.payouts) {
    auto const number = static_cast<std::uint16_t>(out.payouts.size() + 1);
    out.payouts[number] = each.outside_provider ? 0 : count(each.amount);
    out.paid_out += count(each.amount);
  }
  out.routed += out.paid_out;
  for (auto const& each : row.reversals) {
    out.reversals[each.reference] =
        each.state == reversal_state::completed ? count(each.amount) : 0;
  }
  return out;
}

void money_check::recalled(order_recalled const& e, findings& out) {
  for (auto const& each : e.stand_ins) {
    auto const fresh = payment{
        .method = each.method, .amount = count(each.amount), .payouts = {}, .is = state::received};
    out.demand(payments_.emplace(each.payment, fresh).second, "payment_begun_twice",
               to_text(each.payment));
    out.demand(each.method == payment_method::counter, "payment_malformed", to_text(each.payment));
  }
}

void money_check::corrected(tender_corrected const& e, findings& out) {
  auto left = std::int64_t{0};
  for (auto const id : e.payments) {
    if (auto const* const p = find(id, out); p != nullptr && p->method == payment_method::counter) {
      left += p->amount - std::max(p->routed, p->paid_out);
    }
  }
  out.demand(
      count(e.amount) > 0 && e.from != e.to.code && (e.payments.empty() || count(e.amount) <= left),
      "tender_miscorrected", e.order);
}

void money_check::routed(refund_route const& route,
                         bool is_recalled,
                         voucher_check const& vouchers,
                         findings& out) {
  for (auto const& part : route) {
    auto const name = to_text(part.payment);
    auto const has_none = part.method == payment_method::sandbox ||
                          (is_recalled && (part.method == payment_method::voucher ||
                                           part.method == payment_method::balance));
    out.demand(part.amount > minor_units{}, "refund_misrouted", name);
    if (auto* const p = has_none ? nullptr : find(part.payment, out)) {
      auto const is_replaced = vouchers.is_void(p->voucher) && part.voucher != voucher_id{} &&
                               !vouchers.is_void(part.voucher);
      out.demand(p->is == state::received && p->method == part.method &&
                     (p->voucher == part.voucher || is_replaced),
                 "refund_misrouted", name);
      p->routed += count(part.amount);
      out.demand(p->routed <= p->amount, "more_returned_than_received", name);
    }
  }
}

void money_check::restored(payment_restored const& e, instant at, bool is_recalled, findings& out) {
  auto const name = to_text(e.what.payment);
  if (is_recalled && e.what.kept_until <= at) {  // sweep() may have dropped it
    payments_.try_emplace(e.what.payment, from_copy(e.what));
  }
  auto const found = payments_.find(e.what.payment);
  if (found == payments_.end() || !found->second.is_archived ||
      (found->second.forgotten_at <= at && !is_recalled)) {
    return out.add("restored_payment_not_archived", name);
  }
  auto& p = found->second;
  out.demand(matches(p, e.what.row) && e.what.kept_until == p.forgotten_at,
             "archived_payment_differs", name);
  p.is_archived = false;
}

void money_check::forgotten(payments_forgotten const& e, instant at, findings& out) {
  for (auto const id : e.payments) {
    if (auto* const p = find(id, out)) {
      out.demand(is_over(*p), "payment_forgotten_too_early", to_text(id));
      p->is = state::forgotten;
      p->forgotten_at = at;
    }
  }
}

void money_check::sweep(instant now) {
  std::erase_if(payments_, [&](auto const& entry) {
    return (entry.second.is == state::forgotten || entry.second.is_archived) &&
           entry.second.forgotten_at <= now - kAuditRetention;
  });
}

void money_check::closed(day_closed const& e, findings& out) {
  constexpr auto kOwed = std::array{1, 2, 3, 8, 9};  // funds, revenue, fees, balances, payouts
  auto sums = std::map<currency, std::int64_t>{};
  for (auto const& line : e.balances) {
    sums[line.money] += count(line.balance);
    auto const is_owed = std::ranges::find(kOwed, int{line.account}) != kOwed.end();
    out.demand(!is_owed || line.balance >= minor_units{}, "less_than_nothing_in_the_books",
               to_text(e.day));
  }
  for (auto const& [money, sum] : sums) {
    out.demand(sum == 0, "books_do_not_add_up", to_text(e.day));
  }
  out.demand(!last_closed_ || *last_closed_ < e.day, "day_closed_twice", to_text(e.day));
  last_closed_ = e.day;
}

void money_check::record_ends(findings& out) {
  if (auto const left = std::exchange(expected_, std::nullopt)) {
    out.add("money_for_nothing", to_text(left->order));
  }
}

}  // namespace chepiao
