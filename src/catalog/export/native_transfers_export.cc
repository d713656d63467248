#include "catalog/export/native_transfers_export.h"

#include <string>
#include <vector>

#include <fmt/format.h>

#include "catalog/export/csv_table.h"
#include "catalog/feed/cell_text.h"
#include "catalog/import/native_days.h"
#include "catalog/timetable/position.h"
#include "catalog/timetable/transfer_table.h"

namespace chepiao {
namespace {

std::string label_cell(std::uint32_t number) {
  return number == 0 ? "" : std::to_string(number);
}

std::string seconds_cell(transfer_rule const& rule) {
  return rule.minimum_s == transfer_rule::kForbidden     ? "forbidden"
         : rule.minimum_s == transfer_rule::kDefaultTime ? ""
                                                         : std::to_string(rule.minimum_s);
}

}  // namespace

void export_native_transfers(timetable const& schedule, export_files& files) {
  if (!schedule.transfers) {
    return;
  }
  auto const& table = *schedule.transfers;
  auto days = std::vector<std::string>{};
  for (auto const& each : table.calendars) {
    days.push_back(days_text(each));
  }

  auto trips =
      csv_table{"transfer_trips.csv", {"id", "key", "days", "trip", "route"}, {"platforms"}};
  auto id = std::uint32_t{0};
  for (auto const& trip : table.trips) {
    trips.add({label_cell(++id), guarded_cell(schedule.services[position(trip.service)].key),
               guarded_cell(days[trip.days]), label_cell(trip.trip), label_cell(trip.route),
               fmt::format("{}", fmt::join(trip.platforms, "|"))});
  }
  trips.write_if_filled(files);

  auto rules =
      csv_table{"transfer_rules.csv",
                {"from", "to", "seconds"},
                {"from_platform", "from_route", "from_trip", "to_platform", "to_route", "to_trip"}};
  for (auto const& rule : table.rules) {
    auto const& from = schedule.stations[position(rule.from.station)];
    auto const& to = schedule.stations[position(rule.to.station)];
    if (!from.is_deleted && !to.is_deleted) {
      rules.add({guarded_cell(from.code), guarded_cell(to.code), seconds_cell(rule),
                 label_cell(rule.from.platform), label_cell(rule.from.route),
                 label_cell(rule.from.trip), label_cell(rule.to.platform),
                 label_cell(rule.to.route), label_cell(rule.to.trip)});
    }
  }
  rules.write_if_filled(files);

  auto links = csv_table{
      "through_trains.csv", {"from_id", "to_id", "from_stop", "to_stop"}, {"next_day", "unless"}};
  for (auto const& link : table.links) {
    auto unless = std::vector<std::string>{};
    for (auto const index : link.unless) {
      unless.push_back(days[index]);
    }
    links.add({label_cell(link.from + 1), label_cell(link.to + 1),
               std::to_string(position(link.from_stop) + 1),
               std::to_string(position(link.to_stop) + 1), link.next_day ? "1" : "",
               guarded_cell(list_cell(unless))});
  }
  links.write_if_filled(files);
}

}  // namespace chepiao
