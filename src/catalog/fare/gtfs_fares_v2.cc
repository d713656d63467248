#include <algorithm>

#include "catalog/fare/gtfs_fare_tables.h"
#include "catalog/import/gtfs_value.h"

namespace chepiao {
namespace {

constexpr auto kRowsMax = std::uint64_t{1'000'000};
constexpr auto kSecondsOfDay = std::int32_t{86'400};

struct product {
  std::optional<passenger_type> passenger;
  std::optional<place_class_id> place_class;
  minor_units amount{};
};

class v2_reader {
 public:
  explicit v2_reader(gtfs_fare_job const& job) : job_{job}, places_{job.made} {}

  void read() {
    table("stop_areas.txt", &v2_reader::read_stop_areas);
    table("timeframes.txt", &v2_reader::read_timeframes);
    table("rider_categories.txt", &v2_reader::read_riders);
    table("fare_products.txt", &v2_reader::read_products);
    table("fare_leg_rules.txt", &v2_reader::read_leg_rules);
    table("fare_transfer_rules.txt", &v2_reader::read_transfer_rules);
  }

 private:
  void table(std::string const& name, void (v2_reader::*read_rows)(gtfs_table&)) {
    if (job_.input.has(name)) {
      job_.input.read(name, kRowsMax, [&](gtfs_table& t) { (this->*read_rows)(t); });
    }
  }

  void read_stop_areas(gtfs_table& t) {
    auto const area = t.required("area_id");
    auto const stop = t.required("stop_id");
    while (t.next()) {
      auto const at = job_.known.stations.find(t[stop]);
      places_.area(t[area]);
      if (at == job_.known.stations.end()) {
        t.reject("stop_not_served", std::string{t[stop]});
      } else {
        places_.put_in(t[area], at->second);
      }
    }
  }

  void read_timeframes(gtfs_table& t) {
    auto const id = t.required("timeframe_group_id");
    auto const from = t.optional("start_time");
    auto const until = t.optional("end_time");
    auto const service = t.required("service_id");
    while (t.next()) {
      auto const begins = parse_gtfs_time(t[from]);
      auto const ends = parse_gtfs_time(t[until]);
      auto const days = job_.known.services.find(t[service]);
      if (!begins.readable || !ends.readable || ends.seconds > kSecondsOfDay) {
        t.reject("bad_time", std::string{t[from]} + " " + std::string{t[until]});
      } else if (!days) {
        t.reject("unknown_service", std::string{t[service]});
      } else {
        job_.made.timeframes[timeframe(t[id])].push_back(
            {.from_s = std::max(begins.seconds, 0),
             .until_s = ends.seconds == kNoTime ? kSecondsOfDay : ends.seconds,
             .days = job_.known.services[*days]});
      }
    }
  }

  // Of a group that has no usable row no time is.
  std::uint32_t timeframe(std::string_view id) {
    auto const [at, fresh] = timeframes_.emplace(
        std::string{id}, static_cast<std::uint32_t>(job_.made.timeframes.size()));
    if (fresh) {
      job_.made.timeframes.emplace_back();
    }
    return at->second;
  }

  void read_riders(gtfs_table& t) {
    auto const id = t.required("rider_category_id");
    auto const usual = t.optional("is_default_fare_category");
    while (t.next()) {
      auto const* const use = job_.map.rider(t[id]);
      if (t[usual] == "1") {
        riders_.emplace(t[id], std::nullopt);
      } else if (use == nullptr || !use->passenger) {
        t.reject("unknown_rider", std::string{t[id]});
      } else {
        riders_.emplace(t[id], use->passenger);
      }
    }
  }

  // One product has a row for each medium and rider: of the media the cheapest counts.
  void read_products(gtfs_table& t) {
    auto const id = t.required("fare_product_id");
    auto const price = t.required("amount");
    auto const money = t.required("currency");
    auto const rider = t.optional("rider_category_id");
    while (t.next()) {
      auto made = product{};
      auto const amount = parse_gtfs_price(t[price], job_.schedule.money);
      auto const* const use = job_.map.fare(t[id]);
      auto const who = riders_.find(t[rider]);
      if (!amount) {
        t.reject("bad_price", std::string{t[price]});
      } else if (t[money] != job_.schedule.money.text()) {
        t.reject("foreign_currency", std::string{t[money]});
      } else if (!t[rider].empty() && who == riders_.end()) {
        t.reject("unknown_rider", std::string{t[rider]});
      } else if (use != nullptr && use->used == gtfs_fare_map::entry::use::left_out) {
        t.reject("not_sold", std::string{t[id]});
      } else if (use != nullptr && !use->place_class.empty() &&
                 !job_.schedule.class_by_code(use->place_class)) {
        t.reject("unknown_class", use->place_class);
      } else {
        made.amount = *amount;
        made.passenger = who == riders_.end() ? std::nullopt : who->second;
        if (use != nullptr) {
          made.place_class = job_.schedule.class_by_code(use->place_class);
          made.passenger = made.passenger ? made.passenger : use->passenger;
        }
        add(t[id], made);
      }
    }
  }

  void add(std::string_view id, product const& made) {
    auto& rows = products_[std::string{id}];
    auto const same = std::ranges::find_if(rows, [&](product const& p) {
      return p.passenger == made.passenger && p.place_class == made.place_class;
    });
    if (same == rows.end()) {
      rows.push_back(made);
    } else {
      same->amount = std::min(same->amount, made.amount);
    }
  }

  std::int32_t leg_group(std::string_view id) {
    auto& groups = job_.made.leg_groups;
    auto const at = std::ranges::find(groups, id);
    if (at == groups.end()) {
      groups.emplace_back(id);
      return static_cast<std::int32_t>(groups.size()) - 1;
    }
    return static_cast<std::int32_t>(at - groups.begin());
  }

  void read_leg_rules(gtfs_table& t) {
    auto const group = t.optional("leg_group_id");
    auto const network = t.optional("network_id");
    auto const from = t.optional("from_area_id");
    auto const to = t.optional("to_area_id");
    auto const leaves = t.optional("from_timeframe_group_id");
    auto const reaches = t.optional("to_timeframe_group_id");
    auto const id = t.required("fare_product_id");
    auto const only = t.optional("transfer_only");
    auto const priority = t.optional("rule_priority");
    // Without priorities an empty field means: what no other rule names.
    auto const empty = priority ? kAnyArea : kUnlistedArea;
    while (t.next()) {
      auto made = area_fare{};
      made.from = t[from].empty() ? empty : places_.area(t[from]);
      made.to = t[to].empty() ? empty : places_.area(t[to]);
      auto const kinds = job_.known.networks.find(t[network]);
      auto const products = products_.find(t[id]);
      if (products == products_.end()) {
        t.reject("unknown_product", std::string{t[id]});
        continue;
      }
      if (t[only] == "1") {
        t.reject("transfer_only", std::string{t[id]});
        continue;
      }
      if (!t[network].empty() && kinds == job_.known.networks.end()) {
        t.reject("unknown_network", std::string{t[network]});
        continue;
      }
      made.network =
          t[network].empty() ? empty : places_.network(std::string{t[network]}, kinds->second);
      if (!t[leaves].empty()) made.departs = timeframe(t[leaves]);
      if (!t[reaches].empty()) made.arrives = timeframe(t[reaches]);
      made.priority = static_cast<std::int32_t>(
          std::min(parse_gtfs_number(t[priority]).value_or(0), 1'000'000'000U));
      made.leg_group = t[group].empty() ? -1 : leg_group(t[group]);
      for (auto const& p : products->second) {
        made.passenger = p.passenger;
        made.place_class = p.place_class;
        made.amount = p.amount;
        job_.made.fares.push_back(made);
      }
    }
  }

  void read_transfer_rules(gtfs_table& t) {
    auto const from = t.optional("from_leg_group_id");
    auto const to = t.optional("to_leg_group_id");
    auto const times = t.optional("transfer_count");
    auto const limit = t.optional("duration_limit");
    auto const clock = t.optional("duration_limit_type");
    auto const kind = t.required("fare_transfer_type");
    auto const id = t.optional("fare_product_id");
    while (t.next()) {
      auto const costs = parse_gtfs_number(t[kind]);
      auto const measured = parse_gtfs_number(t[clock]).value_or(0);
      auto const products = products_.find(t[id]);
      if (!costs || *costs > 2 || measured > 3) {
        t.reject("bad_transfer", std::string{t[kind]});
        continue;
      }
      if (!t[id].empty() && products == products_.end()) {
        t.reject("unknown_product", std::string{t[id]});
        continue;
      }
      auto made = transfer_fare{};
      made.from_group = t[from].empty() ? kAnyArea : leg_group(t[from]);
      made.to_group = t[to].empty() ? kAnyArea : leg_group(t[to]);
      made.count_max = t[times] == "-1" || t[times].empty()
                           ? -1
                           : static_cast<std::int32_t>(parse_gtfs_number(t[times]).value_or(1));
      made.duration_max_s =
          t[limit].empty() ? -1
                           : static_cast<std::int32_t>(parse_gtfs_number(t[limit]).value_or(0));
      made.measured = static_cast<transfer_fare::clock>(measured);
      made.costs = static_cast<transfer_fare::sum>(*costs);
      if (products != products_.end()) {
        made.amount = products->second.front().amount;
      }
      job_.made.transfers.push_back(made);
    }
  }

  gtfs_fare_job const& job_;
  gtfs_fare_places places_;
  std::map<std::string, std::uint32_t, std::less<>> timeframes_;
  std::map<std::string, std::optional<passenger_type>, std::less<>> riders_;
  std::map<std::string, std::vector<product>, std::less<>> products_;
};

}  // namespace

void read_fares_v2(gtfs_fare_job const& job) {
  v2_reader{job}.read();
}

}  // namespace chepiao
