#include "server/console/catalog/single_departures.h"

#include <algorithm>
#include <chrono>
#include <memory>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "catalog/bundle/single_departures.h"
#include "catalog/timetable/call_times.h"
#include "catalog/timetable/display_name.h"
#include "catalog/timetable/known_names.h"
#include "contract/departures.h"
#include "planning/catalog_versions/catalog_json.h"
#include "planning/catalog_versions/refusals.h"
#include "server/console/catalog/catalog_requests.h"
#include "server/console/endpoints.h"
#include "server/endpoint/endpoint_table.h"

// Adding an extra departure, or shifting one. Each makes a catalog version.

namespace chepiao::api::console {
namespace {

constexpr auto kExtraAheadMax = std::chrono::days{366};

// "2027-01-05 08:15"
std::string departure_time_text(timetable const& schedule, instant at) {
  return to_rfc3339(at, schedule.operator_offset(at)).substr(0, 16).replace(10, 1, " ");
}

// How much later than the departure `departs` is.
result<seconds> departure_shift(
    timetable const& schedule, departure_id id, instant departs, instant now, seconds most) {
  if (!schedule.runs(id)) return refuse(refusal_code::unknown_departure, "id");
  auto const later = std::chrono::floor<seconds>(
      departs - schedule.departs_at(*schedule.find(id.service), id.day, {}));
  if (departs <= now || std::chrono::abs(later) > most) {
    return refuse(refusal_code::invalid_field, "departs_at");
  }
  return later;
}

contract::SingleDeparture single_departure_json(departure_id id,
                                                catalog_version version,
                                                catalog_impact const& impact) {
  return {to_text(id), std::to_underlying(version), impact_json(impact)};
}

api_result<contract::SingleDeparture> activate_single_departure(request_context const& c,
                                                                stored_version in_force,
                                                                timetable schedule,
                                                                departure_id id,
                                                                std::string comment) {
  schedule.build_index();
  in_force.content.schedule = std::make_shared<timetable const>(std::move(schedule));
  auto const outcome = TRY(c.catalogs.activate({.content = std::move(in_force.content),
                                                .parent = in_force.info.number,
                                                .origin = {.source = version_source::departure,
                                                           .author = c.caller,
                                                           .comment = std::move(comment)}}));
  if (!outcome.version) return std::unexpected{catalog_activation_json(c, outcome).error()};
  return single_departure_json(id, outcome.version->number, outcome.impact);
}

api_result<contract::SingleDeparture> copy_single_departure(
    request_context const& c, result<contract::CopyRunBody> const& input) {
  auto const original = parse_departure_id(c.path());
  if (!original) return refuse(refusal_code::unknown_departure, "id");
  auto const body = TRY(input);
  auto const departs = body.departs_at.at;
  auto const now = c.time.now();
  auto in_force = c.catalogs.in_force();
  auto const& schedule = *in_force.content.schedule;
  auto const later = TRY(departure_shift(schedule, *original, departs, now, kExtraAheadMax));
  auto extra = copy_of_departure(schedule, *original, later);
  TRY(name_extra_departure(schedule, extra, body.number.value_or(""), body.formation));
  // Passengers could not tell the two apart, and a request that is sent twice must not add two.
  if (find_twin(schedule, extra)) return refuse(refusal_code::departure_exists, "number");
  return activate_extra_departure(c, std::move(in_force), std::move(extra));
}

api_result<contract::SingleDeparture> shift_single_departure(
    request_context const& c, result<contract::ShiftRunBody> const& input) {
  auto const original = parse_departure_id(c.path());
  if (!original) return refuse(refusal_code::unknown_departure, "id");
  auto const departs = TRY(input).departs_at.at;
  auto const now = c.time.now();
  auto in_force = c.catalogs.in_force();
  auto schedule = *in_force.content.schedule;
  auto const later = TRY(departure_shift(schedule, *original, departs, now, kDepartureShiftMax));
  // A version does not change what has happened.
  if (departs - later <= now) return refuse(refusal_code::departed, "id");
  if (later == seconds{0}) return single_departure_json(*original, in_force.info.number, {});
  auto const comment = fmt::format(
      "{} {} → {}", train_title(schedule.find(original->service)->numbers),
      departure_time_text(schedule, departs - later), departure_time_text(schedule, departs));
  auto const id = shift_departure(schedule, *original, later, schedule.today(now));
  return activate_single_departure(c, std::move(in_force), std::move(schedule), id, comment);
}

}  // namespace

result<void> name_extra_departure(timetable const& schedule,
                                  extra_departure& extra,
                                  std::string_view typed_number,
                                  std::optional<std::string> const& formation) {
  if (auto const number = plain_code(display_name(typed_number)); !number.empty()) {
    // The console suggests the original's number with a letter, which is still a trip id.
    extra.number_assumed =
        extra.number_assumed && number.starts_with(plain_code(display_name(extra.number)));
    extra.number = number;
  }
  if (formation) {
    auto const coaches = schedule.formation_called(*formation);
    if (!coaches) return refuse(refusal_code::unknown_formation, "formation");
    extra.formation = *coaches;
  }
  return {};
}

std::optional<departure_id> find_twin(timetable const& schedule, extra_departure const& extra) {
  auto const twin = std::ranges::find_if(schedule.services, [&](service const& run) {
    return schedule.runs({run.id, extra.day}) &&
           std::ranges::count(run.numbers, extra.number) > 0 &&
           have_same_times(run.calls, extra.calls);
  });
  if (twin == schedule.services.end()) return std::nullopt;
  return departure_id{twin->id, extra.day};
}

api_result<contract::SingleDeparture> activate_extra_departure(request_context const& c,
                                                               stored_version in_force,
                                                               extra_departure extra) {
  auto schedule = *in_force.content.schedule;
  auto const number = extra.number;
  auto const id = add_extra_departure(schedule, std::move(extra), schedule.today(c.time.now()));
  auto const departs = schedule.departs_at(schedule.services.back(), id.day, {});
  auto const comment = fmt::format("+ {} {}", number, departure_time_text(schedule, departs));
  return activate_single_departure(c, std::move(in_force), std::move(schedule), id, comment);
}

void add_single_departure_endpoints(endpoint_table& table) {
  table.add<op::copyRun>(copy_single_departure);
  table.add<op::shiftRun>(shift_single_departure);
}

}  // namespace chepiao::api::console
