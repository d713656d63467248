#include "cli/commands/import_conflicts.h"

#include <filesystem>
#include <optional>
#include <utility>

#include "platform/journal/sqlite_log.h"
#include "sales/booking/rules.h"
#include "sales/engine/engine.h"
#include "sales/pipeline/recovery.h"

namespace chepiao::app {
namespace {

std::optional<import_conflict> conflict_of(engine::open_departure const& open,
                                           timetable const& next) {
  auto conflict =
      import_conflict{.departure = open.departure,
                      .service = std::to_string(std::to_underlying(open.departure.service)),
                      .tickets = open.live_tickets,
                      .reason = import_conflict::why::withdrawn};
  auto const* s = next.find(open.departure.service);
  if (s == nullptr) {
    return conflict;
  }
  conflict.service = s->numbers.front();
  if (!next.runs(open.departure)) {
    conflict.reason = import_conflict::why::no_longer_runs;
    return conflict;
  }
  auto const coaches =
      open.formation.empty() ? std::optional{s->formation} : next.formation_called(open.formation);
  if (!coaches || next.layout_hash(*s, *coaches) != open.layout) {
    conflict.reason = import_conflict::why::layout_changed;
    return conflict;
  }
  return std::nullopt;
}

std::vector<engine::open_departure> current_departures(data_folder const& folder,
                                                       io& files,
                                                       timetable const& schedule,
                                                       service_day today) {
  if (!std::filesystem::exists(folder.journal())) {
    return {};
  }
  auto log = journal::sqlite_log{folder.path()};
  auto const no_prices = tariff{};
  auto const rules = selling_rules{.schedule = schedule, .prices = no_prices, .limits = {}};
  auto const book = recover(rules, log, snapshot_folder{files, folder.snapshots().string()});
  auto open = book.state->open_departures();
  // The longest trains run for five days.
  std::erase_if(open, [&](auto const& each) { return each.departure.day < today + -5; });
  return open;
}

}  // namespace

std::string_view to_text(import_conflict::why reason) {
  switch (reason) {
    case import_conflict::why::withdrawn:
      return "the service is gone";
    case import_conflict::why::no_longer_runs:
      return "the service does not run on that day";
    case import_conflict::why::layout_changed:
      return "its stops or seats changed";
  }
  std::unreachable();
}

std::vector<import_conflict> conflicts_with_sold_seats(data_folder const& folder,
                                                       io& files,
                                                       timetable const& next,
                                                       service_day today) {
  auto conflicts = std::vector<import_conflict>{};
  for (auto const& open : current_departures(folder, files, next, today)) {
    if (open.live_tickets == 0 && open.waiting == 0) {
      continue;
    }
    if (auto conflict = conflict_of(open, next)) {
      conflicts.push_back(*std::move(conflict));
    }
  }
  return conflicts;
}

sold_departures sold_on(catalogue const& in_force,
                        data_folder const& folder,
                        io& files,
                        service_day today) {
  auto sold = sold_departures{.departures = {}, .at_assumed_fares = in_force.prices->assumed};
  for (auto const& open : current_departures(folder, files, *in_force.schedule, today)) {
    sold.departures.push_back(open.departure);
  }
  return sold;
}

}  // namespace chepiao::app
