#include "catalog/fare/native_area_fares.h"

#include <algorithm>
#include <map>
#include <ranges>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "catalog/fare/fare_names.h"
#include "catalog/feed/cell_text.h"
#include "catalog/import/native_days.h"
#include "catalog/timetable/calendar_math.h"
#include "catalog/timetable/known_names.h"
#include "platform/text/ascii.h"
#include "platform/text/nearest_name.h"

namespace chepiao {
namespace {

constexpr auto kAreasThroughMax = std::size_t{256};
constexpr auto kFareListedDaysMax = std::size_t{2'000'000};

// The names of the entries of a list, with their positions.
using fare_name_index = std::map<std::string, std::int32_t>;

// The entry with this name, which is added if it is new.
template <typename Entry>
Entry& entry_named(std::string const& name, fare_name_index& names, std::vector<Entry>& entries) {
  auto const [at, is_new] = names.emplace(name, static_cast<std::int32_t>(entries.size()));
  return is_new ? entries.emplace_back() : entries[static_cast<std::size_t>(at->second)];
}

class native_area_reader {
 public:
  explicit native_area_reader(fare_table_folder& tables) : tables_{tables} {}

  area_tables read() && {
    tables_.read("areas.csv", {{"station", "area"}}, [this](auto& row) { add_to_area(row); });
    tables_.read("fare_networks.csv", {{"network", "route_id"}},
                 [this](auto& row) { add_to_network(row); });
    tables_.read("fare_times.csv", {{"timeframe", "from", "until"}, {"days"}},
                 [this](auto& row) { add_to_timeframe(row); });
    tables_.read("area_fares.csv",
                 {{"amount"},
                  {"from", "to", "class", "type", "network", "through", "departs_in", "arrives_in",
                   "priority", "leg_group"}},
                 [this](auto& row) { add_fare(row); });
    tables_.read(
        "transfer_fares.csv",
        {{"from_group", "to_group", "amount"}, {"count_max", "seconds_max", "measured", "costs"}},
        [this](auto& row) { add_transfer(row); });
    tables_.read("fare_joins.csv", {{"network"}, {"from", "to"}},
                 [this](auto& row) { add_join(row); });
    return std::move(made_);
  }

 private:
  static std::string required_cell(fare_table_row& row, std::string_view column) {
    if (row[column].empty()) {
      row.reject("field_missing", fmt::format("{} is empty", column));
    }
    return plain_code(row[column]);
  }

  void add_to_area(fare_table_row& row) {
    auto const name = required_cell(row, "area");
    auto const is_empty_area = row["station"] == "-" && !tables_.schedule.station_by_code("-");
    auto const station = is_empty_area ? station_id{} : row.station("station");
    if (row.usable()) {
      auto& area = entry_named(name, areas_, made_.areas);
      area.name = name;
      if (!is_empty_area) {
        area.stations.push_back(station);
      }
    }
  }

  void add_to_network(fare_table_row& row) {
    auto const name = required_cell(row, "network");
    if (row.usable()) {
      auto& routes = entry_named(name, networks_, made_.networks);
      if (!row["route_id"].empty()) {
        routes.emplace_back(row["route_id"]);
      }
    }
  }

  void add_to_timeframe(fare_table_row& row) {
    auto const name = required_cell(row, "timeframe");
    auto const from = clock_time(row["from"]);
    auto const until = clock_time(row["until"]);
    auto days = parse_days(row["days"].empty() ? "daily" : row["days"]);
    listed_days_ += days ? days->added.size() + days->removed.size() : 0;
    if (!from || !until || *until <= *from) {
      row.reject("bad_time", fmt::format(R"("{}" to "{}" is no span within 00:00 to 24:00)",
                                         row["from"], row["until"]));
    } else if (!days || listed_days_ > kFareListedDaysMax) {
      row.reject("bad_days",
                 days ? "the file adds or leaves out more than 2,000,000 days" : days.error());
    } else if (row.usable()) {
      entry_named(name, timeframes_, made_.timeframes)
          .push_back({*from, *until, normalized(*std::move(days))});
    }
  }

  // The position of a name, or kAnyArea for none. `missing` precedes an unknown name in the
  // finding.
  std::int32_t index_in(fare_table_row& row,
                        std::string_view written,
                        fare_name_index const& names,
                        std::string const& reason,
                        std::string_view missing) const {
    auto const name = plain_code(written);
    if (auto const found = names.find(name); found != names.end()) {
      return found->second;
    }
    if (!name.empty()) {
      auto const suggest = worth_suggesting(tables_.report);
      row.reject(reason, fmt::format("{} {}{}", missing, name,
                                     suggest ? did_you_mean(name, std::views::keys(names)) : ""));
    }
    return kAnyArea;
  }

  std::int32_t area_in(fare_table_row& row, std::string_view name) const {
    return index_in(row, name, areas_, "unknown_area", "areas.csv has no station in the area");
  }

  std::int32_t end_in(fare_table_row& row, std::string_view column) const {
    auto const is_unlisted =
        row[column] == kUnlistedName && !areas_.contains(std::string{kUnlistedName});
    return is_unlisted ? kUnlistedArea : area_in(row, row[column]);
  }

  std::optional<std::uint32_t> timeframe_in(fare_table_row& row, std::string_view column) const {
    auto const index = index_in(row, row[column], timeframes_, "unknown_timeframe",
                                "fare_times.csv has no timeframe");
    return index < 0 ? std::nullopt : std::optional{static_cast<std::uint32_t>(index)};
  }

  std::int32_t leg_group_in(fare_table_row const& row, std::string_view column) {
    auto const name = plain_code(row[column]);
    if (name.empty()) {
      return kAnyArea;
    }
    entry_named(name, leg_groups_, made_.leg_groups) = name;
    return leg_groups_.at(name);
  }

  // An empty condition matches anything.
  void add_fare(fare_table_row& row) {
    auto fare = area_fare{};
    fare.amount = row.price();
    fare.from = end_in(row, "from");
    fare.to = end_in(row, "to");
    if (!row["class"].empty()) {
      fare.place_class = row.place_class();
    }
    if (!row["type"].empty()) {
      auto type = lower_case(plain_code(row["type"]));
      if (std::ranges::count(tables_.own_types, type) > 0) {
        fare.category = std::move(type);
      } else {
        fare.passenger = row.passenger();
      }
    }
    fare.network = row["network"] == kUnlistedName
                       ? kUnlistedArea
                       : index_in(row, row["network"], networks_, "unknown_network",
                                  "fare_networks.csv has no network");
    for (auto const& name : list_items(row["through"])) {
      fare.through.push_back(area_in(row, name));
    }
    std::ranges::sort(fare.through);
    fare.through.erase(std::ranges::unique(fare.through).begin(), fare.through.end());
    if (fare.through.size() > kAreasThroughMax) {
      row.reject("too_many_areas", "through has more than 256 areas");
    }
    fare.departs = timeframe_in(row, "departs_in");
    fare.arrives = timeframe_in(row, "arrives_in");
    fare.priority = row.signed_number("priority", 0);
    if (row.usable()) {
      fare.leg_group = leg_group_in(row, "leg_group");
      made_.fares.push_back(std::move(fare));
    }
  }

  // The first name is the default.
  template <typename Enum>
  static Enum choice_in(fare_table_row& row,
                        std::string_view column,
                        std::span<std::string_view const> names) {
    auto const found = std::ranges::find(names, row[column].empty() ? names.front() : row[column]);
    if (found == names.end()) {
      row.reject(
          "bad_transfer",
          value_problem(column, row[column], fmt::format("is none of {}", fmt::join(names, ", "))));
      return Enum{};
    }
    return static_cast<Enum>(found - names.begin());
  }

  void add_transfer(fare_table_row& row) {
    required_cell(row, "amount");
    auto made = transfer_fare{
        .count_max = row.signed_number("count_max", -1),
        .duration_max_s = row.signed_number("seconds_max", -1),
        .measured = choice_in<transfer_fare::clock>(row, "measured", kTransferClockNames),
        .costs = choice_in<transfer_fare::sum>(row, "costs", kTransferSumNames),
        .amount = minor_units{row.signed_number("amount", 0)}};
    if (made.costs == transfer_fare::sum::through &&
        (row["from_group"].empty() || row["from_group"] != row["to_group"] ||
         made.amount != minor_units{})) {
      row.reject("bad_transfer", "a through fare needs one group in both columns, and amount 0");
    }
    if (row.usable()) {
      made.from_group = leg_group_in(row, "from_group");
      made.to_group = leg_group_in(row, "to_group");
      made_.transfers.push_back(made);
    }
  }

  void add_join(fare_table_row& row) {
    auto made =
        leg_join{.network = index_in(row, required_cell(row, "network"), networks_,
                                     "unknown_network", "fare_networks.csv has no network")};
    if (!row["from"].empty() || !row["to"].empty()) {
      made.stations = {row.station("from"), row.station("to")};
    }
    if (row.usable()) {
      made_.joins.push_back(made);
    }
  }

  fare_table_folder& tables_;
  area_tables made_;
  fare_name_index areas_;
  fare_name_index networks_;
  fare_name_index timeframes_;
  fare_name_index leg_groups_;
  std::size_t listed_days_ = 0;
};

}  // namespace

area_tables read_native_area_fares(fare_table_folder& tables) {
  return native_area_reader{tables}.read();
}

}  // namespace chepiao
