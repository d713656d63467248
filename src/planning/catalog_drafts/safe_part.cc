#include "planning/catalog_drafts/safe_part.h"

#include <algorithm>
#include <memory>
#include <utility>
#include <vector>

#include "catalog/bundle/disputed_departures.h"
#include "catalog/bundle_import/kept_fares.h"

namespace chepiao {
namespace {

std::shared_ptr<tariff const> held_prices(catalog_bundle const& in_force, timetable const& next) {
  auto out = *in_force.prices;
  follow_routes(out, *in_force.schedule, next);
  for (auto& period : out.earlier) {
    auto tables = *period.tables;
    follow_routes(tables, *in_force.schedule, next);
    period.tables = std::make_shared<tariff const>(std::move(tables));
  }
  return std::make_shared<tariff const>(std::move(out));
}

}  // namespace

std::optional<safe_part> safe_part_of(catalog_bundle next,
                                      catalog_bundle const& in_force,
                                      activation_outcome const& refused) {
  auto const has = [&](risk_kind kind) {
    return std::ranges::count(refused.risks, kind, &import_risk::kind) > 0;
  };
  auto const& before = *in_force.schedule;
  if (!refused.problems.empty() || has(risk_kind::days) || next.schedule->money != before.money) {
    return std::nullopt;
  }
  auto schedule = *next.schedule;
  for (auto i = std::size_t{0}; i < before.stations.size(); ++i) {
    if (has_moved_far(before.stations[i], schedule.stations[i])) {
      schedule.stations[i].location = before.stations[i].location;
    }
  }
  for (auto& run : schedule.services) {
    auto const* const old = before.find(run.id);
    if (has(risk_kind::capacity) && !run.calls.empty() && schedule.formation_of(run).assumed &&
        (old == nullptr || old->is_disputed)) {
      run.is_disputed = true;
    }
  }
  auto disputed = std::vector<disputed_departure>{};
  for (auto const& each : refused.impact.listed) {
    if (each.is_conflict() || each.ticket_shift > kTicketShiftMax) {
      disputed.push_back({each.departure, each.successor});
    }
  }
  keep_disputed(schedule, before, disputed);
  schedule.build_index();
  next.schedule = std::make_shared<timetable const>(std::move(schedule));
  if (has(risk_kind::fares)) {
    next.prices = held_prices(in_force, *next.schedule);
  }
  return safe_part{std::move(next), disputed.size(), has(risk_kind::fares)};
}

}  // namespace chepiao
