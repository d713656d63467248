#include <algorithm>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include <fmt/format.h>

#include "catalog/export/csv_table.h"
#include "catalog/export/native_fares_export.h"
#include "catalog/fare/fare_names.h"
#include "catalog/fare/native_tariff.h"
#include "catalog/fare/passenger_types.h"
#include "catalog/feed/cell_text.h"
#include "catalog/import/native_days.h"
#include "catalog/timetable/known_names.h"
#include "catalog/timetable/position.h"
#include "platform/base/enum_table.h"

namespace chepiao {
namespace {

std::string price_cell(minor_units amount) {
  return amount == minor_units{} ? std::string{kFreeFare} : std::to_string(count(amount));
}

std::string cell_unless(std::int64_t value, std::int64_t usual) {
  return value == usual ? "" : std::to_string(value);
}

// The same names, except those that the importer would take for another.
std::vector<std::string> distinct_names(std::vector<std::string> names) {
  auto taken = std::set<std::string>{"", std::string{kUnlistedName}};
  for (auto& name : names) {
    while (!taken.insert(plain_code(name)).second) {
      name += fmt::format("#{}", taken.size());
    }
  }
  return names;
}

class fare_table_writer {
 public:
  fare_table_writer(tariff const& prices, timetable const& schedule, export_files& files)
      : prices_{prices},
        schedule_{schedule},
        files_{files},
        group_names_{distinct_names(prices.areas.leg_groups)} {
    for (auto const& area : prices.areas.areas) {
      area_names_.push_back(area.name);
    }
    area_names_ = distinct_names(std::move(area_names_));
  }

  void write_prices() {
    write_pairs();
    write_bands();
    write_rates();
    write_areas();
    if (!prices_.areas.fares.empty()) {
      write_conditions();
      write_area_fares();
      write_transfer_fares();
      write_joins();
    }
  }

  void write_passengers() {
    if (prices_.categories.empty()) {
      auto rates = csv_table{"passengers.csv", {"type", "percent"}};
      for (auto const& rate : prices_.passengers) {
        rates.add({passenger_name(rate.type), std::to_string(rate.percent)});
      }
      return rates.write_if_filled(files_);
    }
    auto types = csv_table{"passengers.csv",
                           {"type", "percent", "name_zh", "name_en", "age_min", "age_max",
                            "proof_zh", "proof_en", "needs_companion", "trips_per_year"}};
    auto const cell = [](auto const& value) {
      return value ? std::to_string(static_cast<int>(*value)) : std::string{};
    };
    for (auto type : offered_passenger_types(prices_)) {
      if (find_category(prices_, type.name.code) == nullptr) {
        type.name = {type.name.code};
      }
      types.add({guarded_cell(type.name.code), std::to_string(type.percent),
                 guarded_cell(type.name.name_zh), guarded_cell(type.name.name_en),
                 cell(type.age_min), cell(type.age_max), guarded_cell(type.proof_zh),
                 guarded_cell(type.proof_en), cell(type.needs_companion),
                 cell(type.trips_per_year)});
    }
    types.write_if_filled(files_);
  }

 private:
  station const& station_at(station_id id) const { return schedule_.stations[position(id)]; }
  std::string class_cell(place_class_id id) const {
    return guarded_cell(schedule_.place_classes[position(id)].code);
  }

  static std::string name_cell(std::vector<std::string> const& names, std::int32_t index) {
    return index == kAnyArea        ? std::string{}
           : index == kUnlistedArea ? std::string{kUnlistedName}
                                    : guarded_cell(names[static_cast<std::size_t>(index)]);
  }

  // Networks and timeframes have no names of their own.
  static std::string network_cell(std::int32_t index) {
    return index == kAnyArea        ? std::string{}
           : index == kUnlistedArea ? std::string{kUnlistedName}
                                    : fmt::format("network{}", index + 1);
  }
  static std::string timeframe_cell(std::optional<std::uint32_t> index) {
    return index ? fmt::format("time{}", *index + 1) : std::string{};
  }

  void write_pairs() {
    auto table = csv_table{"fares.csv", {"kind", "from", "to", "class", "amount"}};
    for (auto const& fare : prices_.pairs) {
      auto const& from = station_at(fare.from);
      auto const& to = station_at(fare.to);
      if (!from.is_deleted && !to.is_deleted) {
        table.add({guarded_cell(fare.kind), guarded_cell(from.code), guarded_cell(to.code),
                   class_cell(fare.place_class), price_cell(fare.amount)});
      }
    }
    table.write_if_filled(files_);
  }

  void write_bands() {
    auto table =
        csv_table{"bands.csv",
                  {"kind", "class", "km_from", "km_to"},
                  {"berth", "amount", "seat", "fast", "air_conditioning", "sleeper", "fees"}};
    auto seen =
        std::set<std::tuple<std::string_view, place_class_id, std::optional<seat_position>>>{};
    for (auto const& bands : prices_.bands) {
      if (!seen.emplace(bands.kind, bands.place_class, bands.berth).second) {
        continue;  // only the first applies
      }
      for (auto const& [km_from, km_to, parts] : bands.rows) {
        auto const is_whole = parts[fare_part::seat] == parts.total() ||
                              std::ranges::min(parts.amounts) < minor_units{};
        auto const part = [&](fare_part which) {
          return is_whole ? std::string{} : cell_unless(count(parts[which]), 0);
        };
        table.add({guarded_cell(bands.kind), class_cell(bands.place_class), std::to_string(km_from),
                   std::to_string(km_to), bands.berth ? berth_name(*bands.berth) : "",
                   is_whole ? price_cell(parts.total()) : "", part(fare_part::seat),
                   part(fare_part::fast), part(fare_part::air_conditioning),
                   part(fare_part::sleeper), part(fare_part::fees)});
      }
    }
    table.write_if_filled(files_);
  }

  void write_rates() {
    auto table = csv_table{"rates.csv", {"kind", "class", "minor_per_1000_km", "minimum"}};
    for (auto const& rate : prices_.rates) {
      table.add({guarded_cell(rate.kind), class_cell(rate.place_class),
                 std::to_string(rate.minor_per_1000_km), std::to_string(count(rate.minimum))});
    }
    table.write_if_filled(files_);
  }

  void write_areas() {
    auto table = csv_table{"areas.csv", {"station", "area"}};
    for (auto i = std::size_t{0}; i < area_names_.size(); ++i) {
      auto const name = guarded_cell(area_names_[i]);
      auto is_empty = true;
      for (auto const id : prices_.areas.areas[i].stations) {
        if (!station_at(id).is_deleted) {
          table.add({guarded_cell(station_at(id).code), name});
          is_empty = false;
        }
      }
      if (is_empty) {
        table.add({guarded_cell("-"), name});
      }
    }
    table.write_if_filled(files_);
  }

  void write_conditions() {
    auto networks = csv_table{"fare_networks.csv", {"network", "route_id"}};
    auto network = std::int32_t{0};
    for (auto const& routes : prices_.areas.networks) {
      auto const name = network_cell(network++);
      for (auto const& route : routes) {
        networks.add({name, guarded_cell(route)});
      }
      if (routes.empty()) {
        networks.add({name, ""});
      }
    }
    networks.write_if_filled(files_);
    auto times = csv_table{"fare_times.csv", {"timeframe", "from", "until", "days"}};
    for (auto i = std::uint32_t{0}; i < prices_.areas.timeframes.size(); ++i) {
      for (auto const& span : prices_.areas.timeframes[i]) {
        times.add({timeframe_cell(i), short_clock_cell(span.from_s), short_clock_cell(span.until_s),
                   guarded_cell(days_text(span.days))});
      }
    }
    times.write_if_filled(files_);
  }

  void write_area_fares() {
    auto table =
        csv_table{"area_fares.csv",
                  {"from", "to", "class", "type", "amount"},
                  {"network", "through", "departs_in", "arrives_in", "priority", "leg_group"}};
    for (auto const& fare : prices_.areas.fares) {
      auto through = std::vector<std::string>{};
      for (auto const area : fare.through) {
        through.push_back(area_names_[static_cast<std::size_t>(area)]);
      }
      table.add({name_cell(area_names_, fare.from), name_cell(area_names_, fare.to),
                 fare.place_class ? class_cell(*fare.place_class) : "",
                 fare.passenger ? passenger_name(*fare.passenger) : std::string_view{fare.category},
                 price_cell(fare.amount), network_cell(fare.network),
                 guarded_cell(list_cell(through)), timeframe_cell(fare.departs),
                 timeframe_cell(fare.arrives), cell_unless(fare.priority, 0),
                 name_cell(group_names_, fare.leg_group)});
    }
    table.write_to(files_);
  }

  void write_transfer_fares() {
    auto table = csv_table{"transfer_fares.csv",
                           {"from_group", "to_group", "amount", "measured", "costs"},
                           {"count_max", "seconds_max"}};
    for (auto const& fare : prices_.areas.transfers) {
      table.add({name_cell(group_names_, fare.from_group), name_cell(group_names_, fare.to_group),
                 std::to_string(count(fare.amount)), enum_entry(kTransferClockNames, fare.measured),
                 enum_entry(kTransferSumNames, fare.costs), cell_unless(fare.count_max, -1),
                 cell_unless(fare.duration_max_s, -1)});
    }
    table.write_if_filled(files_);
  }

  void write_joins() {
    auto table = csv_table{"fare_joins.csv", {"network", "from", "to"}};
    for (auto const& [network, stations] : prices_.areas.joins) {
      if (!stations) {
        table.add({network_cell(network), "", ""});
        continue;
      }
      auto const& from = station_at(stations->first);
      auto const& to = station_at(stations->second);
      if (!from.is_deleted && !to.is_deleted) {
        table.add({network_cell(network), guarded_cell(from.code), guarded_cell(to.code)});
      }
    }
    table.write_if_filled(files_);
  }

  tariff const& prices_;
  timetable const& schedule_;
  export_files& files_;
  std::vector<std::string> group_names_;
  std::vector<std::string> area_names_;
};

}  // namespace

void export_fare_tables(tariff const& prices, timetable const& schedule, export_files& files) {
  auto latest = fare_table_writer{prices, schedule, files};
  latest.write_prices();
  latest.write_passengers();
  for (auto const& period : prices.earlier) {
    auto tables = export_files{};
    fare_table_writer{*period.tables, schedule, tables}.write_prices();
    for (auto& [name, text] : tables) {
      files.push_back({period_file_prefix(period.last_day) + name, std::move(text)});
    }
  }
}

}  // namespace chepiao
