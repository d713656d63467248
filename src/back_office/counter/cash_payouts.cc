#include "back_office/counter/cash_payouts.h"

#include <algorithm>
#include <utility>

#include "back_office/counter/cash_movements.h"
#include "back_office/counter/refusals.h"
#include "platform/base/await_result.h"
#include "sales/read_model/counter_dues.h"

namespace chepiao {
namespace {

result<std::vector<cash_movement>> paid_under(reporting_store& reporting,
                                              order_id order,
                                              std::string const& reference) {
  if (!reporting.catch_up()) return refuse(refusal_code::cash_not_up_to_date);
  auto paid = reporting.read([&](sql::connection& db) { return cash_movements_of(db, order); });
  std::erase_if(paid, [&](cash_movement const& each) { return each.reference != reference; });
  return paid;
}

// The engine does not say who took a payment, so the store is asked.
result<std::vector<payout_view>> keep_drawer_payouts(reporting_store& reporting,
                                                     std::vector<payout_view> payouts) {
  auto out = std::vector<payout_view>{};
  for (auto& each : payouts) {
    auto const look_up = [&](sql::connection& db) { return is_drawer_payment(db, each.payment); };
    auto is_cash = reporting.read(look_up);
    if (!is_cash.has_value() && reporting.catch_up()) {
      is_cash = reporting.read(look_up);
    }
    if (!is_cash.has_value()) return refuse(refusal_code::cash_not_up_to_date);
    if (*is_cash) {
      out.push_back(std::move(each));
    }
  }
  return out;
}

}  // namespace

result<std::vector<payout_view>> cash_payouts::due(std::span<order_id const> orders,
                                                   tender_scope scope) const {
  auto out = TRY(counter_dues(sales_, [&](payout_view const& each) {
    return (scope == tender_scope::all || each.reference.empty()) &&
           std::ranges::find(orders, each.order) != orders.end();
  }));
  return keep_drawer_payouts(reporting_, std::move(out));
}

result<std::vector<cash_movement>> cash_payouts::pay_out(cash_payout_request const& request) {
  // While the store is rebuilt, refunds without cash go on, and the others wait side by side.
  if (!request.may_be_repeat && TRY(due(request.orders, request.scope)).empty()) {
    return std::vector<cash_movement>{};
  }
  if (!reporting_.catch_up()) return refuse(refusal_code::cash_not_up_to_date);

  auto const lock = std::lock_guard{mutex_};
  auto const order = request.orders.front();
  auto const reference = counter_payout_reference(order, request.identity);
  auto const payouts = TRY(due(request.orders, request.scope));
  auto earlier = TRY(paid_under(reporting_, order, reference));
  if (!earlier.empty() || payouts.empty()) {
    return earlier;
  }
  if (!request.has_drawer) return refuse(refusal_code::shift_required);
  for (auto const& each : payouts) {
    TRY(await_result<void>([&](auto done) {
      sales_.submit_operation(settle_payout{.payment = each.payment,
                                            .number = each.number,
                                            .reference = reference,
                                            .staff = request.clerk},
                              std::move(done));
    }));
  }
  return paid_under(reporting_, order, reference);
}

}  // namespace chepiao
