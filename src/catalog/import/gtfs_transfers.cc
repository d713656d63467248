#include "catalog/import/gtfs_transfers.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "catalog/import/gtfs_blocks.h"
#include "catalog/import/gtfs_input.h"
#include "catalog/import/gtfs_transfer_rows.h"
#include "catalog/import/gtfs_trip_index.h"
#include "catalog/timetable/calendar_math.h"
#include "catalog/timetable/transfer_table.h"

namespace chepiao {
namespace {

constexpr auto kServiceDayS = std::int32_t{86'400};
// A trip that leaves before the other arrives is the next day's. With a longer wait than this, its
// times are more likely wrong.
constexpr auto kOvernightWaitMaxS = std::int32_t{12 * 3'600};

std::int32_t minimum_of(gtfs_transfer_row const& row) {
  if (row.type == gtfs_transfer_type::forbidden) {
    return transfer_rule::kForbidden;
  }
  return row.minimum_s.value_or(
      row.type == gtfs_transfer_type::timed ? 0 : transfer_rule::kDefaultTime);
}

// Turns the rows of transfers.txt into rules and links.
class transfer_collector {
 public:
  transfer_collector(gtfs_feed const& feed, gtfs_trip_index const& index, gtfs_input const& input)
      : feed_{feed},
        index_{index},
        report_{input.report()},
        file_{input.file_of("transfers.txt")} {}

  void add(gtfs_transfer_row const& row) {
    if (!is_used(row.from, row.line) || !is_used(row.to, row.line)) {
      return;
    }
    if (row.links_trips()) {
      add_link(row);
    } else {
      add_rule(row);
    }
  }

  // One for each pair of sides.
  std::vector<transfer_rule> rules() {
    std::ranges::stable_sort(rules_, {}, [](stated_rule const& each) {
      return std::tuple{each.rule.from, each.rule.to, -each.rule.minimum_s};
    });
    auto out = std::vector<transfer_rule>{};
    auto kept_line = std::uint32_t{0};
    for (auto const& [rule, line] : rules_) {
      if (out.empty() || out.back().from != rule.from || out.back().to != rule.to) {
        out.push_back(rule);
        kept_line = line;
      } else {
        report_repeat(line, kept_line, out.back().minimum_s == rule.minimum_s);
      }
    }
    return out;
  }

  gtfs_linked_trips linked_trips() {
    auto const key = [](stated_link const& each) {
      return std::tuple{each.link.from, each.link.to, each.link.from_stop, each.link.to_stop};
    };
    std::ranges::stable_sort(links_, {}, key);
    auto out = gtfs_linked_trips{.links = {}, .separated = forbidden_};
    for (auto const& [trips, line] : not_in_seat_) {
      out.separated.insert(trips);
    }
    auto const* kept = static_cast<stated_link const*>(nullptr);
    for (auto const& each : links_) {
      if (auto const denied = not_in_seat_.find({each.link.from, each.link.to});
          denied != not_in_seat_.end()) {
        report_repeat(each.line, denied->second, false);
      } else if (kept != nullptr && key(*kept) == key(each)) {
        report_repeat(each.line, kept->line, true);
      } else {
        out.links.push_back(each.link);
        kept = &each;
      }
    }
    return out;
  }

 private:
  struct stated_rule {
    transfer_rule rule;
    std::uint32_t line = 0;
  };
  struct stated_link {
    through_link link;
    std::uint32_t line = 0;
  };
  using side = gtfs_transfer_row::side;

  void reject(std::uint32_t line, std::string_view reason, std::string detail) {
    report_.reject({file_, line, std::string{reason}, std::move(detail)});
  }

  void ignore(std::uint32_t line, std::string_view reason, std::string detail) {
    report_.ignore({file_, line, std::string{reason}, std::move(detail)});
  }

  void report_repeat(std::uint32_t line, std::uint32_t kept_line, bool is_same) {
    if (is_same) {
      ignore(line, "duplicate_transfer", fmt::format("the same as line {}", kept_line));
    } else {
      reject(line, "transfer_conflict",
             fmt::format("line {} is about the same transfer, and applies instead", kept_line));
    }
  }

  bool is_used(side const& named, std::uint32_t line) {
    auto unused = std::string{};
    if (named.trip && !index_.run_of(*named.trip)) {
      unused = fmt::format("trip {} is not in the timetable", feed_.trips[*named.trip].id);
    } else if (named.route && !index_.route_number(*named.route)) {
      unused = fmt::format("no trip runs on route {}", feed_.routes[*named.route].id);
    } else if (named.stop && !index_.place_of(*named.stop)) {
      unused = fmt::format("no trip calls at stop {}", feed_.stops[*named.stop].id);
    } else {
      return true;
    }
    ignore(line, "transfer_unused", std::move(unused));
    return false;
  }

  // Where the side's trip arrives last, or leaves first, at its stop; without a stop, anywhere.
  // Rejects the row when it does not.
  std::optional<stop_index> call_of(side const& named, bool arrives, std::uint32_t line) {
    auto const& run = index_.runs()[*index_.run_of(*named.trip)];
    auto const place = named.stop ? index_.place_of(*named.stop) : std::nullopt;
    for (auto n = std::size_t{0}; n + 1 < run.calls.size(); ++n) {
      auto const i = arrives ? run.calls.size() - 1 - n : n;
      if (!place || (run.calls[i].at == place->station &&
                     (place->platform == 0 || place->platform == run.trip.platforms[i]))) {
        return stop_index{static_cast<std::uint16_t>(i)};
      }
    }
    reject(line, "transfer_stop_not_called",
           fmt::format("trip {} does not {} stop {}", run.row->id,
                       arrives ? "arrive at" : "leave from", feed_.stops[*named.stop].id));
    return std::nullopt;
  }

  transfer_end end_of(side const& named) const {
    auto out = *index_.place_of(*named.stop);
    out.route = named.route ? *index_.route_number(*named.route) : 0;
    out.trip = named.trip ? index_.runs()[*index_.run_of(*named.trip)].trip.trip : 0;
    return out;
  }

  void add_rule(gtfs_transfer_row const& row) {
    if ((row.from.trip && !call_of(row.from, true, row.line)) ||
        (row.to.trip && !call_of(row.to, false, row.line))) {
      return;
    }
    rules_.push_back({{end_of(row.from), end_of(row.to), minimum_of(row)}, row.line});
    if (row.type == gtfs_transfer_type::forbidden && row.from.trip && row.to.trip) {
      forbidden_.emplace(*index_.run_of(*row.from.trip), *index_.run_of(*row.to.trip));
    }
  }

  void add_link(gtfs_transfer_row const& row) {
    auto link =
        through_link{.from = *index_.run_of(*row.from.trip), .to = *index_.run_of(*row.to.trip)};
    if (row.type == gtfs_transfer_type::not_in_seat) {
      not_in_seat_.emplace(std::pair{link.from, link.to}, row.line);
      return;
    }
    auto const from_stop = call_of(row.from, true, row.line);
    auto const to_stop = from_stop ? call_of(row.to, false, row.line) : std::nullopt;
    if (!to_stop) {
      return;
    }
    link.from_stop = *from_stop;
    link.to_stop = *to_stop;
    auto const& from = index_.runs()[link.from];
    auto const& to = index_.runs()[link.to];
    auto const gap_s = to.departs_s(link.to_stop) - from.arrives_s(link.from_stop);
    link.next_day = gap_s < 0;
    auto const refuse = [&](std::string_view reason, std::string_view cause) {
      reject(row.line, reason, fmt::format("trips {} and {}: {}", from.row->id, to.row->id, cause));
    };
    if (from.source->from_frequency || to.source->from_frequency) {
      refuse("through_frequency_trip", "frequencies.txt does not say which departures continue");
    } else if (link.next_day &&
               (gap_s + kServiceDayS < 0 || gap_s + kServiceDayS > kOvernightWaitMaxS)) {
      refuse("through_times", "the second leaves before the first arrives");
    } else if (!link.next_day && !share_a_day(from.trip.days, to.trip.days)) {
      refuse("through_no_common_day", "they never run on the same service day");
    } else if (!is_bookable(index_, link)) {
      refuse("through_not_bookable", "nobody may leave the first or board the second there");
    } else {
      links_.push_back({std::move(link), row.line});
    }
  }

  bool share_a_day(std::uint32_t days, std::uint32_t other) const {
    return days == other || have_common_day(index_.calendars()[days], index_.calendars()[other]);
  }

  gtfs_feed const& feed_;
  gtfs_trip_index const& index_;
  import_report& report_;
  std::string file_;
  std::vector<stated_rule> rules_;
  std::vector<stated_link> links_;
  std::map<std::pair<std::uint32_t, std::uint32_t>, std::uint32_t> not_in_seat_;  // with the line
  std::set<std::pair<std::uint32_t, std::uint32_t>> forbidden_;
};

// Trips and their platforms are stored only where something refers to them.
void add_transfer_trips(transfer_table& table, gtfs_trip_index const& index) {
  if (table.links.empty() && std::ranges::all_of(table.rules, &transfer_rule::is_general)) {
    return;
  }
  auto const has_platforms = std::ranges::any_of(table.rules, [](transfer_rule const& rule) {
    return rule.from.platform != 0 || rule.to.platform != 0;
  });
  table.calendars = index.calendars();
  for (auto const& run : index.runs()) {
    auto& trip = table.trips.emplace_back(run.trip);
    if (!has_platforms) {
      trip.platforms = {};
    }
  }
}

}  // namespace

std::shared_ptr<transfer_table const> import_gtfs_transfers(gtfs_input& input,
                                                            gtfs_feed const& feed,
                                                            std::span<gtfs_added_run const> added,
                                                            timetable_builder const& builder,
                                                            timetable const& schedule) {
  auto const index = gtfs_trip_index{feed, added, builder, schedule};
  auto collector = transfer_collector{feed, index, input};
  read_gtfs_transfer_rows(input, feed, [&](gtfs_transfer_row const& row) { collector.add(row); });
  auto table = transfer_table{};
  table.rules = collector.rules();
  auto const stated = collector.linked_trips();
  table.links = links_of_blocks(index, stated, input);
  table.links.insert(table.links.end(), stated.links.begin(), stated.links.end());
  if (table.rules.empty() && table.links.empty()) {
    return nullptr;
  }
  add_transfer_trips(table, index);
  table.sort();
  return std::make_shared<transfer_table const>(std::move(table));
}

}  // namespace chepiao
