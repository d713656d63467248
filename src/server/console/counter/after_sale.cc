#include "server/v1/after_sale.h"

#include <shared_mutex>
#include <utility>

#include <fmt/format.h>

#include "back_office/counter/counter_services.h"
#include "back_office/counter/refusals.h"
#include "identity/accounts/access_control.h"
#include "platform/base/await_result.h"
#include "platform/base/bytes.h"
#include "platform/text/json_text.h"
#include "server/common/caller.h"
#include "server/console/counter/cash_json.h"
#include "server/console/counter/handlers.h"
#include "server/console/counter/staff_order.h"
#include "server/v1/after_sale_body.h"
#include "server/v1/told_order.h"

// Refunds and changes by staff, under the same rules and fees as the buyer's own, and the cash that
// they pay out.

namespace chepiao::api::counter {
namespace {

// The body is read as the caller's own, so a quote is valid only for whoever asked for it.
template <typename Wanted>
result<Wanted> for_owner(result<Wanted> parsed, staff_order const& target) {
  auto wanted = TRY(std::move(parsed));
  if (target.is_past) return refuse(v1::too_late(wanted.asked, target.order.status));
  wanted.asked.account = target.order.account;
  return wanted;
}

template <typename Wanted>
handler_result quote_response(dependencies const& deps, Wanted const& wanted) {
  auto const cost = TRY(await_result<quote_view>(
      [&](auto done) { deps.sales.quote(wanted.asked, std::move(done)); }));
  return v1::quote_answer(deps.accounts, cost, wanted.subject, deps.limits.quote_lifetime);
}

result<bool> pays_out_now(dependencies const& deps, http::request const& request, account_id who) {
  auto const wanted = request.query_value("pay_out").value_or("true");
  if (wanted != "true" && wanted != "false") return refuse(refusal_code::invalid_field, "pay_out");
  return wanted == "true" && deps.accounts.access().may(who, permission_of("payOutCash"));
}

// `step` tells apart the requests of a key that is used again after the engine has forgotten it.
result<std::uint64_t> payout_identity(http::request const& request,
                                      account_id staff,
                                      std::uint64_t step) {
  auto const key = TRY(idempotency_key(request));
  auto const digest = sales::content_digest(
      {fmt::format("{} {} {} {}", std::to_underlying(staff), step, request.path, key)});
  return byte_reader{digest}.get<std::uint64_t>();
}

result<minor_units> cash_due(dependencies const& deps, std::span<order_id const> lineage) {
  auto sum = minor_units{};
  for (auto const& each : TRY(deps.services.payouts.due(lineage))) {
    sum += each.amount;
  }
  return sum;
}

// An automatic shift has no counted float to pay from. Refusal: shift_required.
result<minor_units> pay_from_drawer(dependencies const& deps, cash_payout_request request) {
  auto const shift_stays = std::shared_lock{deps.services.drawers};
  auto const shift = deps.services.shifts.open_shift_of(request.clerk);
  request.has_drawer = shift && !shift->is_automatic;
  return deps.services.payouts.pay_out(request);
}

// Schema CounterResult.
result<std::string> result_json(dependencies const& deps,
                                order_view const& order,
                                std::span<order_id const> lineage,
                                minor_units paid_out) {
  auto const due = TRY(cash_due(deps, lineage));
  return fmt::format(R"({{"order":{},"cash_paid_out":{},"cash_due":{}}})", deps.renderer(order),
                     money_json(paid_out, order.money), money_json(due, order.money));
}

// The second half of a refund or change. If it fails, the repeated request replays the first half
// and goes on from here.
handler_result finish_after_sale(dependencies const& deps,
                                 http::request const& request,
                                 account_id staff,
                                 reply const& decided,
                                 bool pays_out,
                                 int status) {
  auto const lineage = TRY(order_lineage(deps, decided.order));
  auto paid_out = minor_units{};
  if (pays_out && decided.order.status != order_status::reserved) {
    auto const identity = TRY(payout_identity(request, staff, decided.order.refunded));
    auto const paid = pay_from_drawer(deps, {.orders = lineage,
                                             .clerk = staff,
                                             .identity = identity,
                                             .may_be_repeat = decided.replayed});
    if (paid || paid.error().code != refusal_code::shift_required) {  // otherwise it stays due
      paid_out = TRY(paid);
    }
  }
  return v1::told_order(v1::how_told(status, decided, deps.sales),
                        TRY(result_json(deps, decided.order, lineage, paid_out)));
}

}  // namespace

handler_result quote_refund(dependencies const& deps, http::request const& request) {
  auto const target = TRY(others_order_in(deps, request));
  return quote_response(deps, TRY(for_owner(v1::read_refund(deps.accounts, request), target)));
}

handler_result quote_change(dependencies const& deps, http::request const& request) {
  auto const target = TRY(others_order_in(deps, request));
  return quote_response(
      deps, TRY(for_owner(v1::read_change(deps.schedule, deps.accounts, request), target)));
}

handler_result refund_order(dependencies const& deps, http::request const& request) {
  auto const target = TRY(others_order_in(deps, request));
  auto const pays_out = TRY(pays_out_now(deps, request, target.staff));
  auto wanted = TRY(for_owner(v1::read_refund(deps.accounts, request), target));
  auto const decided =
      TRY(submit_for_owner(deps, request, target.staff, std::move(wanted.asked), wanted.meaning));
  return finish_after_sale(deps, request, target.staff, decided, pays_out, 200);
}

handler_result change_order(dependencies const& deps, http::request const& request) {
  auto const target = TRY(others_order_in(deps, request));
  auto const pays_out = TRY(pays_out_now(deps, request, target.staff));
  auto wanted = TRY(for_owner(v1::read_change(deps.schedule, deps.accounts, request), target));
  auto& command = wanted.asked;
  auto const admitted = deps.admission.check(target.staff, request, {command.leg.departure});
  if (admitted) {
    command.admitted = *admitted;
  } else {
    command.quoted = kRepeatOnly;
  }
  command.new_order = deps.random.next_order_id(deps.time.now());
  auto const decided = TRY(unless_turned_away(
      submit_for_owner(deps, request, target.staff, std::move(command), wanted.meaning), admitted));
  return finish_after_sale(deps, request, target.staff, decided, pays_out, 201);
}

handler_result pay_out_cash(dependencies const& deps, http::request const& request) {
  auto const target = TRY(others_order_in(deps, request));
  TRY(check_empty_body(request));
  auto const identity = TRY(payout_identity(request, target.staff, 0));
  auto const lineage = TRY(order_lineage(deps, target.order));
  auto const paid_out =
      TRY(pay_from_drawer(deps, {.orders = lineage, .clerk = target.staff, .identity = identity}));
  return private_json(200, TRY(result_json(deps, target.order, lineage, paid_out)));
}

handler_result get_order_cash(dependencies const& deps, http::request const& request) {
  auto const target = TRY(any_order_in(deps, request));
  auto const& order = target.order;
  auto const lineage = TRY(order_lineage(deps, order));
  auto const due = TRY(cash_due(deps, lineage));
  auto const is_current = deps.services.reporting.catch_up();
  auto const movements = deps.services.reporting.read(
      [&](sql::connection& db) { return cash_movements_of(db, order.order); });
  auto taken = minor_units{};
  auto net = minor_units{};
  for (auto const& each : movements) {
    taken += std::max(each.amount, minor_units{});
    net += each.amount;
  }
  return private_json(
      200, fmt::format(R"({{"taken":{},"paid_out":{},"due":{},"movements":{},"up_to_date":{}}})",
                       money_json(taken, order.money), money_json(taken - net, order.money),
                       money_json(due, order.money), movements_json(deps, movements), is_current));
}

}  // namespace chepiao::api::counter
