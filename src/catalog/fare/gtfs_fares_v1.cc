#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "catalog/fare/gtfs_fare_tables.h"
#include "platform/text/scan.h"

namespace chepiao {
namespace {

constexpr auto kFareRulesMax = std::uint64_t{1'000'000};
constexpr auto kZonesOfFareMax = std::size_t{256};

class v1_reader {
 public:
  explicit v1_reader(gtfs_fare_job const& job)
      : job_{job}, feed_{job.known.feed}, places_{job.made}, agency_routes_(feed_.agencies.size()) {
    for (auto const& route : feed_.routes.all()) {
      agency_routes_[route.agency].push_back(route.id);
    }
  }

  void read() {
    for (auto const& [zone, stations] : job_.known.zones) {
      places_.area(zone);
      for (auto const station : stations) {
        places_.put_in(zone, station);
      }
    }
    job_.input.read("fare_attributes.txt", kFareRulesMax,
                    [&](gtfs_table& table) { read_attributes(table); });
    job_.input.read("fare_rules.txt", kFareRulesMax, [&](gtfs_table& table) { read_rules(table); });
    auto fares_of_agency = std::map<std::optional<std::uint32_t>, std::size_t>{};
    for (auto const& each : fares_.all()) {
      ++fares_of_agency[each.agency];
    }
    for (auto const& each : fares_.all()) {
      if (!each.ruled && fares_of_agency[each.agency] > 1 && !each.price.place_class &&
          !each.price.passenger && each.price.category.empty()) {
        job_.input.report().note(
            {job_.input.file_of("fare_attributes.txt"), each.line, "fare_without_rule",
             fmt::format("fare {} has no rule, so it is charged wherever it is the lowest",
                         each.id)});
      }
      add_fare(each);
    }
  }

 private:
  // The conditions of a row of fare_rules.txt, apart from contains_id.
  struct scope {
    std::optional<std::uint32_t> route;
    std::int32_t from = kAnyArea;
    std::int32_t to = kAnyArea;

    auto operator<=>(scope const&) const = default;
  };

  struct fare {
    std::string id;
    gtfs_price price;
    std::optional<std::uint32_t> agency;  // none: any
    std::uint32_t line = 0;
    std::optional<transfer_fare> transfer{};          // without its groups; none: no transfers
    bool ruled = false;                               // also by rules that were rejected
    std::map<scope, std::set<std::int32_t>> rules{};  // with their contains_id zones
    bool lost_zone = false;                           // a rule with a contains_id was rejected
  };

  struct rule_columns {
    gtfs_table::column route;
    gtfs_table::column origin;
    gtfs_table::column destination;
    gtfs_table::column contains;
  };

  void read_attributes(gtfs_table& table) {
    auto const at = gtfs_price_columns{table.required("fare_id"), table.required("price"),
                                       table.optional("currency_type")};
    auto const agency = table.optional("agency_id");
    auto const transfers = table.optional("transfers");
    auto const duration = table.optional("transfer_duration");
    auto const leave_out = std::function<void()>{[&] { left_out_.emplace(table[at.id]); }};
    // With one agency, every fare is its own.
    auto const by_agency = feed_.agencies.size() > 1;
    while (table.next(leave_out)) {
      auto const price = read_gtfs_price(table, at, job_);
      auto const names_agency = by_agency && !table[agency].empty();
      auto const owner = names_agency ? feed_.agencies.find(table[agency]) : std::nullopt;
      if (!price) {
        leave_out();
      } else if (price->amount < minor_units{}) {
        table.reject("bad_price", table.problem(at.amount, "is negative"));
        leave_out();
      } else if (names_agency && !owner) {
        table.reject("orphan_agency", table.problem(agency, "is not in agency.txt"));
        leave_out();
      } else {
        table.add_row(fares_, at.id,
                      fare{std::string{table[at.id]}, *price, owner, table.line(),
                           transfer_in(table, transfers, duration)},
                      "duplicate_fare");
      }
    }
  }

  // An empty value means any number of transfers. Without the column, or with a value that cannot
  // be read, the fare still sells, but for one leg.
  static std::optional<transfer_fare> transfer_in(gtfs_table const& table,
                                                  gtfs_table::column transfers,
                                                  gtfs_table::column duration) {
    auto const limit_in = [&](gtfs_table::column column) {
      return table[column].empty()
                 ? -1
                 : std::max(parse_integer<std::int32_t>(table[column]).value_or(0), 0);
    };
    auto const made = transfer_fare{.count_max = limit_in(transfers),
                                    .duration_max_s = limit_in(duration),
                                    .measured = transfer_fare::clock::departure_to_departure,
                                    .costs = transfer_fare::sum::through};
    auto const is_allowed = transfers && made.count_max != 0 && made.duration_max_s != 0;
    return is_allowed ? std::optional{made} : std::nullopt;
  }

  // The leg group of a fare that includes transfers, or -1.
  std::int32_t add_transfer(fare const& each) {
    if (!each.transfer) {
      return -1;
    }
    auto& made = job_.made.transfers.emplace_back(*each.transfer);
    made.from_group = made.to_group = static_cast<std::int32_t>(job_.made.leg_groups.size());
    job_.made.leg_groups.push_back(each.id);
    return made.from_group;
  }

  void read_rules(gtfs_table& table) {
    auto const unknown = unknown_conditions{table, "fare_rules.txt"};
    auto const id = table.required("fare_id");
    auto const at = rule_columns{table.optional("route_id"), table.optional("origin_id"),
                                 table.optional("destination_id"), table.optional("contains_id")};
    // A fare that loses its only rule would apply to every journey.
    auto const refuse = std::function<void()>{[&] {
      throw unusable_feed{"unreadable_fares",
                          fmt::format("{}: {}", table.location(), table.reader().problem())};
    }};
    while (table.next(refuse)) {
      unknown.refuse_if_filled();
      if (auto const found = fares_.find(table[id])) {
        auto& ruled = fares_[*found];
        ruled.ruled = true;
        if (!add_rule(table, at, ruled) && !table[at.contains].empty()) {
          ruled.lost_zone = true;
        }
      } else if (left_out_.contains(table[id])) {
        table.ignore("fare_left_out", table.problem(id, "is left out"));
      } else {
        table.reject("orphan_fare", table.problem(id, "is not in fare_attributes.txt"));
      }
    }
  }

  bool add_rule(gtfs_table& table, rule_columns const& at, fare& to) {
    auto made = scope{};
    auto through = kAnyArea;
    for (auto const& [column, area] :
         {std::pair{at.origin, &made.from}, {at.destination, &made.to}, {at.contains, &through}}) {
      auto const known = table[column].empty() ? kAnyArea : places_.known_area(table[column]);
      if (!known) {
        table.reject("unknown_zone_id", table.problem(column, "is not a zone_id of stops.txt"));
        return false;
      }
      *area = *known;
    }
    if (!table[at.route].empty()) {
      made.route = feed_.routes.find(table[at.route]);
      if (!made.route) {
        table.reject("unknown_route", table.problem(at.route, "is not in routes.txt"));
        return false;
      }
      if (to.agency && feed_.routes[*made.route].agency != *to.agency) {
        table.reject("route_of_other_agency",
                     table.problem(at.route, "belongs to another agency than the fare"));
        return false;
      }
    }
    auto& zones = to.rules[made];
    if (through != kAnyArea) {
      if (zones.size() == kZonesOfFareMax) {
        table.reject("contains_id", fmt::format("more than {} zones", kZonesOfFareMax));
        return false;
      }
      zones.insert(through);
    }
    return true;
  }

  // A contains_id without ends restricts the fare's other rules, if it has any, and is no
  // alternative to them.
  void add_fare(fare const& each) {
    if (each.lost_zone) {
      return;
    }
    auto rules = each.rules;
    if (!each.ruled) {
      rules[scope{}];
    }
    auto restricting = std::set<scope>{};
    for (auto& [rule, zones] : rules) {
      for (auto const& wider : {scope{.route = rule.route}, scope{.route = {}}}) {
        auto const found = each.rules.find(wider);
        if (zones.empty() && found != each.rules.end() && !found->second.empty()) {
          zones = found->second;
          restricting.insert(wider);
        }
      }
    }
    auto const leg_group = add_transfer(each);
    auto of_any_agency = false;
    for (auto const& [rule, zones] : rules) {
      if (restricting.contains(rule)) {
        continue;
      }
      auto& made = job_.made.fares.emplace_back();
      made.from = rule.from;
      made.to = rule.to;
      made.network = network_of(rule.route, each.agency);
      made.place_class = each.price.place_class;
      made.passenger = each.price.passenger;
      made.category = each.price.category;
      job_.fare_ids.push_back(each.id);
      made.leg_group = leg_group;
      made.amount = each.price.amount;
      made.through.assign(zones.begin(), zones.end());
      of_any_agency = of_any_agency || made.network == kAnyArea;
    }
    if (of_any_agency && feed_.agencies.size() > 1) {
      job_.input.report().repair(
          {job_.input.file_of("fare_attributes.txt"), each.line, "agency_missing",
           fmt::format("fare {} has no agency_id and is applied to every agency", each.id)});
    }
  }

  std::int32_t network_of(std::optional<std::uint32_t> route, std::optional<std::uint32_t> agency) {
    if (route) {
      auto const& id = feed_.routes[*route].id;
      return places_.network("route " + id, {id});
    }
    return agency ? places_.network(fmt::format("agency {}", *agency), agency_routes_[*agency])
                  : kAnyArea;
  }

  gtfs_fare_job const& job_;
  gtfs_feed const& feed_;
  gtfs_fare_places places_;
  std::vector<std::vector<std::string>> agency_routes_;
  gtfs_rows<fare> fares_;
  std::set<std::string, std::less<>> left_out_;
};

}  // namespace

void read_fares_v1(gtfs_fare_job const& job) {
  v1_reader{job}.read();
}

}  // namespace chepiao
