#include "sales/read_model/past_refunds.h"

#include <algorithm>
#include <memory>
#include <ranges>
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
  // Reports count a change under the method of the booking's first order, and know a test order by
  // the sandbox. An order that cost nothing has no line.
  out.method =
      asked.channel == sales_channel::web ? payment_method::balance : payment_method::counter;
  for (auto const& line : booking.money) {
    if (line.what == money_move::paid && line.order == booking.orders.front().order) {
      out.method = line.method;
    }
  }
  if (order.is_test) out.method = payment_method::sandbox;
  if (order.card && order.card->terms.kind == product_kind::pass) {
    out.pass = order.card->terms;
    out.fares = order.total - order.returned - fees;
  }
  for (auto i = std::size_t{0}; i < order.tickets.size(); ++i) {
    out.fares += !order.refunded.has(i) ? order.tickets[i].price : minor_units{};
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

// Refunds of releases 1 to 3 do not tell an agency's funds from cash. They went to the payments of
// their own order, and a task paid only for the first.
minor_units refunded_to_agencies(stored_booking const& booking, bool has_paid_first_order) {
  auto sum = minor_units{};
  for (auto const& order : booking.orders) {
    auto const is_agencys = has_paid_first_order && order.order == booking.orders.front().order;
    for (auto const& [at, share] : order.funding.refunds) {
      if (is_account_tender(share.source.tender.code) ||
          (is_agencys && share.source.is_tender(""))) {
        sum += share.amount;
      }
    }
  }
  return sum;
}

// The store counts agencies' funds as cash, of which `left` has not gone back. Returns the part of
// it that is real cash.
minor_units add_agency_sources(order_store& orders,
                               stored_booking const& booking,
                               minor_units left,
                               past_order& out) {
  auto paid = agency_payments_of(orders, booking);
  if (paid.empty()) return left;
  auto const& first = booking.orders.front();
  auto const has_paid_first = orders.order_of_payment(paid.front().payment) == first.order;
  // As in the engine, a passenger's surcharge does not go back with the tickets of the first order.
  auto const paid_at =
      has_paid_first && out.facts.order == first.order ? instant::max() : first.created_at;
  auto refunded = refunded_to_agencies(booking, has_paid_first);
  for (auto& part : std::views::reverse(paid)) {
    auto const taken = std::min(part.amount, refunded);
    refunded = refunded - taken;
    part.amount = part.amount - taken;
  }
  for (auto& part : paid) {
    part.amount = std::min(part.amount, left);
    left = left - part.amount;
    out.sources.push_back({.left = std::move(part), .paid_at = paid_at});
  }
  return left;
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
