#include "server/console/driver/assignments.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "back_office/departure_board/departure_rows.h"
#include "back_office/drivers/driver_assignments.h"
#include "back_office/drivers/refusals.h"
#include "back_office/drivers/refused_check_ins.h"
#include "catalog/timetable/position.h"
#include "contract/driver.h"
#include "identity/accounts/access_control.h"
#include "identity/accounts/identity.h"
#include "platform/base/order_reference.h"
#include "platform/text/json_fields.h"
#include "sales/read_model/order_store.h"
#include "server/common/stretch.h"
#include "server/console/endpoints.h"
#include "server/endpoint/endpoint_table.h"

// The dispatcher's assignment of drivers.

namespace chepiao::api::console {
namespace {

bool may_drive(request_context const& c, account_id account) {
  return c.accounts.access().may(account, permission_of("getDriverDeparture"));
}

// Sorted, and without erased accounts.
std::vector<contract::text> driver_usernames(request_context const& c,
                                             std::vector<account_id> const& accounts) {
  auto names = std::set<std::string>{};
  for (auto const account : accounts) {
    if (auto name = c.accounts.username_of(account)) names.insert(*std::move(name));
  }
  return {names.begin(), names.end()};
}

std::vector<contract::RefusedCheckIn> refused_check_ins_json(request_context const& c,
                                                             departure_id id) {
  return contract::list_of(refused_check_ins_of(c.records, id), [&](refused_check_in const& each) {
    auto const order = c.orders.find(each.ticket.order);
    return contract::RefusedCheckIn{
        .ticket_id = to_text(each.ticket),
        .order_id = to_text(each.ticket.order),
        .reference = to_text(reference_of(order ? order->booking : each.ticket.order)),
        .seen_at = c.local(each.seen_at)};
  });
}

// Also one that ran under an earlier timetable.
result<known_departure> listed_departure(request_context const& c) {
  auto const id = parse_departure_id(c.path());
  auto const is_recorded = [&](sql::connection& db) {
    return find_departure_record(db, *id).has_value();
  };
  if (id && position(id->service) < c.schedule.services.size() && !c.schedule.runs(*id) &&
      c.reporting.read(is_recorded)) {
    return known_departure{*id, &c.schedule.services[position(id->service)]};
  }
  return departure_of(c.schedule, c.path(), "id");
}

result<contract::DepartureDrivers> get_departure_drivers(request_context const& c) {
  auto const departure = TRY(listed_departure(c));
  auto const assigned = drivers_of(c.records, c.schedule, *departure.run, departure.id.day);
  auto candidates = contract::list_of(c.accounts.access().book()->grants(), &grant::holder);
  std::erase_if(candidates, [&](account_id each) { return !may_drive(c, each); });
  return contract::DepartureDrivers{.every_day = driver_usernames(c, assigned.every_day),
                                    .this_day = driver_usernames(c, assigned.this_day),
                                    .candidates = driver_usernames(c, candidates),
                                    .refused_check_ins = refused_check_ins_json(c, departure.id)};
}

result<contract::DepartureDrivers> put_departure_drivers(
    request_context const& c, result<contract::DriverAssignment> const& input) {
  auto const departure = TRY(departure_of(c.schedule, c.path(), "id"));
  auto const body = TRY(input);
  auto const assigned = drivers_of(c.records, c.schedule, *departure.run, departure.id.day);
  auto change = driver_change{};
  if (body.every_day) {
    change.every_day = TRY(drivers_named(c, *body.every_day, assigned.every_day, "every_day"));
  }
  if (body.this_day) {
    change.this_day = TRY(drivers_named(c, *body.this_day, assigned.this_day, "this_day"));
  }
  assign_drivers(c.records, c.schedule, *departure.run, departure.id.day, change, c.time.now());
  return get_departure_drivers(c);
}

}  // namespace

result<std::vector<account_id>> drivers_named(request_context const& c,
                                              std::vector<contract::text> const& usernames,
                                              std::vector<account_id> const& assigned,
                                              char const* field) {
  auto out = std::vector<account_id>{};
  for (auto const& each : usernames) {
    auto const account = c.accounts.account_named(each);
    if (!account || (!may_drive(c, *account) && std::ranges::count(assigned, *account) == 0)) {
      return refuse(refusal_code::not_a_driver, path_in(field, out.size()));
    }
    out.push_back(*account);
  }
  return out;
}

void add_driver_assignment_endpoints(endpoint_table& table) {
  table.add<op::getDepartureDrivers>(get_departure_drivers);
  table.add<op::assignDrivers>(put_departure_drivers);
}

}  // namespace chepiao::api::console
