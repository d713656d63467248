#include "server/console/counter/counter_sale.h"

#include <algorithm>
#include <optional>
#include <shared_mutex>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "back_office/counter/cash_movements.h"
#include "back_office/counter/counter_services.h"
#include "back_office/counter/refusals.h"
#include "back_office/order_index/order_lookup.h"
#include "back_office/order_index/timeline.h"
#include "back_office/order_notes/staff_commands.h"
#include "sales/command/counter_refusals.h"
#include "server/common/caller.h"
#include "server/common/payment_id.h"
#include "server/console/counter/staff_order.h"

namespace chepiao::api::console {
namespace {

std::optional<timeline_entry> payment_entry_of(sql::connection& reporting, order_id order) {
  constexpr auto kEntriesMax = std::size_t{500};
  auto const found = find_indexed_order(reporting, order);
  if (!found) return std::nullopt;
  auto const entries = timeline_of(reporting, found->number, kEntriesMax);
  auto const paid = std::ranges::find(entries, timeline_kind::paid, &timeline_entry::kind);
  return paid == entries.end() ? std::nullopt : std::optional{*paid};
}

// Only a sale that moved no money at the counter has to wait for the order index.
result<std::optional<timeline_entry>> counter_payment_of(request_context const& c, order_id order) {
  if (!c.sums.catch_up()) return refuse(refusal_code::cash_not_up_to_date);
  auto const moved = c.sums.read([&](sql::connection& db) { return cash_movements_of(db, order); });
  if (auto const paid = std::ranges::find(moved, cash_kind::payment, &cash_movement::kind);
      paid != moved.end()) {
    return timeline_entry{.at = paid->at,
                          .kind = timeline_kind::paid,
                          .staff = paid->staff,
                          .seq = journal_row_at(paid->position)};
  }
  if (!has_staff_command(c.records, order, c.caller)) return std::nullopt;
  if (!c.reporting.catch_up()) return refuse(refusal_code::cash_not_up_to_date);
  return c.reporting.read([&](sql::connection& db) { return payment_entry_of(db, order); });
}

}  // namespace

result<reply> take_counter_payment(request_context const& c,
                                   order_view const& order,
                                   std::vector<tender_share> tenders) {
  auto const key = TRY(idempotency_key(c.request));
  // The newest payment is refunded first, and that should not be the cash.
  std::ranges::stable_partition(tenders, &counter_tender::is_cash, &tender_share::tender);
  auto meaning = std::string{R"({"method":"counter"})"};
  for (auto const& each : tenders) {
    meaning += fmt::format(" {}={}", each.tender.code, count(each.amount));
  }
  auto const shift_stays = std::shared_lock{c.counter.drawers};
  if (order.status == order_status::reserved || order.status == order_status::init) {
    c.counter.shifts.ensure_open({.clerk = c.caller,
                                  .money = order.money,
                                  .opened_at = c.time.now(),
                                  .opened_seq = c.sales.figures().durable_seq,
                                  .closed = {}});
  }
  auto payment = pay_order{.order = order.order,
                           .account = {},
                           .method = payment_method::counter,
                           .payment = payment_named(c.caller, order.order, key),
                           .staff = c.caller,
                           .tenders = std::move(tenders)};
  auto decided = TRY(submit_as_staff(c, std::move(payment), meaning));
  // A gift card's seller may hand over its code, and a free sale has no payment to name its seller.
  if (order.card || order.due == minor_units{}) record_clerk(c, decided);
  return decided;
}

result<instant> void_deadline(request_context const& c, order_view const& order) {
  auto const shift = c.counter.shifts.open_shift_of(c.caller);
  if (!shift) return refuse(refusal_code::not_own_sale);
  auto const paid = TRY(counter_payment_of(c, order.order));
  if (!paid || paid->seq <= shift->opened_seq ||
      (paid->staff != c.caller &&
       staff_of_command(c.records, order.order, paid->seq) != c.caller)) {
    return refuse(refusal_code::not_own_sale);
  }
  auto const until = paid->at + c.catalog.limits.void_window;
  if (c.time.now() >= until) return refuse(refusal_code::void_too_late);
  return until;
}

result<reply> void_counter_sale(request_context const& c,
                                order_view const& order,
                                bool undoes_check_ins) {
  auto const shift_stays = std::shared_lock{c.counter.drawers};
  auto const until = void_deadline(c, order);
  // With a deadline in the past the engine still answers a repeat, and refuses anything else.
  auto decided = submit_as_staff(c,
                                 void_sale{.order = order.order,
                                           .staff = c.caller,
                                           .until = until.value_or(instant{}),
                                           .undoes_check_ins = undoes_check_ins},
                                 "void");
  if (!decided && !until &&
      (decided.error().code == refusal_code::void_too_late ||
       decided.error().code == refusal_code::unknown_order)) {
    return std::unexpected{until.error()};
  }
  return decided;
}

}  // namespace chepiao::api::console
