#include "retail/payment/pipeline_till.h"

#include <algorithm>
#include <future>
#include <utility>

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

result<money_under_way> pipeline_till::ask(payment_id from, std::size_t max) {
  auto answer = std::promise<result<money_under_way>>{};
  sales_.find_money(from, max,
                    [&](result<money_under_way> found) { answer.set_value(std::move(found)); });
  return answer.get_future().get();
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
      out.due.push_back({.what = {.payment = each.payment,
                                  .number = each.number,
                                  .amount = each.amount,
                                  .money = each.money,
                                  .paid = each.paid,
                                  .reference = std::move(each.reference)},
                         .by = *by});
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

void pipeline_till::take(payment_id payment, payment::money_seen const& seen, done tell) {
  sales_.submit_operation(take_payment{.payment = payment,
                                       .amount = seen.amount,
                                       .money = seen.money,
                                       .reference = seen.reference},
                          std::move(tell));
}

void pipeline_till::end(payment_id payment, done tell) {
  sales_.submit_operation(end_payment{.payment = payment}, std::move(tell));
}

void pipeline_till::settle(payment_id payment,
                           std::uint32_t number,
                           std::string reference,
                           done tell) {
  sales_.submit_operation(settle_payout{.payment = payment,
                                        .number = static_cast<std::uint16_t>(number),
                                        .reference = std::move(reference),
                                        .staff = {}},
                          std::move(tell));
}

}  // namespace chepiao::api
