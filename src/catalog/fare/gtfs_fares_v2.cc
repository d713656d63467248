#include <algorithm>
#include <limits>
#include <set>

#include "catalog/fare/gtfs_fare_tables.h"
#include "catalog/import/gtfs_value.h"
#include "platform/text/ascii.h"

namespace chepiao {
namespace {

constexpr auto kRowsMax = std::uint64_t{1'000'000};
constexpr auto kSecondsOfDay = std::int32_t{86'400};
constexpr auto kInt32Max = std::int64_t{std::numeric_limits<std::int32_t>::max()};

template <typename Value>
using by_fare_id = std::map<std::string, Value, std::less<>>;

std::string id_in(gtfs_table const& t, gtfs_table::column column) {
  return std::string{without_zero_decimals(t[column])};
}

class v2_reader {
 public:
  explicit v2_reader(gtfs_fare_job const& job)
      : job_{job}, feed_{job.known.feed}, places_{job.made} {
    for (auto const& route : feed_.routes.all()) {
      if (!route.network.empty()) {
        networks_[std::string{without_zero_decimals(route.network)}].push_back(route.id);
      }
    }
  }

  void read() {
    table("route_networks.txt", &v2_reader::read_route_networks);
    table("areas.txt", &v2_reader::read_areas);
    table("stop_areas.txt", &v2_reader::read_stop_areas);
    table("timeframes.txt", &v2_reader::read_timeframes);
    table("rider_categories.txt", &v2_reader::read_riders);
    table("fare_products.txt", &v2_reader::read_products);
    table("fare_leg_rules.txt", &v2_reader::read_leg_rules);
    table("fare_leg_join_rules.txt", &v2_reader::read_join_rules);
    table("fare_transfer_rules.txt", &v2_reader::read_transfer_rules);
  }

 private:
  struct leg_columns {
    gtfs_table::column network;
    gtfs_table::column from;
    gtfs_table::column to;
    gtfs_table::column leaves;
    gtfs_table::column reaches;
    gtfs_table::column priority;
  };

  void table(std::string_view name, void (v2_reader::*read_rows)(gtfs_table&)) {
    job_.input.read(name, kRowsMax, [&](gtfs_table& t) { (this->*read_rows)(t); });
  }

  void read_route_networks(gtfs_table& t) {
    auto const route = t.required("route_id");
    auto const network = t.required("network_id");
    while (t.next()) {
      if (auto const at = feed_.routes.find(t[route]); !at) {
        t.reject("unknown_route", t.problem(route, "is not in routes.txt"));
      } else if (t.has_id(network)) {
        networks_[id_in(t, network)].push_back(feed_.routes[*at].id);
      }
    }
  }

  void read_areas(gtfs_table& t) {
    auto const area = t.required("area_id");
    while (t.next()) {
      if (t.has_id(area)) {
        places_.area(t[area]);
      }
    }
  }

  void read_stop_areas(gtfs_table& t) {
    auto const area = t.required("area_id");
    auto const stop = t.required("stop_id");
    while (t.next()) {
      if (!t.has_id(area)) {
        continue;
      }
      places_.area(t[area]);
      if (auto const station = station_in(t, stop)) {
        places_.put_in(t[area], *station);
      }
    }
  }

  // Nothing when the row has been rejected or ignored.
  std::optional<station_id> station_in(gtfs_table& t, gtfs_table::column stop) const {
    auto const at = feed_.stops.find(t[stop]);
    if (!at) {
      t.reject("orphan_stop", t.problem(stop, "is not in stops.txt"));
      return std::nullopt;
    }
    if (!job_.known.stations[*at]) {
      t.ignore("stop_not_served", t.problem(stop, "has no services"));
    }
    return job_.known.stations[*at];
  }

  void read_timeframes(gtfs_table& t) {
    auto const id = t.required("timeframe_group_id");
    auto const from = t.optional("start_time");
    auto const until = t.optional("end_time");
    auto const service = t.required("service_id");
    while (t.next()) {
      auto const begins = t[from].empty() ? 0 : parse_time(t[from]);
      auto const ends = t[until].empty() ? kSecondsOfDay : parse_time(t[until]);
      auto const days = feed_.services.find(t[service]);
      if (!begins) {
        t.reject("bad_time", t.problem(from, begins.error()));
      } else if (!ends || *ends > kSecondsOfDay || *ends <= *begins) {
        t.reject("bad_time",
                 t.problem(until, ends ? "is not between start_time and 24:00:00" : ends.error()));
      } else if (!days) {
        t.reject("unknown_service",
                 t.problem(service, "is not in calendar.txt or calendar_dates.txt"));
      } else {
        auto& groups = job_.made.timeframes;
        auto const [at, fresh] =
            timeframes_.emplace(id_in(t, id), static_cast<std::uint32_t>(groups.size()));
        if (fresh) {
          groups.emplace_back();
        }
        groups[at->second].push_back(
            {.from_s = *begins, .until_s = *ends, .days = feed_.services[*days]});
      }
    }
  }

  void read_riders(gtfs_table& t) {
    auto const id = t.required("rider_category_id");
    auto const name = t.optional("rider_category_name");
    auto const usual = t.optional("is_default_fare_category");
    while (t.next()) {
      auto const is_default = t[usual].empty() ? false : parse_flag(t[usual]);
      auto const* use = job_.map.rider(t[id]);
      for (auto const text : {t[id], t[name]}) {
        use = use != nullptr || text.empty() ? use : job_.map.rider(lower_case(text));
      }
      if (!is_default) {
        t.reject("bad_default_rider", t.problem(usual, "is not 0 or 1"));
        riders_left_out_.insert(id_in(t, id));
      } else if (*is_default) {
        riders_.emplace(id_in(t, id), nullptr);
      } else if (use == nullptr || (!use->passenger && use->category.empty())) {
        t.ignore("unknown_rider", t.problem(id, "is not a passenger type that is sold"));
        riders_left_out_.insert(id_in(t, id));
      } else {
        riders_.emplace(id_in(t, id), use);
      }
    }
  }

  // One product has a row for each medium and rider: of the media the cheapest counts.
  void read_products(gtfs_table& t) {
    auto const at = gtfs_price_columns{t.required("fare_product_id"), t.required("amount"),
                                       t.required("currency")};
    auto const rider = t.optional("rider_category_id");
    while (t.next()) {
      auto& prices = products_[id_in(t, at.id)];
      auto const who = riders_.find(id_in(t, rider));
      if (riders_left_out_.contains(id_in(t, rider))) {
        t.ignore("unknown_rider", t.problem(rider, "is not a passenger type that is sold"));
      } else if (!t[rider].empty() && who == riders_.end()) {
        t.reject("unknown_rider", t.problem(rider, "is not in rider_categories.txt"));
      } else if (auto price = read_gtfs_price(t, at, job_)) {
        if (who != riders_.end() && who->second != nullptr) {
          price->passenger = who->second->passenger;
          price->category = who->second->category;
        }
        add(prices, *price);
      }
    }
  }

  static void add(std::vector<gtfs_price>& prices, gtfs_price const& made) {
    auto const same = std::ranges::find_if(prices, [&](gtfs_price const& p) {
      return p.passenger == made.passenger && p.category == made.category &&
             p.place_class == made.place_class;
    });
    if (same == prices.end()) {
      prices.push_back(made);
    } else {
      same->amount = std::min(same->amount, made.amount);
    }
  }

  // Null when the row has been rejected or ignored.
  std::vector<gtfs_price> const* product_in(gtfs_table& t, gtfs_table::column id) {
    auto const found = products_.find(id_in(t, id));
    if (found == products_.end()) {
      t.reject("unknown_product", t.problem(id, "is not in fare_products.txt"));
      return nullptr;
    }
    if (found->second.empty()) {
      t.ignore("fare_left_out", t.problem(id, "is left out"));
      return nullptr;
    }
    return &found->second;
  }

  std::int32_t leg_group(std::string const& id) {
    auto& groups = job_.made.leg_groups;
    auto const [at, fresh] = leg_groups_.emplace(id, static_cast<std::int32_t>(groups.size()));
    if (fresh) {
      groups.push_back(id);
    }
    return at->second;
  }

  // The conditions of a leg rule. Nothing when the row has been rejected.
  std::optional<area_fare> leg_in(gtfs_table& t, leg_columns const& at) {
    // Without priorities an empty field means: what no other rule names.
    auto const empty = at.priority ? kAnyArea : kUnlistedArea;
    auto made = area_fare{};
    made.network = empty;
    if (!t[at.network].empty()) {
      auto const routes = networks_.find(id_in(t, at.network));
      if (routes == networks_.end()) {
        t.reject("unknown_network", t.problem(at.network, "has no routes"));
        return std::nullopt;
      }
      made.network = places_.network(routes->first, routes->second);
    }
    for (auto const& [column, area] : {std::pair{at.from, &made.from}, {at.to, &made.to}}) {
      auto const known = t[column].empty() ? empty : places_.known_area(t[column]);
      if (!known) {
        t.reject("unknown_area", t.problem(column, "is not in areas.txt or stop_areas.txt"));
        return std::nullopt;
      }
      *area = *known;
    }
    for (auto const& [column, group] :
         {std::pair{at.leaves, &made.departs}, {at.reaches, &made.arrives}}) {
      if (t[column].empty()) {
        continue;
      }
      auto const known = timeframes_.find(id_in(t, column));
      if (known == timeframes_.end()) {
        t.reject("unknown_timeframe", t.problem(column, "has no usable row in timeframes.txt"));
        return std::nullopt;
      }
      *group = known->second;
    }
    auto const priority = t.whole(at.priority, 0, kInt32Max, 0, "bad_priority");
    if (!priority) {
      return std::nullopt;
    }
    made.priority = static_cast<std::int32_t>(*priority);
    return made;
  }

  void read_leg_rules(gtfs_table& t) {
    auto const unknown = unknown_conditions{t, "fare_leg_rules.txt"};
    auto const at = leg_columns{t.optional("network_id"),
                                t.optional("from_area_id"),
                                t.optional("to_area_id"),
                                t.optional("from_timeframe_group_id"),
                                t.optional("to_timeframe_group_id"),
                                t.optional("rule_priority")};
    auto const group = t.optional("leg_group_id");
    auto const id = t.required("fare_product_id");
    auto const only = t.optional("transfer_only");
    while (t.next()) {
      unknown.refuse_if_filled();
      auto const transfer_only = t.whole(only, 0, 1, 0, "bad_transfer");
      if (transfer_only == 1) {
        t.ignore("transfer_only", "the rule is for no journey of its own");
      }
      auto made = transfer_only == 0 ? leg_in(t, at) : std::nullopt;
      auto const* const prices = made ? product_in(t, id) : nullptr;
      if (prices == nullptr) {
        continue;
      }
      if (std::ranges::any_of(*prices, [](auto const& p) { return p.amount < minor_units{}; })) {
        t.reject("bad_price",
                 t.problem(id, "has a negative amount, which only a transfer may have"));
        continue;
      }
      made->leg_group = t[group].empty() ? -1 : leg_group(id_in(t, group));
      for (auto const& p : *prices) {
        made->passenger = p.passenger;
        made->category = p.category;
        job_.fare_ids.push_back(p.id);
        made->place_class = p.place_class;
        made->amount = p.amount;
        job_.made.fares.push_back(*made);
      }
    }
  }

  // A network that no leg rule names keeps the fares of unlisted ones, although it is listed now.
  std::int32_t joined_network(std::string const& id) {
    auto& fares = job_.made.fares;
    auto const listed = job_.made.networks.size();
    auto const network = places_.network(id, networks_.at(id));
    auto const written = job_.made.networks.size() > listed ? fares.size() : 0;
    for (auto i = std::size_t{0}; i < written; ++i) {
      if (fares[i].network == kUnlistedArea) {
        fares.emplace_back(area_fare{fares[i]}).network = network;
      }
    }
    if (fares.size() > kRowsMax) {
      throw unusable_feed{"unreadable_fares",
                          "fare_leg_join_rules.txt: its networks have over 1,000,000 fares"};
    }
    return network;
  }

  void read_join_rules(gtfs_table& t) {
    auto const network = t.required("from_network_id");
    auto const onward = t.required("to_network_id");
    auto const from = t.optional("from_stop_id");
    auto const to = t.optional("to_stop_id");
    while (t.next()) {
      auto const id = id_in(t, network);
      if (!networks_.contains(id)) {
        t.reject("unknown_network", t.problem(network, "has no routes"));
      } else if (id_in(t, onward) != id) {
        t.reject("bad_transfer", t.problem(onward, "must be the same as from_network_id"));
      } else if (t[from].empty() != t[to].empty()) {
        t.reject("bad_transfer", "from_stop_id and to_stop_id must both be filled, or neither");
      } else if (t[from].empty()) {
        job_.made.joins.push_back({.network = joined_network(id)});
      } else if (auto const ends = station_in(t, from)) {
        if (auto const begins = station_in(t, to)) {
          job_.made.joins.push_back({joined_network(id), std::pair{*ends, *begins}});
        }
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
    constexpr auto kReason = "bad_transfer";
    while (t.next()) {
      auto const costs = t.whole(kind, 0, 2, std::nullopt, kReason);
      auto const measured = costs ? t.whole(clock, 0, 3, 0, kReason) : std::nullopt;
      auto const count_max = measured ? t.whole(times, -1, kInt32Max, -1, kReason) : std::nullopt;
      auto const duration = count_max ? t.whole(limit, 0, kInt32Max, -1, kReason) : std::nullopt;
      if (!duration) {
        continue;
      }
      auto made = transfer_fare{};
      if (!t[id].empty()) {
        auto const* const prices = product_in(t, id);
        if (prices == nullptr) {
          continue;
        }
        auto const for_adults = std::ranges::find_if(*prices, [](gtfs_price const& p) {
          return p.passenger.value_or(passenger_type::adult) == passenger_type::adult &&
                 p.category.empty();
        });
        if (for_adults == prices->end()) {
          t.ignore("fare_left_out", t.problem(id, "has no price for adults"));
          continue;
        }
        made.amount = for_adults->amount;
      }
      made.from_group = t[from].empty() ? kAnyArea : leg_group(id_in(t, from));
      made.to_group = t[to].empty() ? kAnyArea : leg_group(id_in(t, to));
      made.count_max = static_cast<std::int32_t>(*count_max);
      made.duration_max_s = static_cast<std::int32_t>(*duration);
      made.measured = static_cast<transfer_fare::clock>(*measured);
      made.costs = static_cast<transfer_fare::sum>(*costs);
      job_.made.transfers.push_back(made);
    }
  }

  gtfs_fare_job const& job_;
  gtfs_feed const& feed_;
  gtfs_fare_places places_;
  by_fare_id<std::vector<std::string>> networks_;  // their route ids
  by_fare_id<std::uint32_t> timeframes_;
  by_fare_id<std::int32_t> leg_groups_;
  by_fare_id<gtfs_fare_map::entry const*> riders_;  // null: the default one
  std::set<std::string, std::less<>> riders_left_out_;
  by_fare_id<std::vector<gtfs_price>> products_;  // empty: all its rows are left out
};

}  // namespace

void read_fares_v2(gtfs_fare_job const& job) {
  v2_reader{job}.read();
}

}  // namespace chepiao
