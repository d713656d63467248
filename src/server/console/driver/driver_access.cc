#include "server/console/driver/driver_access.h"

#include <algorithm>
#include <utility>

#include "back_office/departure_board/departure_rows.h"
#include "back_office/drivers/driver_assignments.h"
#include "back_office/drivers/refusals.h"
#include "catalog/timetable/lasting_keys.h"
#include "catalog/timetable/position.h"
#include "platform/base/await_result.h"
#include "sales/command/check_in_window.h"
#include "server/common/caller.h"
#include "server/endpoint/typed_call.h"
#include "server/v1/traveller_body.h"

namespace chepiao::api::console {
namespace {

bool has_run_under_earlier_timetable(request_context const& c, std::string_view text) {
  auto const id = parse_departure_id(text);
  return id && !c.schedule.runs(*id) && c.reporting.read([&](sql::connection& db) {
    auto const record = find_departure_record(db, *id);
    return record &&
           (record->is_closed || (!record->route.run.stops.empty() &&
                                  phase_of(*record, c.time.now()) == departure_phase::finished));
  });
}

// The train that has the lasting key of one that no longer runs, as its drivers do.
std::optional<departure_id> replacement_of(timetable const& schedule, departure_id former) {
  if (schedule.runs(former) || position(former.service) >= schedule.services.size()) return {};
  auto const key = lasting_key_of(schedule.services[position(former.service)], former.day);
  auto const found = std::ranges::find_if(schedule.services, [&](service const& each) {
    return lasting_key_of(each, former.day) == key && schedule.runs({each.id, former.day});
  });
  if (found == schedule.services.end()) return {};
  return departure_id{found->id, former.day};
}

}  // namespace

bool is_in_check_in_window(timetable const& schedule,
                           known_departure const& departure,
                           instant at) {
  auto const& run = *departure.run;
  auto const day = departure.id.day;
  return schedule.departs_at(run, day, stop_index{0}) - kCheckInOpens <= at &&
         at < schedule.arrives_at(run, day, static_cast<stop_index>(run.segments())) +
                  kCheckInCloses;
}

result<known_departure> assigned_departure(request_context const& c,
                                           std::string_view id,
                                           std::optional<instant> done_at) {
  if (has_run_under_earlier_timetable(c, id)) return refuse(refusal_code::departed, "id");
  auto const departure = TRY(departure_of(c.schedule, id, "id"));
  if (done_at && is_in_check_in_window(c.schedule, departure, *done_at) &&
      was_assigned_at(c.records, *departure.run, departure.id.day, c.caller, *done_at)) {
    return departure;
  }
  if (departure.id.day > c.schedule.today(c.time.now()) + kDriverDaysAhead ||
      !drivers_of(c.records, c.schedule, *departure.run, departure.id.day).includes(c.caller)) {
    return refuse(refusal_code::not_assigned);
  }
  return departure;
}

result<known_departure> followed_departure(request_context const& c,
                                           std::string_view id,
                                           std::optional<instant> done_at) {
  auto const former = parse_departure_id(id);
  auto const current = former ? replacement_of(c.schedule, *former) : std::nullopt;
  if (!current || has_run_under_earlier_timetable(c, id)) return assigned_departure(c, id, done_at);
  return assigned_departure(c, to_text(*current), done_at);
}

std::vector<passenger_category> on_board_passenger_types(catalog_snapshot const& catalog) {
  if (catalog.limits.identity_documents == sale_limits::identity_rule::required) return {};
  auto types = offered_passenger_types(catalog.prices());
  std::erase_if(types,
                [&](auto const& each) { return v1::needs_document(catalog, each.name.code); });
  return types;
}

result<void> submit_boarding_command(request_context const& c,
                                     command_body body,
                                     std::string_view step) {
  auto const name = TRY(idempotency_key(c.request));
  auto const meaning = TRY(body_meaning(c));
  auto key = request_key_of(name, c.request, meaning);
  key.action = step;
  auto request = command{.identity = sales::identify(sales::order_source::api, c.caller, key),
                         .body = std::move(body)};
  TRY(await_result<reply>([&](auto done) { c.sales.submit(std::move(request), std::move(done)); }));
  return {};
}

}  // namespace chepiao::api::console
