#include "sales/read_model/past_refunds.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "catalog/fare/refusals.h"
#include "platform/base/await_result.h"
#include "sales/command/counter_refusals.h"
#include "sales/event/tender_names.h"
#include "sales/read_model/agency_funding.h"
#include "sales/read_model/funding.h"

namespace chepiao {
namespace {

bool was_paid(stored_order const& order) {
  return order.status == order_status::ticketed || order.status == order_status::refunded ||
         order.status == order_status::changed;
}

minor_units sum_of_lines(stored_booking const& booking,
                         money_move what,
                         std::optional<order_id> order) {
  auto sum = minor_units{};
  for (auto const& line : booking.money) {
    if (line.what == what && line.order == order.value_or(line.order)) sum += line.amount;
  }
  return sum;
}

order_recalled facts_of(stored_booking const& booking,
                        stored_order const& order,
                        past_refund_request const& asked) {
  auto const fees = sum_of_lines(booking, money_move::fee, order.order);
  auto out = order_recalled{.order = order.order,
                            .request = asked.request,
                            .digest = asked.digest,
                            .account = order.account,
                            .money = order.money,
                            .channel = asked.channel,
                            .sold_at = order.created_at,
                            .tickets = order.tickets,
                            .gone = order.refunded,
                            .fees = std::max(fees, minor_units{})};
  // Reports count a change under the method of the booking's first order.
  for (auto const& line : booking.money) {
    if (line.what == money_move::paid && line.order == booking.orders.front().order) {
      out.method = line.method;
    }
  }
  if (order.card && order.card->terms.kind == product_kind::pass) {
    out.pass = order.card->terms;
    out.fares = order.total - order.returned - fees;
  }
  for (auto i = std::size_t{0}; i < order.tickets.size(); ++i) {
    out.fares += (order.refunded >> i & 1U) == 0 ? order.tickets[i].price : minor_units{};
  }
  return out;
}

// The store has no index from orders to payments, which every sale would pay for. But a payment
// is received at the very moment at which its order is paid.
void add_provider_payments(order_store& orders,
                           stored_booking const& booking,
                           payment_method provider,
                           past_order& out) {
  for (auto const& line : booking.money) {
    if (line.what != money_move::paid) continue;
    for (auto const& each : orders.moved_by(provider, line.at, line.at + milliseconds{1})) {
      if (each.payout != 0 || std::ranges::count(out.payments, each.payment) > 0) continue;
      out.payments.push_back(each.payment);
      if (auto copy = orders.find_archived(each.payment)) out.archived.push_back(*std::move(copy));
    }
  }
}

instant last_paid_at(stored_booking const& booking, payment_method method) {
  auto out = instant{};
  for (auto const& line : booking.money) {
    if (line.what == money_move::paid && line.method == method &&
        method != payment_method::sandbox) {
      out = line.at;
    }
  }
  return out;
}

minor_units refunded_without_tender(stored_booking const& booking) {
  auto sum = minor_units{};
  for (auto const& order : booking.orders) {
    for (auto const& [at, share] : order.funding.refunds) {
      if (share.source.is_tender("") || share.source.is_tender(kAgencyFundsCode)) {
        sum += share.amount;
      }
    }
  }
  return sum;
}

// The store counts agencies' funds as cash. If there were several payers, it may not know whose
// money the earlier refunds took, so each is left what is certainly theirs. Returns that of the
// real cash.
minor_units add_agency_sources(order_store& orders,
                               stored_booking const& booking,
                               minor_units left,
                               past_order& out) {
  auto const refunded = refunded_without_tender(booking);
  auto cash = left;
  for (auto part : agency_payments_of(orders, booking)) {
    cash = cash - part.amount;
    part.amount = std::min(std::max(part.amount - refunded, minor_units{}), left);
    left = left - part.amount;
    out.sources.push_back({.left = std::move(part), .paid_at = booking.orders.front().created_at});
  }
  return std::max(cash, minor_units{});
}

void add_sources(order_store& orders, stored_booking const& booking, past_order& out) {
  for (auto [source, left] : funding_left(booking)) {
    if (is_provider(source.method)) {
      add_provider_payments(orders, booking, source.method, out);
      continue;
    }
    if (source.is_tender("")) left = add_agency_sources(orders, booking, left, out);
    out.sources.push_back({.left = {.method = source.method,
                                    .tender = source.tender.code,
                                    .voucher = source.voucher,
                                    .amount = left},
                           .paid_at = last_paid_at(booking, source.method)});
  }
}

// `last_number` was read before, so the booking is at least as new as that.
result<refund_past_order> command_for(order_store& orders,
                                      past_refund_request const& asked,
                                      std::uint64_t last_number) {
  auto const booking = orders.find_booking(asked.order);
  if (!booking) return refuse(refusal_code::unknown_order);
  auto past = TRY(copy_of_past_order(orders, *booking, asked, last_number));
  for (auto const& each : booking->orders) {
    // Earlier releases deleted the copies of old payments, but not their reversals.
    if (asked.refund.as_credit && orders.withdrawn_from(each.order) > minor_units{}) {
      return refuse(refusal_code::credit_not_available, "as_credit");
    }
  }
  // An order of an earlier release may lack its funding, and so the sources that say this.
  if (asked.refund.as_credit && !agency_payments_of(orders, *booking).empty()) {
    return refuse(refusal_code::credit_not_available, "as_credit");
  }
  auto out = asked.refund;
  if (out.of_fees) {
    auto const unclaimed =
        sum_of_lines(*booking, money_move::fee, std::nullopt) - asked.fees_given_as_vouchers;
    out.waived.amount = out.waived.amount.value_or(std::min(past.facts.fees, unclaimed));
    if (*out.waived.amount > unclaimed) return refuse(refusal_code::fee_not_returnable);
  }
  out.past = std::make_shared<past_order const>(std::move(past));
  return out;
}

}  // namespace

result<past_order> copy_of_past_order(order_store& orders,
                                      stored_booking const& booking,
                                      past_refund_request const& asked,
                                      std::uint64_t last_number) {
  auto const& order = *std::ranges::find(booking.orders, asked.order, &stored_order::order);
  if (!was_paid(order)) return refuse(refusal_code::not_refundable);
  auto past = past_order{.facts = facts_of(booking, order, asked),
                         .booking = {},
                         .is_test = order.is_test,
                         .compensated = order.compensated};
  past.facts.number = last_number + 1;
  for (auto const& each : booking.orders) {
    if (was_paid(each)) past.booking.push_back(each.order);
  }
  add_sources(orders, booking, past);
  if (asked.is_buyer_erased) {
    std::erase_if(past.sources, [](refund_source const& each) {
      return each.left.method == payment_method::balance;
    });
  }
  return past;
}

result<quote_view> past_refunds::quote(past_refund_request const& asked) const {
  return copies.with_current(0, [&](auto const& recalls) -> result<quote_view> {
    auto const command = TRY(command_for(copies.orders, asked, recalls.last_number));
    return await_result<quote_view>(
        [&](auto done) { copies.sales.quote(command, std::move(done)); });
  });
}

result<bool> past_refunds::refund(past_refund_request const& asked) const {
  return copies.once(asked.request, asked.digest, [&](std::uint64_t last_number) -> result<void> {
    if (asked.only_as_repeat) return refuse(refusal_code::not_refundable);
    return copies.submit(TRY(command_for(copies.orders, asked, last_number)));
  });
}

}  // namespace chepiao
