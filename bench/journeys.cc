#include "bench/journeys.h"

#include <atomic>
#include <chrono>
#include <memory>
#include <stdexcept>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "bench/load/histogram.h"
#include "bench/load/random.h"
#include "catalog/routing/planner.h"
#include "platform/base/clock.h"
#include "server/common/bookable_legs.h"
#include "server/storage/catalogue.h"
#include "server/storage/data_folder.h"

namespace chepiao::bench {
namespace {

constexpr auto kDaysBefore = std::int32_t{5};
constexpr auto kDaysAfter = std::int32_t{8};
constexpr auto kAsked = std::int32_t{7};  // days from today

// Free counts of every departure in reach, and who changes them.
class market {
 public:
  market(timetable const& t, service_day date) : seats{t.services.size()} {
    for (auto const& s : t.services) {
      for (auto day = date + -kDaysBefore; day < date + kDaysAfter; day = day + 1) {
        if (t.runs({s.id, day})) {
          open(t, s, {s.id, day});
        }
      }
    }
  }

  // Someone buys and gives back a seat somewhere.
  void change() {
    auto& [counts, all] = written_[chance_.below(written_.size())];
    auto const from = chance_.below(all);
    auto const to = from + 1 + chance_.below(all - from);
    auto const whole = stretch_of(0, all);
    counts->take(0, whole, stretch_of(from, to));
    counts->give(0, whole, stretch_of(from, to));
  }

  availability seats;

 private:
  static stretch stretch_of(std::size_t from, std::size_t to) {
    return {static_cast<stop_index>(static_cast<std::uint16_t>(from)),
            static_cast<stop_index>(static_cast<std::uint16_t>(to))};
  }

  void open(timetable const& t, service const& s, departure_id id) {
    auto const how = chance_.below(3);
    auto shapes = std::vector<free_counts::class_shape>{};
    for (auto const& c : t.formation_of(s).classes) {
      auto const left = how == 0 ? 0 : how == 1 ? 1 : c.seats.size();
      shapes.push_back({c.place_class, static_cast<std::uint16_t>(left)});
    }
    auto made = std::make_shared<free_counts>(id.day, s.segments(), shapes);
    if (how == 1) {
      auto const from = chance_.below(s.segments());
      for (auto c = std::size_t{0}; c < shapes.size(); ++c) {
        made->take(c, stretch_of(0, s.segments()), stretch_of(from, from + 1));
      }
    }
    if (how == 2 && !shapes.empty()) {
      written_.emplace_back(made, s.segments());
    }
    seats.publish(id, std::move(made));
  }

  std::vector<std::pair<std::shared_ptr<free_counts>, std::size_t>> written_;
  load::random chance_{3};
};

struct ends {
  std::vector<station_id> from;
  std::vector<station_id> to;
};

std::vector<ends> any_stations(timetable const& t, std::uint64_t n) {
  auto chance = load::random{1};
  auto out = std::vector<ends>{};
  while (out.size() < n) {
    auto const pick = [&] { return static_cast<station_id>(chance.below(t.stations.size())); };
    out.push_back({{pick()}, {pick()}});
  }
  return out;
}

std::vector<ends> busy_stations(timetable const& t, std::uint64_t n) {
  auto calls = std::vector<station_id>{};
  for (auto const& s : t.services) {
    for (auto const& c : s.calls) {
      calls.push_back(c.at);
    }
  }
  auto chance = load::random{2};
  auto out = std::vector<ends>{};
  while (out.size() < n && !calls.empty()) {
    out.push_back({{calls[chance.below(calls.size())]}, {calls[chance.below(calls.size())]}});
  }
  return out;
}

// The same, each for all stations of its city.
std::vector<ends> whole_cities(timetable const& t, std::vector<ends> of) {
  auto const city_of = [&](std::vector<station_id>& stations) {
    auto const& city = t.stations[std::to_underlying(stations.front())].city;
    if (!city.empty()) {
      stations = resolve_place(t, city);
    }
  };
  for (auto& each : of) {
    city_of(each.from);
    city_of(each.to);
  }
  return of;
}

struct seen {
  load::histogram times;
  std::uint64_t answered = 0;
  std::uint64_t found = 0;
};

seen ask(planner const& plan,
         leg_filter const& filter,
         std::vector<ends> const& questions,
         service_day date,
         std::size_t changes) {
  auto out = seen{};
  for (auto const& [from, to] : questions) {
    auto const started = std::chrono::steady_clock::now();
    auto const got = plan({.from = from, .to = to, .date = date, .changes_max = changes}, filter);
    out.times.add(static_cast<load::nanos>((std::chrono::steady_clock::now() - started).count()));
    out.answered += got.empty() ? 0 : 1;
    out.found += got.size();
  }
  return out;
}

void add(figures& out, std::string const& name, seen const& s) {
  auto const ms = [](load::nanos n) { return static_cast<double>(n) / 1e6; };
  out.push_back({name + "_mean_ms", s.times.mean() / 1e6});
  out.push_back({name + "_p50_ms", ms(s.times.percentile(0.5))});
  out.push_back({name + "_p99_ms", ms(s.times.percentile(0.99))});
  out.push_back({name + "_max_ms", ms(s.times.max())});
}

}  // namespace

figures planned_journeys(std::filesystem::path const& data, journeys_run const& wish) {
  auto files = system_io{};
  auto const folder = app::data_folder{data};
  auto const for_sale = app::load_catalogue(files, folder.path());
  if (!for_sale) {
    throw std::runtime_error{"nothing to sell in " + data.string()};
  }
  auto const& t = *for_sale->schedule;
  auto const date = t.today(system_clock{}.now()) + kAsked;
  auto sold = market{t, date};
  auto const began = std::chrono::steady_clock::now();
  auto const plan = planner{t};
  auto const made = std::chrono::steady_clock::now();
  auto rules = selling_rules{.schedule = t, .prices = *for_sale->prices, .limits = {}};
  rules.limits.presale_days = kAsked + kDaysAfter + 1;
  auto const places = live_places{rules, {sales_channel::web, system_clock{}.now()}};
  auto const start = sale_start{t, rules.limits, places.now};
  auto const filter = leg_filter{api::bookable_legs{places, start, sold.seats}};
  auto const any = any_stations(t, wish.questions);
  auto const busy = busy_stations(t, wish.questions);
  auto const cities = whole_cities(t, busy);
  auto out = figures{};
  out.push_back({"planner_bytes", static_cast<double>(plan.bytes())});
  out.push_back(
      {"planner_made_ms", std::chrono::duration<double, std::milli>(made - began).count()});
  ask(plan, filter, {any.begin(), any.begin() + std::min<std::ptrdiff_t>(20, std::ssize(any))},
      date, wish.changes);
  auto const by_chance = ask(plan, filter, any, date, wish.changes);
  auto const by_traffic = ask(plan, filter, busy, date, wish.changes);
  add(out, "any", by_chance);
  auto const by_city = ask(plan, filter, cities, date, wish.changes);
  add(out, "busy", by_traffic);
  add(out, "cities", by_city);
  out.push_back({"any_answered", static_cast<double>(by_chance.answered)});
  out.push_back({"busy_answered", static_cast<double>(by_traffic.answered)});
  out.push_back({"cities_answered", static_cast<double>(by_city.answered)});
  out.push_back(
      {"journeys", static_cast<double>(by_chance.found + by_traffic.found + by_city.found)});
  {
    auto const writer = std::jthread{[&sold](std::stop_token const& stop) {
      while (!stop.stop_requested()) {
        sold.change();
      }
    }};
    add(out, "any_while_written", ask(plan, filter, any, date, wish.changes));
    add(out, "busy_while_written", ask(plan, filter, busy, date, wish.changes));
    add(out, "cities_while_written", ask(plan, filter, cities, date, wish.changes));
  }
  return out;
}

}  // namespace chepiao::bench
