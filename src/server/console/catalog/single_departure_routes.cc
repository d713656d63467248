#include "server/console/catalog/single_departure_routes.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "catalog/bundle/single_departures.h"
#include "catalog/timetable/call_times.h"
#include "catalog/timetable/display_name.h"
#include "catalog/timetable/known_names.h"
#include "planning/catalog_versions/catalog_json.h"
#include "planning/catalog_versions/refusals.h"
#include "server/common/caller.h"
#include "server/common/json_body.h"
#include "server/console/catalog/activation_answer.h"

namespace chepiao::api::admin {
namespace {

constexpr auto kTrainNumberBytesMax = std::size_t{40};
constexpr auto kFormationNameBytesMax = std::size_t{200};
constexpr auto kDepartsAtBytesMax = std::size_t{40};
constexpr auto kExtraAheadMax = std::chrono::days{366};

struct single_departure_request {
  departure_id departure;
  instant departs{};
  account_id author{};
  std::string number{};  // this and the next: of a copy; empty: as the original
  std::string formation{};
};

result<single_departure_request> read_single_departure(http::request const& request,
                                                       identity const& accounts,
                                                       bool is_copy) {
  auto const id = parse_departure_id(request.captures.at(0));
  if (!id) {
    return refuse(refusal_code::unknown_departure, "id");
  }
  auto memory = json_memory{};
  auto const body = TRY(parse_optional_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(is_copy ? fields.only({"departs_at", "number", "formation"}) : fields.only({"departs_at"}));
  auto const departs = parse_rfc3339(TRY(fields.text("departs_at", kDepartsAtBytesMax)));
  if (!departs) {
    return refuse(refusal_code::invalid_field, "departs_at");
  }
  auto out = single_departure_request{*id, *departs, TRY(account_of(accounts, request))};
  if (fields.has("number")) {
    out.number = plain_code(display_name(TRY(fields.text("number", kTrainNumberBytesMax))));
  }
  if (fields.has("formation")) {
    out.formation = TRY(fields.text("formation", kFormationNameBytesMax));
  }
  return out;
}

// The methods run on the service's thread.
struct single_departure_api {
  catalog_service& versions;
  identity const& accounts;
  clock const& time;

  result<http::response> copy(single_departure_request const& asked) const {
    auto in_force = versions.in_force();
    auto schedule = *in_force.content.schedule;
    auto extra = copy_of_departure(schedule, asked.departure,
                                   TRY(later_by(schedule, asked, kExtraAheadMax)));
    if (!asked.number.empty()) {
      extra.number = asked.number;
      extra.number_assumed = false;
    }
    if (!asked.formation.empty()) {
      auto const coaches = schedule.formation_called(asked.formation);
      if (!coaches) {
        return refuse(refusal_code::unknown_formation, "formation");
      }
      extra.formation = *coaches;
    }
    // Passengers could not tell the two apart, and a request that is sent twice must not add two.
    if (std::ranges::any_of(schedule.services, [&](service const& run) {
          return schedule.runs({run.id, extra.day}) &&
                 std::ranges::count(run.numbers, extra.number) > 0 &&
                 have_same_times(run.calls, extra.calls);
        })) {
      return refuse(refusal_code::departure_exists, "number");
    }
    auto comment = fmt::format("{} {}", extra.number, local_text(schedule, asked.departs));
    auto const id = add_extra_departure(schedule, std::move(extra), schedule.today(time.now()));
    return activate(std::move(in_force), std::move(schedule), id, asked.author, "+ " + comment);
  }

  result<http::response> shift(single_departure_request const& asked) const {
    auto in_force = versions.in_force();
    auto schedule = *in_force.content.schedule;
    auto const later = TRY(later_by(schedule, asked, kDepartureShiftMax));
    // A version does not change what has happened.
    if (asked.departs - later <= time.now()) {
      return refuse(refusal_code::departed, "id");
    }
    if (later == seconds{0}) {
      return answer(asked.departure, in_force.info.number, {});
    }
    auto comment = fmt::format(
        "{} {} → {}", train_title(schedule.find(asked.departure.service)->numbers),
        local_text(schedule, asked.departs - later), local_text(schedule, asked.departs));
    auto const id = shift_departure(schedule, asked.departure, later, schedule.today(time.now()));
    return activate(std::move(in_force), std::move(schedule), id, asked.author, std::move(comment));
  }

 private:
  // "2027-01-05 08:15"
  static std::string local_text(timetable const& schedule, instant at) {
    return to_rfc3339(at, schedule.operator_offset(at)).substr(0, 16).replace(10, 1, " ");
  }

  static http::response answer(departure_id id,
                               catalog_version version,
                               catalog_impact const& impact) {
    return private_json(
        200, boost::json::serialize(boost::json::object{{"departure_id", to_text(id)},
                                                        {"version", std::to_underlying(version)},
                                                        {"impact", impact_json(impact)}}));
  }

  result<seconds> later_by(timetable const& schedule,
                           single_departure_request const& asked,
                           seconds most) const {
    if (!schedule.runs(asked.departure)) {
      return refuse(refusal_code::unknown_departure, "id");
    }
    auto const later = std::chrono::floor<seconds>(
        asked.departs -
        schedule.departs_at(*schedule.find(asked.departure.service), asked.departure.day, {}));
    if (asked.departs <= time.now() || std::chrono::abs(later) > most) {
      return refuse(refusal_code::invalid_field, "departs_at");
    }
    return later;
  }

  result<http::response> activate(stored_version in_force,
                                  timetable schedule,
                                  departure_id id,
                                  account_id author,
                                  std::string comment) const {
    schedule.build_index();
    in_force.content.schedule = std::make_shared<timetable const>(std::move(schedule));
    auto const outcome = versions.activate({.content = std::move(in_force.content),
                                            .parent = in_force.info.number,
                                            .origin = {.source = version_source::departure,
                                                       .author = author,
                                                       .comment = std::move(comment)}});
    if (!outcome || !outcome->version) {
      return activation_answer(outcome, false, accounts);
    }
    return answer(id, outcome->version->number, outcome->impact);
  }
};

}  // namespace

route_table single_departure_routes(catalog_service& versions,
                                    identity const& accounts,
                                    clock const& time) {
  auto const api = single_departure_api{versions, accounts, time};
  auto const row = [&](char const* path, std::string_view permission, bool is_copy) {
    return route_row{"POST",
                     path,
                     {.access = needs(permission),
                      .priority = urgency::money,
                      .audit = {audit_mode::with_response}},
                     [api, is_copy](http::request const& request, reply_to reply) {
                       respond_from(
                           api.versions, std::move(reply),
                           [api, is_copy,
                            asked = read_single_departure(request, api.accounts,
                                                          is_copy)]() -> result<http::response> {
                             if (!asked) {
                               return std::unexpected{asked.error()};
                             }
                             return is_copy ? api.copy(*asked) : api.shift(*asked);
                           });
                     },
                     kBodyBytesMax};
  };
  return {row("/api/v1/admin/departures/{id}/copy", "copyRun", true),
          row("/api/v1/admin/departures/{id}/shift", "shiftRun", false)};
}

}  // namespace chepiao::api::admin
