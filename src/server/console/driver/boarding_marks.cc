#include <algorithm>
#include <cstddef>
#include <optional>

#include "back_office/drivers/no_shows.h"
#include "back_office/drivers/refusals.h"
#include "back_office/drivers/refused_check_ins.h"
#include "back_office/order_index/order_lookup.h"
#include "back_office/order_index/timeline.h"
#include "contract/driver.h"
#include "platform/base/await_result.h"
#include "sales/command/refusals.h"
#include "sales/pipeline/pipeline.h"
#include "server/common/caller.h"
#include "server/common/refusals.h"
#include "server/console/counter/staff_order.h"
#include "server/console/departures/boarding.h"
#include "server/console/driver/driver_access.h"
#include "server/console/driver/no_show_marks.h"
#include "server/console/endpoints.h"
#include "server/console/orders/order_json.h"

// A driver's scans, check-ins by name, no-shows and undos.

namespace chepiao::api::console {
namespace {

async_result<check_in_response> scan_on_board(request_context const& c,
                                              result<contract::OnBoardScan> const& input) {
  auto const departure = TRY(followed_departure(c, c.path()));
  auto const key = TRY(idempotency_key(c.request));
  auto const body = TRY(input);
  return check_barcode_in(c, key,
                          {.barcode = body.barcode,
                           .departure_id = to_text(departure.id),
                           .ticket_id = body.ticket_id});
}

result<void> check_no_show(order_view const& order, ticket_id id) {
  if (order.refunded.has(id.index)) return refuse(refusal_code::already_refunded);
  if (order.status != order_status::ticketed) return refuse(refusal_code::unknown_ticket);
  if (order.checked_in.has(id.index)) return refuse(refusal_code::already_checked_in);
  return {};
}

// The engine does not keep the time of a check-in, so the timeline is asked.
result<void> check_no_newer_check_in(request_context const& c, ticket_id id, instant undone_at) {
  constexpr auto kEntriesMax = std::size_t{500};
  constexpr auto kClockError = seconds{3};  // a device knows the server's time only roughly
  TRY(catch_up_read_models(c));
  auto latest = instant{};
  c.reporting.read([&](sql::connection& db) {
    auto const order = find_indexed_order(db, id.order);
    if (!order) return;
    for (auto const& each : timeline_of(db, order->number, kEntriesMax)) {
      if (each.kind == timeline_kind::checked_in && each.tickets.has(id.index)) {
        latest = each.at;
      }
    }
  });
  if (latest > undone_at + kClockError) return refuse(refusal_code::newer_check_in);
  return {};
}

result<void> apply_boarding_mark(request_context const& c,
                                 order_view const& order,
                                 ticket_id id,
                                 contract::BoardingMark const& mark) {
  if (mark.action == "check_in") {
    auto const seen_at = mark.seen_at ? mark.seen_at->at : instant{};
    return submit_boarding_command(c, check_in{id.order, id.index, c.caller, seen_at});
  }
  if (mark.action == "undo_check_in") {
    // They could then refund a ride that was taken.
    if (order.account == c.caller) return refuse(refusal_code::own_order);
    if (mark.seen_at) {
      // A command could only meet a check-in that is made meanwhile.
      if (!order.checked_in.has(id.index)) return {};
      TRY(check_no_newer_check_in(c, id, mark.seen_at->at));
    }
    TRY(submit_boarding_command(c, undo_check_in{id.order, id.index, c.caller}));
  }
  auto const is_no_show = mark.action == "no_show";
  if (is_no_show) TRY(check_no_show(order, id));
  set_no_show(c.records, id, is_no_show);
  if (is_no_show || !order.replaces) return {};
  return clear_inherited_no_show(c, order.tickets[id.index].departure, id);
}

// A mark that was made offline may reach the server after the operator has divided the ride.
result<ticket_id> ticket_on_same_departure(request_context const& c, ticket_id marked) {
  auto const order = TRY(load_staff_order(c, marked.order)).order;
  if (marked.index >= order.tickets.size())
    return refuse(refusal_code::unknown_ticket, "ticket_id");
  if (!order.changed.has(marked.index)) return marked;
  auto const departure = order.tickets[marked.index].departure;
  auto const id = TRY(await_result<ticket_id>(
      [&](auto done) { c.sales.find_moved_ticket(marked, departure, std::move(done)); }));
  auto const moved = TRY(load_staff_order(c, id.order)).order;
  return moved.tickets.at(id.index).departure == departure ? id : marked;
}

// The ticket names the departure, whose id may have changed while a device was offline.
result<contract::MarkedTicket> mark_boarding(request_context const& c,
                                             result<contract::BoardingMark> const& input) {
  TRY(idempotency_key(c.request));
  auto const body = TRY(input);
  auto id = parse_ticket_id(body.ticket_id);
  if (!id) return refuse(refusal_code::invalid_field, "ticket_id");
  id = TRY(ticket_on_same_departure(c, *id));
  auto const [order, is_past] = TRY(load_staff_order(c, id->order));
  auto const seen_at = body.seen_at ? std::optional{body.seen_at->at} : std::nullopt;
  auto const departure = order.tickets[id->index].departure;
  TRY(followed_departure(c, to_text(departure), seen_at));
  auto const done =
      is_past ? result<void>{refuse(order.refunded.has(id->index) ? refusal_code::already_refunded
                                                                  : refusal_code::check_in_closed)}
              : apply_boarding_mark(c, order, *id, body);
  if (!done && seen_at && body.action == "check_in" &&
      (done.error().code == refusal_code::already_refunded ||
       done.error().code == refusal_code::departure_cancelled)) {
    record_refused_check_in(c.records, departure,
                            {*id, c.caller, std::clamp(*seen_at, instant{}, c.time.now())});
  }
  TRY(done);
  return contract::MarkedTicket{to_text(id->order)};
}

}  // namespace

void add_driver_boarding_endpoints(endpoint_table& table) {
  table.add<op::scanOnBoard>(scan_on_board);
  table.add<op::markBoarding>(mark_boarding);
}

}  // namespace chepiao::api::console
