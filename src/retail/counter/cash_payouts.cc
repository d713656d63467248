#include "retail/counter/cash_payouts.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "retail/counter/await_result.h"
#include "retail/counter/cash_movements.h"
#include "retail/counter/refusals.h"

namespace chepiao {
namespace {

result<minor_units> paid_under(reporting_store& reporting,
                               order_id order,
                               std::string const& reference) {
  if (!reporting.catch_up()) return refuse(refusal_code::cash_not_up_to_date);
  auto paid = minor_units{};
  for (auto const& each :
       reporting.read([&](sqlite::connection& db) { return cash_movements_of(db, order); })) {
    if (each.reference == reference) {
      paid = paid - each.amount;
    }
  }
  return paid;
}

}  // namespace

result<std::vector<payout_view>> cash_payouts::due(std::span<order_id const> orders) const {
  auto out = std::vector<payout_view>{};
  for (auto from = std::optional{payment_id{}}; from;) {
    auto page = TRY(await_result<money_under_way>(
        [&](auto done) { sales_.find_money(*from, pipeline::kMoneyAtOnce, std::move(done)); }));
    for (auto& each : page.due) {
      if (each.method == payment_method::counter &&
          std::ranges::find(orders, each.order) != orders.end()) {
        out.push_back(std::move(each));
      }
    }
    from = page.next;
  }
  return out;
}

result<minor_units> cash_payouts::pay_out(cash_payout_request const& request) {
  auto const lock = std::lock_guard{mutex_};
  auto const order = request.orders.front();
  auto const reference = counter_payout_reference(order, request.identity);
  auto const payouts = TRY(due(request.orders));
  auto earlier = paid_under(reporting_, order, reference);
  if (!earlier && payouts.empty() && !request.may_be_repeat) {
    return minor_units{};  // no cash is involved, so the refund need not wait for the store
  }
  if (!earlier || *earlier > minor_units{} || payouts.empty()) {
    return earlier;
  }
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
