#include <set>

#include "catalog/fare/gtfs_fare_tables.h"

namespace chepiao {
namespace {

constexpr auto kFareRulesMax = std::uint64_t{1'000'000};

class v1_reader {
 public:
  explicit v1_reader(gtfs_fare_job const& job) : job_{job}, places_{job.made} {}

  void read() {
    for (auto const& [zone, stations] : job_.known.zones) {
      for (auto const station : stations) {
        places_.put_in(zone, station);
      }
    }
    job_.input.read("fare_attributes.txt", kFareRulesMax,
                    [&](gtfs_table& table) { read_attributes(table); });
    if (job_.input.has("fare_rules.txt")) {
      job_.input.read("fare_rules.txt", kFareRulesMax,
                      [&](gtfs_table& table) { read_rules(table); });
    }
    // A fare without a rule is for every journey.
    for (auto const& [id, price] : fares_) {
      if (!ruled_.contains(id)) {
        job_.made.fares.push_back(price);
      }
    }
  }

 private:
  void read_attributes(gtfs_table& table) {
    auto const id = table.required("fare_id");
    auto const price = table.required("price");
    auto const money = table.optional("currency_type");
    while (table.next()) {
      auto const amount = parse_gtfs_price(table[price], job_.schedule.money);
      auto const* const use = job_.map.fare(table[id]);
      auto made = area_fare{};
      if (table[id].empty() || !amount) {
        table.reject("bad_price", std::string{table[price]});
      } else if (!table[money].empty() && table[money] != job_.schedule.money.text()) {
        table.reject("foreign_currency", std::string{table[money]});
      } else if (use != nullptr && use->used == gtfs_fare_map::entry::use::left_out) {
        table.reject("not_sold", std::string{table[id]});
      } else if (use != nullptr && !class_of(*use, made)) {
        table.reject("unknown_class", use->place_class);
      } else {
        made.passenger = use == nullptr ? std::nullopt : use->passenger;
        made.amount = *amount;
        if (!fares_.emplace(table[id], made).second) {
          table.reject("duplicate_fare", std::string{table[id]});
        }
        continue;
      }
      left_out_.emplace(table[id]);
    }
  }

  bool class_of(gtfs_fare_map::entry const& use, area_fare& made) const {
    if (!use.place_class.empty()) {
      made.place_class = job_.schedule.class_by_code(use.place_class);
    }
    return use.place_class.empty() || made.place_class.has_value();
  }

  void read_rules(gtfs_table& table) {
    auto const id = table.required("fare_id");
    auto const route = table.optional("route_id");
    auto const origin = table.optional("origin_id");
    auto const destination = table.optional("destination_id");
    auto const contains = table.optional("contains_id");
    while (table.next()) {
      auto const fare = fares_.find(table[id]);
      if (fare == fares_.end()) {
        auto const told = left_out_.contains(table[id]);
        table.reject(told ? "fare_left_out" : "orphan_fare", std::string{table[id]});
        continue;
      }
      ruled_.emplace(table[id]);
      auto made = fare->second;
      auto const end = [&](std::string_view zone, std::int32_t& area) {
        auto const known = zone.empty() ? std::optional{kAnyArea} : places_.known_area(zone);
        area = known.value_or(kAnyArea);
        return known.has_value();
      };
      auto const kind = job_.known.kinds.find(table[route]);
      if (!table[contains].empty()) {
        table.reject("contains_id", "fares by the zones on the way are not known");
      } else if (!end(table[origin], made.from) || !end(table[destination], made.to)) {
        table.reject("unknown_zone_id",
                     std::string{table[origin]} + " " + std::string{table[destination]});
      } else if (!table[route].empty() && kind == job_.known.kinds.end()) {
        table.reject("unknown_route", std::string{table[route]});
      } else {
        made.network =
            table[route].empty() ? kAnyArea : places_.network(kind->second, {kind->second});
        job_.made.fares.push_back(made);
      }
    }
  }

  gtfs_fare_job const& job_;
  gtfs_fare_places places_;
  std::map<std::string, area_fare, std::less<>> fares_;
  std::set<std::string, std::less<>> left_out_;
  std::set<std::string, std::less<>> ruled_;
};

}  // namespace

void read_fares_v1(gtfs_fare_job const& job) {
  v1_reader{job}.read();
}

}  // namespace chepiao
