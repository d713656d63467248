#include <cstddef>
#include <string>
#include <utility>

#include <fmt/format.h>
#include <boost/json/serialize.hpp>

#include "back_office/dashboard/waitlist_demand.h"
#include "back_office/departure_board/board.h"
#include "back_office/reporting/reporting_store.h"
#include "catalog/timetable/timetable.h"
#include "planning/catalog_versions/unsellable.h"
#include "sales/live_catalog/catalog_snapshot.h"
#include "server/console/dashboard/dashboard_parts.h"
#include "server/console/departures/board_text.h"

namespace chepiao::api::admin {
namespace {

constexpr auto kNextDeparturesShown = std::size_t{8};
constexpr auto kWaitlistedShown = std::size_t{5};
// People may still wait at a later stop of a train that started some days ago.
constexpr auto kLongestRunDays = 3;

}  // namespace

void append_departures_part(std::string& out, dashboard_dependencies const& deps, instant now) {
  auto const next = deps.reporting.read([&](sql::connection& db) {
    return next_departures(db, deps.catalog.schedule(), now, kNextDeparturesShown);
  });
  out += '[';
  for (auto const& each : next) {
    out += out.back() == '[' ? "" : ",";
    append_board_entry(out, each, now);
  }
  out += ']';
}

void append_waitlist_part(std::string& out, dashboard_dependencies const& deps, instant now) {
  auto const& schedule = deps.catalog.schedule();
  deps.reporting.read([&](sql::connection& db) {
    auto const total = total_waiting(db);
    out += fmt::format(R"({{"orders":{},"passengers":{},"departures":[)", total.orders,
                       total.passengers);
    auto const from = schedule.today(now) + -kLongestRunDays;
    for (auto const id : most_waitlisted(db, from, kWaitlistedShown)) {
      if (auto departure = find_board_departure(db, schedule, id)) {
        out += out.back() == '[' ? "" : ",";
        append_board_entry(out, {*std::move(departure), stop_index{}}, now);
      }
    }
    out += "]}";
  });
}

void append_unsellable_part(std::string& out, dashboard_dependencies const& deps, instant now) {
  auto& cache = *deps.unsellable;
  auto const today = deps.catalog.schedule().today(now);
  auto const lock = std::scoped_lock{cache.mutex};
  if (cache.text.empty() || cache.day != today) {
    cache.text = boost::json::serialize(unsellable_json(unsellable_in(deps.catalog.content, now)));
    cache.day = today;
  }
  out += cache.text;
}

}  // namespace chepiao::api::admin
