#include "retail/payment/pipeline_till.h"

#include <algorithm>
#include <exception>
#include <utility>

#include "platform/base/await_result.h"
#include "platform/base/failure.h"
#include "retail/payment/payment_counter.h"

namespace chepiao::api {

payment::charge charge_of(open_payment_view const& p) {
  return {.id = p.payment,
          .order = p.order,
          .amount = p.amount,
          .money = p.money,
          .begun_at = p.begun_at,
          .until = p.payable_until};
}

payment::payout payout_of(payout_view p) {
  return {.payment = p.payment,
          .number = p.number,
          .amount = p.amount,
          .money = p.money,
          .paid = p.paid,
          .reference = std::move(p.reference),
          .reversals = std::move(p.reversals),
          .credit = p.credit,
          .is_held = p.is_held};
}

settle_payout settlement_of(payment_id payment,
                            std::uint32_t number,
                            payment::payout_standing const& outcome) {
  return {.payment = payment,
          .number = static_cast<std::uint16_t>(number),
          .reference = outcome.reference,
          .staff = {},
          .covered = outcome.covered};
}

record_reversal reversal_command(payment::brand by, payment::reversal_report const& report) {
  return {.method = method_of(by),
          .payment_reference = report.payment_reference,
          .money = report.money,
          .what = report.what,
          .payment = report.payment};
}

result<money_under_way> pipeline_till::ask(payment_id from, std::size_t max) {
  return await_result<money_under_way>(
      [&](auto callback) { sales_.find_money(from, max, std::move(callback)); });
}

result<payment::till::page> pipeline_till::read(payment_id from) {
  auto found = TRY(ask(from, pipeline::kMoneyAtOnce));
  auto out = page{.open = {}, .due = {}, .next = found.next};
  for (auto const& each : found.open) {
    if (auto const by = brand_of(each.method)) {
      out.open.push_back({.what = charge_of(each), .by = *by});
    }
  }
  for (auto& each : found.due) {
    if (auto const by = brand_of(each.method)) {
      auto const order = each.order;
      out.due.push_back({.what = payout_of(std::move(each)), .by = *by, .order = order});
    }
  }
  return out;
}

bool pipeline_till::is_due(payment_id payment, std::uint32_t number) {
  auto const found = ask(payment, 1);
  return found && std::ranges::any_of(found->due, [&](payout_view const& each) {
           return each.payment == payment && each.number == number;
         });
}

// A payment asks for at least what was due when it began. It may ask for more, to reach a
// provider's minimum, so a higher amount is outdated only if something else has paid since.
bool pipeline_till::is_outdated(payment::charge const& c) {
  auto const order = await_result<order_view>(
      [&](auto callback) { sales_.find_order(c.order, std::move(callback)); });
  if (!order || order->due == c.amount) return false;
  if (order->due > c.amount) return true;
  constexpr auto kStoreTimeout = milliseconds{500};
  if (!archive_.projected.wait_for(sales_.figures().durable_seq, kStoreTimeout)) return false;
  auto paid_since = minor_units{};
  try {
    auto const booking = archive_.orders.find_booking(c.order).value();
    for (auto const& line : booking.money) {
      if (line.order == c.order && line.what == money_move::paid && line.at >= c.begun_at) {
        paid_since += line.amount;
      }
    }
  } catch (std::exception const& e) {
    report_failure("reading the payments of an order", e);
  }
  return paid_since > minor_units{} && order->due + paid_since <= c.amount;
}

void pipeline_till::take(payment_id payment, payment::money_seen const& seen, done tell) {
  sales_.submit_operation(take_payment{.payment = payment,
                                       .amount = seen.amount,
                                       .money = seen.money,
                                       .reference = seen.reference,
                                       .is_test = seen.is_test},
                          std::move(tell));
}

void pipeline_till::end(payment_id payment, done tell) {
  sales_.submit_operation(end_payment{.payment = payment}, std::move(tell));
}

void pipeline_till::settle(payment_id payment,
                           std::uint32_t number,
                           payment::payout_standing const& outcome,
                           done tell) {
  sales_.submit_operation(settlement_of(payment, number, outcome), std::move(tell));
}

void pipeline_till::report(payment::brand by, payment::reversal_report const& report, done tell) {
  auto const command = reversal_command(by, report);
  auto const next = std::make_shared<done>(std::move(tell));
  sales_.submit_operation(
      command, [archive = archive_, reader = archive_reader_, command, next](result<void> outcome) {
        if (outcome || outcome.error().code != refusal_code::unknown_payment) {
          return (*next)(std::move(outcome));
        }
        if (!reader->run(urgency::money, [=] { (*next)(archive.submit(command)); })) {
          (*next)(refuse(refusal_code::overloaded));
        }
      });
}

}  // namespace chepiao::api
