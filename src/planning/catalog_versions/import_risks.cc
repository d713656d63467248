#include "planning/catalog_versions/import_risks.h"

#include <algorithm>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "catalog/fare/fare_periods.h"
#include "catalog/fare/native_tariff.h"
#include "catalog/fare/unpriced_services.h"
#include "catalog/timetable/calendar_math.h"
#include "catalog/timetable/call_times.h"
#include "catalog/timetable/formations.h"
#include "catalog/timetable/great_circle.h"
#include "catalog/timetable/lasting_keys.h"
#include "catalog/timetable/position.h"
#include "planning/catalog_versions/bundle_files.h"
#include "planning/catalog_versions/product_difference.h"
#include "platform/base/enum_table.h"
#include "platform/text/amount_text.h"
#include "sales/event/itinerary.h"

namespace chepiao {
namespace {

constexpr auto kStationMoveMaxM = 1000.0;
// A price whose decimal point has slipped changes at least so many times.
constexpr auto kFareChangeFactor = 10;
// In rows of a tariff looked at. Beyond it, rides are sampled.
constexpr auto kFareWorkMax = std::uint64_t{400'000'000};

void add_change(import_risk& risk, std::string en, std::string zh) {
  if (++risk.count <= import_risk::kListedMax) {
    risk.listed.push_back({std::move(en), std::move(zh)});
  }
}

bool is_absurd_change(minor_units had, minor_units has) {
  return count(has) * kFareChangeFactor < count(had) ||
         (had > minor_units{} && count(has) >= count(had) * kFareChangeFactor);
}

void add_deleted(changed_items const& items, import_risk& out) {
  for (auto const& each : items.listed) {
    if (each.change == changed_item::kind::removed) {
      add_change(out, each.name_en + " would be deleted", each.name + "将被删除");
    }
  }
}

// A service that runs before and after the import.
struct lasting_service {
  service const& was;
  service const& is;
  service_day day;  // the next on which it runs
};

class catalog_comparer {
 public:
  catalog_comparer(catalog_bundle const& in_force, catalog_bundle const& next, instant now)
      : in_force_{in_force},
        next_{next},
        before_{*in_force.schedule},
        after_{*next.schedule},
        today_{before_.today(now)} {
    auto by_key = std::map<std::string_view, service const*>{};
    for (auto const& run : after_.services) {
      if (!run.calls.empty()) by_key.emplace(usual_lasting_key(run), &run);
    }
    for (auto const& was : before_.services) {
      auto const heir = by_key.find(usual_lasting_key(was));
      auto const* is = after_.find(was.id);
      is = is == nullptr && heir != by_key.end() ? heir->second : is;
      if (was.calls.empty() || was.is_disputed || is == nullptr) {
        continue;
      }
      if (auto const day = next_running_day(after_.calendars[is->days], today_)) {
        lasting_.push_back({was, *is, *day});
      }
    }
  }

  import_risk fares() const {
    auto out = import_risk{.kind = risk_kind::fares};
    add_unconverted_products(out);
    add_deleted(product_difference(in_force_, next_), out);
    add_deleted(discount_difference(in_force_, next_), out);
    auto const& prices = *in_force_.prices;
    if (prices.assumed || !has_prices(prices)) {
      return out;
    }
    if (next_.prices->assumed) {
      add_change(out, "Assumed prices would replace the fares in force",
                 "现行票价将被估算票价取代");
      return out;
    }
    auto const is_same_tariff = encode_tariff(prices) == encode_tariff(*next_.prices);
    auto changed = std::vector<lasting_service>{};
    std::ranges::copy_if(lasting_, std::back_inserter(changed), [&](lasting_service const& each) {
      return !is_same_tariff || !is_priced_alike(each);
    });
    auto work = std::uint64_t{0};
    for (auto const& each : changed) {
      work += each.is.calls.size() * each.is.calls.size() *
              after_.formation_of(each.is).classes.size() * (50 + next_.prices->areas.fares.size());
    }
    for (auto const& each : changed) {
      auto const listed = out.count;
      compare_fares(each, 1 + work / kFareWorkMax, out);
      // The prices of a season that has not begun are compared too.
      if (auto const from = latest_prices_from(*next_.prices, each.day);
          from && out.count == listed) {
        compare_fares({each.was, each.is, *from}, 1 + work / kFareWorkMax, out);
      }
    }
    return out;
  }

  import_risk days(int days_on_sale) const {
    auto out = import_risk{.kind = risk_kind::days};
    auto const had = departures_by_date(before_, days_on_sale);
    auto const has = departures_by_date(after_, days_on_sale);
    for (auto i = std::size_t{0}; i < had.size(); ++i) {
      if (2 * has[i] < had[i]) {
        auto const date = to_text(today_ + static_cast<std::int32_t>(i));
        add_change(out,
                   fmt::format("{} would have {} departures instead of {}", date, has[i], had[i]),
                   fmt::format("{} 的班次将从 {} 个减少到 {} 个", date, had[i], has[i]));
      }
    }
    return out;
  }

  import_risk capacity() const {
    auto out = import_risk{.kind = risk_kind::capacity};
    for (auto const& each : lasting_) {
      auto const& was = before_.formation_of(each.was);
      auto const& is = after_.formation_of(each.is);
      auto const train = train_title(each.is.numbers);
      if (is.seat_count() < was.seat_count() && (!was.assumed || is.assumed)) {
        add_change(out,
                   fmt::format("{} would have {} seats instead of {}", train, is.seat_count(),
                               was.seat_count()),
                   fmt::format("{} 的座位将从 {} 个减少到 {} 个", train, was.seat_count(),
                               is.seat_count()));
      } else if (is.assumed && !was.assumed && is.name != was.name) {
        add_assumed(each.is, out);
      }
    }
    auto const is_assumed = [](timetable const& schedule) {
      return [&schedule](service const& run) {
        return !run.calls.empty() && !run.is_disputed && schedule.formation_of(run).assumed;
      };
    };
    if (!lasting_.empty() && std::ranges::none_of(before_.services, is_assumed(before_))) {
      auto known = std::set<service_id>{};
      for (auto const& each : lasting_) {
        known.insert(each.is.id);
      }
      for (auto const& run : after_.services) {
        if (is_assumed(after_)(run) && !known.contains(run.id)) {
          add_assumed(run, out);
        }
      }
    }
    add_deleted_spares(out);
    return out;
  }

  import_risk stations() const {
    auto out = import_risk{.kind = risk_kind::stations};
    for (auto i = std::size_t{0}; i < std::min(before_.stations.size(), after_.stations.size());
         ++i) {
      auto const& was = before_.stations[i];
      auto const& is = after_.stations[i];
      if (has_moved_far(was, is)) {
        auto const metres = great_circle_m(was.location.value(), is.location.value());
        add_change(
            out, fmt::format("{} ({}) would move by {:.1f} km", was.name, was.code, metres / 1000),
            fmt::format("{}（{}）的位置将移动 {:.1f} 公里", was.name, was.code, metres / 1000));
      }
    }
    return out;
  }

 private:
  void add_unconverted_products(import_risk& out) const {
    for (auto const& each : unconverted_products(in_force_, next_)) {
      auto const in = [&](currency money) {
        return fmt::format("{} {}", amount_text(each.amount, money), money.text());
      };
      add_change(out,
                 fmt::format("{} would cost {} instead of {}: amounts are not converted",
                             each.name.name_en, in(after_.money), in(before_.money)),
                 fmt::format("{}的金额不会换算，将从 {} 变为 {}", each.name.name_zh,
                             in(before_.money), in(after_.money)));
    }
  }

  bool is_priced_alike(lasting_service const& each) const {
    auto const place = [](call const& c) { return std::pair{c.at, c.distance_m}; };
    return each.was.kind == each.is.kind && each.was.route == each.is.route &&
           each.was.distance_usable == each.is.distance_usable &&
           std::ranges::equal(each.was.calls, each.is.calls, {}, place, place) &&
           std::ranges::equal(before_.formation_of(each.was).classes,
                              after_.formation_of(each.is).classes, {}, &class_seats::place_class,
                              &class_seats::place_class);
  }

  // Reports the first ride of the service that loses its fare, looking at every `stride`th.
  void compare_fares(lasting_service const& each, std::uint64_t stride, import_risk& out) const {
    auto common = std::vector<std::pair<stop_index, stop_index>>{};  // as it was and as it is
    auto old = each.was.calls.begin();
    for (auto stop = std::uint16_t{0}; stop <= each.is.segments(); ++stop) {
      auto const found =
          std::ranges::find(old, each.was.calls.end(), each.is.calls[stop].at, &call::at);
      if (found != each.was.calls.end()) {
        common.emplace_back(stop_index{static_cast<std::uint16_t>(found - each.was.calls.begin())},
                            stop_index{stop});
        old = std::next(found);
      }
    }
    auto ride = std::uint64_t{std::to_underlying(each.is.id)};
    for (auto from = std::size_t{0}; from < common.size(); ++from) {
      for (auto to = from + 1; to < common.size(); ++to) {
        if (ride++ % stride == 0 && loses_fare(each, common[from], common[to], out)) {
          return;
        }
      }
    }
  }

  bool loses_fare(lasting_service const& each,
                  std::pair<stop_index, stop_index> from,
                  std::pair<stop_index, stop_index> to,
                  import_risk& out) const {
    auto const& boarding = each.is.calls[position(from.second)];
    auto const& alighting = each.is.calls[position(to.second)];
    if (!boarding.boards || !alighting.alights) {
      return false;
    }
    auto had_any = false;
    auto has_any = false;
    auto fall = std::optional<std::pair<minor_units, std::optional<minor_units>>>{};
    auto const price_after = [&](place_class_id id) {
      return ride_price(*next_.prices, after_, each.is, each.day, from.second, to.second, id);
    };
    for (auto const& seats : before_.formation_of(each.was).classes) {
      auto const had = ride_price(*in_force_.prices, before_, each.was, each.day, from.first,
                                  to.first, seats.place_class);
      had_any |= had.has_value();
      if (had && after_.seats_of(each.is, seats.place_class) != nullptr) {
        auto const has = price_after(seats.place_class);
        has_any |= has.has_value();
        if (!has || (before_.money == after_.money && is_absurd_change(*had, *has))) {
          fall = {*had, has};
        }
      }
    }
    if (!fall && (!had_any || has_any ||
                  std::ranges::any_of(after_.formation_of(each.is).classes, [&](auto const& seats) {
                    return price_after(seats.place_class).has_value();
                  }))) {
      return false;
    }
    auto const train = train_title(each.is.numbers);
    auto const& a = after_.find(boarding.at)->name;
    auto const& b = after_.find(alighting.at)->name;
    if (fall && fall->second) {
      auto const had = amount_text(fall->first, before_.money);
      auto const has = amount_text(*fall->second, after_.money);
      add_change(out,
                 fmt::format("{} from {} to {} would cost {} instead of {}", train, a, b, has, had),
                 fmt::format("{} 从{}到{}的票价将从 {} 变为 {}", train, a, b, had, has));
    } else {
      add_change(out, fmt::format("{} would lose a fare from {} to {}", train, a, b),
                 fmt::format("{} 从{}到{}将缺少票价", train, a, b));
    }
    return true;
  }

  // By the date on which they leave, so that it does not matter how their days are counted.
  std::vector<std::size_t> departures_by_date(timetable const& schedule, int days) const {
    auto out = std::vector<std::size_t>(static_cast<std::size_t>(days));
    for (auto const& run : schedule.services) {
      for (auto i = 0; !run.calls.empty() && i < days; ++i) {
        auto const day = today_ + (i - departure_s(run.calls.front()) / kDayLengthS);
        out[static_cast<std::size_t>(i)] += schedule.calendars[run.days].runs_on(day) ? 1U : 0U;
      }
    }
    return out;
  }

  void add_assumed(service const& run, import_risk& out) const {
    auto const train = train_title(run.numbers);
    auto const& coaches = after_.formation_of(run);
    add_change(out,
               fmt::format("{} would be sold with the assumed vehicle {} of {} seats", train,
                           coaches.name, coaches.seat_count()),
               fmt::format("{} 将按推测的车型 {}（{} 个座位）售票", train, coaches.name,
                           coaches.seat_count()));
  }

  // Those in use are judged by the seats of their services.
  void add_deleted_spares(import_risk& out) const {
    auto const usual = formation_catalog::built_in();
    auto used = std::set<std::string_view>{};
    for (auto const& run : before_.services) {
      if (!run.calls.empty()) {
        used.insert(before_.formation_of(run).name);
      }
    }
    for (auto const& each : before_.formations) {
      if (!used.contains(each.name) && !usual.has(each.name) &&
          !after_.formation_called(each.name)) {
        add_change(out, fmt::format("The vehicle {} would be deleted", each.name),
                   fmt::format("车型 {} 将被删除", each.name));
      }
    }
  }

  catalog_bundle const& in_force_;
  catalog_bundle const& next_;
  timetable const& before_;
  timetable const& after_;
  service_day today_;
  std::vector<lasting_service> lasting_;
};

}  // namespace

bool has_moved_far(station const& was, station const& is) {
  return was.location && is.location && !was.is_deleted &&
         great_circle_m(*was.location, *is.location) > kStationMoveMaxM;
}

std::string_view name_of(risk_kind kind) {
  return enum_entry(kRiskNames, kind);
}

std::optional<accepted_risks> risks_named(std::span<std::string const> names) {
  auto out = accepted_risks{};
  for (auto const& name : names) {
    if (name != "all" && std::ranges::count(kRiskNames, name) == 0) {
      return std::nullopt;
    }
    for (auto i = std::size_t{0}; i < kRiskNames.size(); ++i) {
      if (name == "all" || name == kRiskNames[i]) {
        out.insert(static_cast<risk_kind>(i));
      }
    }
  }
  return out;
}

std::vector<std::string> names_of(accepted_risks const& risks) {
  auto out = std::vector<std::string>{};
  for (auto const kind : risks) {
    out.emplace_back(name_of(kind));
  }
  return out;
}

seconds import_guard::ticket_shift_max() const {
  return accepted.contains(risk_kind::tickets) ? seconds::max() : kTicketShiftMax;
}

std::vector<import_risk> import_guard::compare(catalog_bundle const& in_force,
                                               catalog_bundle const& next,
                                               instant now,
                                               int days_on_sale) const {
  auto const comparer = catalog_comparer{in_force, next, now};
  auto out = std::vector{comparer.fares(), comparer.days(days_on_sale), comparer.capacity(),
                         comparer.stations()};
  std::erase_if(out, [](import_risk const& risk) { return risk.count == 0; });
  for (auto& risk : out) {
    risk.is_accepted = accepted.contains(risk.kind);
  }
  return out;
}

void import_guard::add_moved_tickets(catalog_impact const& impact,
                                     std::vector<import_risk>& risks) const {
  if (impact.ticket_shift <= kTicketShiftMax) {
    return;
  }
  auto& risk = risks.emplace_back(import_risk{
      .kind = risk_kind::tickets, .is_accepted = accepted.contains(risk_kind::tickets)});
  for (auto const& each : impact.listed) {
    if (each.ticket_shift > kTicketShiftMax) {
      auto const minutes = std::chrono::ceil<std::chrono::minutes>(each.ticket_shift).count();
      auto const date = to_text(each.departure.day);
      add_change(risk,
                 fmt::format("Tickets for {} on {} would move by up to {} minutes", each.train,
                             date, minutes),
                 fmt::format("{} {} 的车票时刻将变动多达 {} 分钟", date, each.train, minutes));
    }
  }
}

bool are_accepted(std::span<import_risk const> risks) {
  return std::ranges::all_of(risks, &import_risk::is_accepted);
}

}  // namespace chepiao
