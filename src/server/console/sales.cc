#include <algorithm>
#include <chrono>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "contract/sales.h"
#include "retail/waiting_room/sale_gate.h"
#include "server/console/endpoints.h"
#include "server/endpoint/endpoint_table.h"
#include "server/v1/waiting_room.h"

namespace chepiao::api::console {
namespace {

// The services that have one of the numbers, or take passengers at one of the stations. Empty: all.
result<std::vector<service_id>> sale_services(timetable const& schedule,
                                              contract::NewSale const& body) {
  auto out = std::vector<service_id>{};
  if (!body.services && !body.stations) return out;
  auto const lists = [](auto const& names, std::string const& name) {
    return names && std::find(names->begin(), names->end(), name) != names->end();
  };
  auto const is_named = [&](std::string const& number) { return lists(body.services, number); };
  auto const boards = [&](auto const& stop) {
    return stop.boards && lists(body.stations, schedule.find(stop.at)->code);
  };
  for (auto const& train : schedule.services) {
    if (std::ranges::any_of(train.numbers, is_named) || std::ranges::any_of(train.calls, boards)) {
      out.push_back(train.id);
    }
  }
  if (out.empty()) {
    return refuse(refusal_code::invalid_field, body.services ? "services" : "stations");
  }
  std::ranges::sort(out);
  return out;
}

result<sale_plan> sale_plan_of(timetable const& schedule, contract::NewSale const& body) {
  auto services = TRY(sale_services(schedule, body));
  auto plan = sale_plan{.name = body.name,
                        .first_day = body.first_date,
                        .last_day = body.last_date,
                        .services = std::move(services),
                        .doors_at = body.doors_at.at,
                        .opens_at = body.opens_at.at,
                        .ends_at = body.ends_at.at};
  if (body.at_once) plan.at_once = body.at_once->as<std::uint32_t>();
  if (body.per_minute) plan.per_minute = body.per_minute->as<std::uint32_t>();
  if (body.entries_max) plan.entries_max = body.entries_max->as<std::uint32_t>();
  if (body.admission_seconds) plan.admission_time = seconds{body.admission_seconds->as<int>()};
  plan.account_age_min = std::chrono::hours{body.account_age_hours.value_or(0).as<int>()};
  return plan;
}

result<contract::Sale> find_sale_event(request_context const& c, sale_id id) {
  return v1::sale_json(c, TRY(c.waiting_rooms.find(id)));
}

std::string sale_event_snapshot(request_context const& c) {
  auto const id = v1::sale_id_in_path(c);
  if (!id) return "";
  auto const found = find_sale_event(c, *id);
  return found ? contract::to_json(*found) : "";
}

// The sale is recorded already, so it is ended if the engine refuses it.
async_result<void> restrict_to_admitted(request_context const& c, sale_id id) {
  return async_result<void>::from([&](auto const& done) {
    shut_gate(c.sales, c.waiting_rooms.find(id).value(), [&c, id, done](result<void> const& shut) {
      if (shut) return done(shut);
      c.waiting_rooms.end(id, [shut, done](result<void> const&) { done(shut); });
    });
  });
}

async_result<void> open_sale_to_all(request_context const& c, sale_id id) {
  return async_result<void>::from([&](auto const& done) {
    open_gate(c.sales, id, [done](result<void> const& opened) {
      // The engine forgets a sale that is over.
      done(opened || opened.error().code == refusal_code::unknown_sale ? result<void>{} : opened);
    });
  });
}

async_result<contract::Sale> announce_sale_event(request_context const& c,
                                                 contract::NewSale const& body) {
  auto plan = TRY(sale_plan_of(c.schedule, body));
  return async_result<sale_id>::from(
             [&](auto done) { c.waiting_rooms.announce(std::move(plan), std::move(done)); })
      .then([&c](sale_id id) {
        return restrict_to_admitted(c, id).then([&c, id] { return find_sale_event(c, id); });
      });
}

async_result<contract::Sale> change_sale_pace(request_context const& c,
                                              result<contract::SalePace> const& input) {
  auto const id = TRY(v1::sale_id_in_path(c));
  auto const pace = TRY(input).per_minute.as<std::uint32_t>();
  return async_result<void>::from(
             [&](auto done) { c.waiting_rooms.change_pace(id, pace, std::move(done)); })
      .then([&c, id] { return find_sale_event(c, id); });
}

async_result<contract::Sale> end_sale_event(request_context const& c) {
  auto const id = TRY(v1::sale_id_in_path(c));
  return async_result<void>::from([&](auto done) { c.waiting_rooms.end(id, std::move(done)); })
      .then([&c, id] { return open_sale_to_all(c, id); })
      .then([&c, id] { return find_sale_event(c, id); });
}

}  // namespace

void add_sale_endpoints(endpoint_table& table) {
  table.add<op::announceSale>(announce_sale_event);
  table.add<op::changeSalePace>(change_sale_pace, {sale_event_snapshot});
  table.add<op::endSale>(end_sale_event, {sale_event_snapshot});
}

}  // namespace chepiao::api::console
