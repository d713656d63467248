#include "catalog/import/native_transfers.h"

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "catalog/feed/cell_text.h"
#include "catalog/import/gtfs_value.h"
#include "catalog/import/native_days.h"
#include "catalog/timetable/calendar_math.h"
#include "catalog/timetable/known_names.h"
#include "catalog/timetable/position.h"
#include "catalog/timetable/transfer_table.h"
#include "platform/text/ascii.h"

namespace chepiao {
namespace {

constexpr auto kTransferNumberMax = std::int64_t{1'000'000'000};
constexpr auto kTransferListedDaysMax = std::size_t{2'000'000};

// Each method that reads a cell rejects the row, once, if the cell cannot be used.
class native_transfer_reader {
 public:
  native_transfer_reader(table_folder const& folder, timetable const& schedule)
      : folder_{folder}, schedule_{schedule} {}

  transfer_table read() && {
    read_trips();
    read_rows("transfer_rules.csv",
              {{"from", "to", "seconds"},
               {"from_platform", "from_route", "from_trip", "to_platform", "to_route", "to_trip"}},
              [this] { add_rule(); });
    read_rows("through_trains.csv",
              {{"from_id", "to_id"}, {"from_stop", "to_stop", "next_day", "unless"}},
              [this] { add_link(); });
    return std::move(made_);
  }

 private:
  void read_rows(std::string_view name,
                 table_columns const& columns,
                 std::function<void()> const& take) {
    row_ = folder_.open_optional(name, columns);
    if (!row_) {
      return;
    }
    for (auto kind = row_->next(); kind != table_row::end; kind = row_->next()) {
      usable_ = true;
      if (kind == table_row::malformed) {
        reject("malformed_row", row_->rows().problem());
      } else {
        take();
      }
    }
  }

  std::string_view cell(std::string_view column) const { return (*row_)[column]; }

  std::string id_in(std::string_view column) const {
    return plain_code(without_zero_decimals(cell(column)));
  }

  void reject(std::string reason, std::string detail) {
    if (std::exchange(usable_, false)) {
      row_->reject(std::move(reason), std::move(detail));
    }
  }

  std::uint32_t number_in(std::string_view column,
                          std::string_view text,
                          std::int64_t min,
                          std::int64_t max) {
    auto const value = parse_whole(text);
    if (!value || *value < min || *value > max) {
      reject("bad_transfer_value",
             value_problem(column, text, fmt::format("is not a number from {} to {}", min, max)));
      return static_cast<std::uint32_t>(min);
    }
    return static_cast<std::uint32_t>(*value);
  }

  // A trip, route or platform; 0 for an empty cell.
  std::uint32_t label(std::string_view column) {
    return cell(column).empty() ? 0 : number_in(column, cell(column), 0, kTransferNumberMax);
  }

  std::uint32_t calendar_of(std::string_view text) {
    if (auto const known = calendars_.find(text); known != calendars_.end()) {
      return known->second;
    }
    auto days = parse_days(text);
    if (days) {
      listed_days_ += days->added.size() + days->removed.size();
    }
    if (!days || listed_days_ > kTransferListedDaysMax) {
      reject("bad_days",
             days ? "the files add or leave out more than 2,000,000 days" : days.error());
      return 0;
    }
    auto const index = static_cast<std::uint32_t>(made_.calendars.size());
    made_.calendars.push_back(normalized(*std::move(days)));
    calendars_.emplace(text, index);
    return index;
  }

  void read_trips() {
    auto by_key = std::map<std::string, service const*>{};
    for (auto const& s : schedule_.services) {
      if (!s.calls.empty()) {
        by_key.emplace(plain_code(s.key), &s);
      }
    }
    auto ids = std::set<std::string>{};
    auto trips = std::vector<std::pair<std::string, transfer_trip>>{};
    read_rows("transfer_trips.csv", {{"id", "key"}, {"days", "trip", "route", "platforms"}}, [&] {
      auto const found = by_key.find(plain_code(cell("key")));
      if (found == by_key.end()) {
        return reject("unknown_service", value_problem("key", cell("key"), "is no usable service"));
      }
      auto trip = trip_of(*found->second);
      auto id = id_in("id");
      if (id.empty()) {
        reject("field_missing", "id is empty");
      } else if (usable_ && !ids.insert(id).second) {
        reject("duplicate_trip", value_problem("id", id, "is in an earlier row"));
      }
      if (usable_) {
        trips.emplace_back(std::move(id), std::move(trip));
      }
    });
    std::ranges::stable_sort(trips, {}, [](auto const& each) { return each.second.service; });
    for (auto& [id, trip] : trips) {
      trip_indices_.emplace(std::move(id), static_cast<std::uint32_t>(made_.trips.size()));
      made_.trips.push_back(std::move(trip));
    }
  }

  transfer_trip trip_of(service const& run) {
    auto trip = transfer_trip{.service = run.id,
                              .days = calendar_of(cell("days").empty() ? "daily" : cell("days")),
                              .trip = label("trip"),
                              .route = label("route")};
    for (auto const& item : split_list(cell("platforms"))) {
      trip.platforms.push_back(number_in("platforms", item, 0, kTransferNumberMax));
    }
    if (!trip.platforms.empty() && trip.platforms.size() != run.calls.size()) {
      reject("bad_transfer_value", fmt::format("platforms has {} numbers for {} stops",
                                               trip.platforms.size(), run.calls.size()));
    }
    return trip;
  }

  transfer_end end_of(std::string const& side) {
    auto const station = station_for_code(schedule_, cell(side));
    if (!station) {
      reject("unknown_station", unknown_station_text({}, cell(side)));
    }
    auto const trip = label(side + "_trip");
    return {.station = station.value_or(station_id{}),
            .platform = label(side + "_platform"),
            .route = trip != 0 ? 0 : label(side + "_route"),
            .trip = trip};
  }

  void add_rule() {
    auto rule = transfer_rule{.from = end_of("from"), .to = end_of("to")};
    auto const time = cell("seconds");
    if (equals_ignoring_case(time, "forbidden") || plain_code(time) == "-") {
      rule.minimum_s = transfer_rule::kForbidden;
    } else if (!time.empty()) {
      rule.minimum_s =
          static_cast<std::int32_t>(number_in("seconds", time, 0, transfer_rule::kMinimumMaxS));
    }
    if (usable_) {
      made_.rules.push_back(rule);
    }
  }

  void add_link() {
    auto const from = trip_indices_.find(id_in("from_id"));
    auto const to = trip_indices_.find(id_in("to_id"));
    if (from == trip_indices_.end() || to == trip_indices_.end()) {
      auto const* const column = from == trip_indices_.end() ? "from_id" : "to_id";
      return reject("orphan_trip",
                    value_problem(column, cell(column), "is no usable id of transfer_trips.csv"));
    }
    auto const stops_of = [this](std::uint32_t trip) {
      return std::ssize(schedule_.services[position(made_.trips[trip].service)].calls);
    };
    auto const stop_in = [this](std::string_view column, std::int64_t usual, std::int64_t stops) {
      auto const number = cell(column).empty() ? usual : number_in(column, cell(column), 1, stops);
      return stop_index{static_cast<std::uint16_t>(number - 1)};
    };
    auto const next_day = cell("next_day").empty() ? false : parse_flag(cell("next_day"));
    if (!next_day) {
      reject("bad_flag", value_problem("next_day", cell("next_day"), next_day.error()));
    }
    auto link = through_link{
        .from = from->second,
        .to = to->second,
        .from_stop = stop_in("from_stop", stops_of(from->second), stops_of(from->second)),
        .to_stop = stop_in("to_stop", 1, stops_of(to->second)),
        .next_day = next_day.value_or(false)};
    for (auto const& days : list_items(cell("unless"))) {
      link.unless.push_back(calendar_of(days));
    }
    if (usable_) {
      made_.links.push_back(std::move(link));
    }
  }

  table_folder const& folder_;
  timetable const& schedule_;
  std::unique_ptr<table_file> row_;
  bool usable_ = true;
  transfer_table made_;
  std::map<std::string, std::uint32_t, std::less<>> calendars_;  // by their text
  std::size_t listed_days_ = 0;
  std::map<std::string, std::uint32_t> trip_indices_;  // by id
};

}  // namespace

std::shared_ptr<transfer_table const> read_native_transfers(table_folder const& folder,
                                                            timetable const& schedule) {
  auto table = native_transfer_reader{folder, schedule}.read();
  if (table.rules.empty() && table.links.empty()) {
    return nullptr;
  }
  table.sort();
  return std::make_shared<transfer_table const>(std::move(table));
}

}  // namespace chepiao
