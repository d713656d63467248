#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "catalog/export/csv_table.h"
#include "catalog/export/gtfs_export_parts.h"
#include "catalog/routing/change_table.h"
#include "catalog/timetable/position.h"
#include "catalog/timetable/transfer_table.h"
#include "platform/text/encoding.h"

namespace chepiao {
namespace {

// The feed has no platforms. A rule for the only platform in use is one for its station. Of rules
// for some platforms the longest time is published, unless the station has a rule of its own.
std::vector<transfer_rule> rules_for_stations(timetable const& schedule,
                                              transfer_table const& table) {
  auto in_use = std::map<station_id, std::set<std::uint32_t>>{};
  for (auto const& trip : table.trips) {
    auto const& calls = schedule.services[position(trip.service)].calls;
    for (auto i = std::size_t{0}; i < calls.size(); ++i) {
      in_use[calls[i].at].insert(trip.platforms.empty() ? 0 : trip.platforms[i]);
    }
  }
  auto const is_whole = [&](transfer_end const& end) {
    return end.platform == 0 || in_use[end.station] == std::set{end.platform};
  };
  // By how well a rule stands for its stations, and then by its time.
  auto best = std::map<std::pair<transfer_end, transfer_end>, std::pair<int, std::int32_t>>{};
  for (auto rule : table.rules) {
    auto const platforms = (rule.from.platform != 0 ? 1 : 0) + (rule.to.platform != 0 ? 1 : 0);
    auto const rank = is_whole(rule.from) && is_whole(rule.to) ? platforms : -1;
    if (rank >= 0 || rule.minimum_s != transfer_rule::kForbidden) {
      rule.from.platform = rule.to.platform = 0;
      auto const candidate = std::pair{rank, rule.minimum_s};
      auto& known = best.try_emplace({rule.from, rule.to}, candidate).first->second;
      known = std::max(known, candidate);
    }
  }
  auto out = std::vector<transfer_rule>{};
  for (auto const& [ends, choice] : best) {
    out.push_back({ends.first, ends.second, choice.second});
  }
  return out;
}

class gtfs_transfer_writer {
 public:
  gtfs_transfer_writer(timetable const& schedule, exported_trips const& exported)
      : schedule_{schedule} {
    for (auto const& trip : exported.trips) {
      auto const is_first = trips_.emplace(trip.run->id, &trip).second;
      if (!is_first || trip.shift_s != 0) {
        trips_[trip.run->id] = nullptr;
      }
      for (auto const& c : trip.run->calls) {
        served_.insert(c.at);
      }
    }
  }

  // Of two rows for a pair the last counts, and it replaces all of the feed's rules for the pair.
  void add_operator_times(std::string const& text) {
    auto source = text_source{text};
    auto report = import_report{};
    auto const rows =
        read_change_table(schedule_, {source, "transfer_times.csv", report, std::string{kUtf8}});
    for (auto row = rows.rbegin(); row != rows.rend(); ++row) {
      if (replaced_.emplace(row->from, row->to).second) {
        add({{row->from},
             {row->to},
             row->least ? static_cast<std::int32_t>(row->least->count())
                        : transfer_rule::kForbidden});
      }
    }
  }

  void add_feed_rules(transfer_table const& table) {
    index_trips(table);
    for (auto const& rule : rules_for_stations(schedule_, table)) {
      if (!replaced_.contains({rule.from.station, rule.to.station})) {
        add(rule);
      }
    }
    auto linked = std::set<std::pair<std::uint32_t, std::uint32_t>>{};
    for (auto const& link : table.links) {
      auto const* const from = whole_trips_[link.from];
      auto const* const to = whole_trips_[link.to];
      if (from != nullptr && to != nullptr && link.unless.empty() &&
          linked.emplace(link.from, link.to).second) {
        rows_.add({code_of(from->run->calls[position(link.from_stop)].at),
                   code_of(to->run->calls[position(link.to_stop)].at), "4", "", "", "", from->id,
                   to->id});
      }
    }
  }

  void write_to(export_files& files) const { rows_.write_if_filled(files); }

 private:
  // A trip of the table is published only if its service has no other, since GTFS would apply its
  // rules on the days of the others too.
  void index_trips(transfer_table const& table) {
    for (auto const& trip : table.trips) {
      auto const found = trips_.find(trip.service);
      auto const is_whole =
          found != trips_.end() &&
          std::ranges::equal_range(table.trips, trip.service, {}, &transfer_trip::service).size() ==
              1;
      whole_trips_.push_back(is_whole ? found->second : nullptr);
      if (is_whole && found->second != nullptr) {
        trip_ids_[trip.trip].push_back(found->second->id);
      }
      if (found != trips_.end()) {
        route_ids_.emplace(trip.route, gtfs_route_id(schedule_.services[position(trip.service)]));
      }
    }
  }

  std::string const& code_of(station_id id) const { return schedule_.stations[position(id)].code; }

  struct side_ids {
    std::string_view route{};
    std::string_view trip{};
  };

  // Nothing if the feed cannot name this side.
  std::optional<side_ids> ids_of(transfer_end const& end) const {
    if (!served_.contains(end.station)) {
      return std::nullopt;
    }
    if (end.trip != 0) {
      auto const ids = trip_ids_.find(end.trip);
      if (ids == trip_ids_.end() || ids->second.size() != 1) {
        return std::nullopt;
      }
      return side_ids{.trip = ids->second.front()};
    }
    if (end.route == 0) {
      return side_ids{};
    }
    auto const id = route_ids_.find(end.route);
    if (id == route_ids_.end()) {
      return std::nullopt;
    }
    return side_ids{.route = id->second};
  }

  void add(transfer_rule const& rule) {
    auto const from = ids_of(rule.from);
    auto const to = ids_of(rule.to);
    if (!from || !to) {
      return;
    }
    auto const is_forbidden = rule.minimum_s == transfer_rule::kForbidden;
    auto const has_time = !is_forbidden && rule.minimum_s != transfer_rule::kDefaultTime;
    rows_.add({code_of(rule.from.station), code_of(rule.to.station),
               is_forbidden ? "3"
               : has_time   ? "2"
                            : "0",
               has_time ? std::to_string(rule.minimum_s) : "", from->route, to->route, from->trip,
               to->trip});
  }

  timetable const& schedule_;
  std::map<service_id, exported_trip const*> trips_;  // null: its times or days were shifted
  std::set<station_id> served_;
  std::set<std::pair<station_id, station_id>> replaced_;
  std::vector<exported_trip const*> whole_trips_;  // by trip of the table
  std::map<std::uint32_t, std::vector<std::string_view>> trip_ids_;
  std::map<std::uint32_t, std::string> route_ids_;
  csv_table rows_{
      "transfers.txt",
      {"from_stop_id", "to_stop_id", "transfer_type"},
      {"min_transfer_time", "from_route_id", "to_route_id", "from_trip_id", "to_trip_id"}};
};

}  // namespace

void export_gtfs_transfers(catalog_bundle const& bundle,
                           exported_trips const& trips,
                           export_files& files) {
  auto const& schedule = *bundle.schedule;
  auto writer = gtfs_transfer_writer{schedule, trips};
  if (!bundle.transfer_times.empty()) {
    writer.add_operator_times(bundle.transfer_times);
  }
  if (schedule.transfers) {
    writer.add_feed_rules(*schedule.transfers);
  }
  writer.write_to(files);
}

}  // namespace chepiao
