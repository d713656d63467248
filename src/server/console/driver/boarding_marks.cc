#include "back_office/drivers/no_shows.h"
#include "contract/driver.h"
#include "sales/command/refusals.h"
#include "server/common/caller.h"
#include "server/common/refusals.h"
#include "server/console/counter/staff_order.h"
#include "server/console/departures/boarding.h"
#include "server/console/driver/driver_access.h"
#include "server/console/endpoints.h"

// A driver's scans, check-ins by name, no-shows and undos.

namespace chepiao::api::console {
namespace {

async_result<check_in_response> scan_on_board(request_context const& c,
                                              result<contract::OnBoardScan> const& input) {
  auto const departure = TRY(assigned_departure(c, c.path()));
  auto const key = TRY(idempotency_key(c.request));
  auto const body = TRY(input);
  return check_barcode_in(c, key, {.barcode = body.barcode, .departure_id = to_text(departure.id)});
}

result<void> check_no_show(order_view const& order, ticket_id id) {
  if ((order.refunded >> id.index & 1U) != 0) return refuse(refusal_code::already_refunded);
  if (order.status != order_status::ticketed) return refuse(refusal_code::unknown_ticket);
  if ((order.checked_in >> id.index & 1U) != 0) return refuse(refusal_code::already_checked_in);
  return {};
}

// The ticket names the departure, whose id may have changed while a device was offline.
result<contract::MarkedTicket> mark_boarding(request_context const& c,
                                             result<contract::BoardingMark> const& input) {
  TRY(idempotency_key(c.request));
  auto const body = TRY(input);
  auto const id = parse_ticket_id(body.ticket_id);
  if (!id) return refuse(refusal_code::invalid_field, "ticket_id");
  auto const [order, is_past] = TRY(load_staff_order(c, id->order));
  if (id->index >= order.tickets.size()) return refuse(refusal_code::unknown_ticket, "ticket_id");
  TRY(assigned_departure(c, to_text(order.tickets[id->index].departure)));
  if (is_past) {
    return refuse((order.refunded >> id->index & 1U) != 0 ? refusal_code::already_refunded
                                                          : refusal_code::check_in_closed);
  }
  auto marked = contract::MarkedTicket{to_text(id->order)};
  if (body.action == "check_in") {
    auto const seen_at = body.seen_at ? body.seen_at->at : instant{};
    TRY(submit_boarding_command(c, check_in{id->order, id->index, c.caller, seen_at}));
    return marked;
  }
  if (body.action == "undo_check_in") {
    // They could then refund a ride that was taken.
    if (order.account == c.caller) return refuse(refusal_code::own_order);
    TRY(submit_boarding_command(c, undo_check_in{id->order, id->index, c.caller}));
  }
  auto const is_no_show = body.action == "no_show";
  if (is_no_show) TRY(check_no_show(order, *id));
  set_no_show(c.records, *id, is_no_show);
  return marked;
}

}  // namespace

void add_driver_boarding_endpoints(endpoint_table& table) {
  table.add<op::scanOnBoard>(scan_on_board);
  table.add<op::markBoarding>(mark_boarding);
}

}  // namespace chepiao::api::console
