#include "sim/catalog/random_version.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <utility>

#include <fmt/format.h>

namespace chepiao::sim::catalog {
namespace {

constexpr auto kStations = 9;
constexpr auto kStopsMax = std::size_t{8};
constexpr auto kMinuteS = 60;
constexpr auto kDwellS = 2 * kMinuteS;
constexpr auto kSegmentS = 40 * kMinuteS;

service_plan train(std::string number,
                   std::vector<std::uint32_t> const& stations,
                   std::int32_t departs_minute,
                   std::uint32_t formation) {
  auto out = service_plan{
      .number = std::move(number), .stops = {}, .formation = formation, .days = {true, true, true}};
  auto at_s = departs_minute * kMinuteS;
  for (auto const station : stations) {
    out.stops.push_back(
        {.station = station_id{station}, .arrives_s = at_s - kDwellS, .departs_s = at_s});
    at_s += kSegmentS;
  }
  return out;
}

// The changes that a version can make to one plan.
class editor {
 public:
  editor(plan& p, dice& random) : plan_{p}, random_{random}, id_{pick_service()} {}

  void change_fare() { plan_.minor_per_segment = std::int64_t{500} * (1 + pick(4)); }
  void change_threshold() { plan_.fee_free_shift = seconds{15 * kMinuteS * (1 + pick(3))}; }
  void change_standing() { plan_.standing_percent = static_cast<std::uint8_t>(25 * pick(3)); }
  void rename_station() { any_of(plan_.station_names) += "'"; }
  void renumber() { service().number = new_number(); }
  void change_formation() { service().formation = index_in(plan_.formations); }
  void rename_formation() { any_of(plan_.formations).name += "'"; }
  void remove_service() { service().stops.clear(); }

  void resize_coach() {
    auto& coach = any_of(plan_.formations).coaches.front();
    coach.seats = static_cast<std::uint16_t>(2 + pick(6));
    coach.first_label = static_cast<std::uint16_t>(pick(3));
  }

  // The whole run, or from one stop on; often by exactly a threshold or a minute less.
  void retime() {
    static constexpr auto kMinutes = std::array{1, 14, 15, 16, 29, 30, 44, 45, 120, 300};
    auto& stops = service().stops;
    auto const from = random_.percent(50) ? 0 : index_in(stops);
    auto shift_s = any_of(kMinutes) * kMinuteS;
    if (from == 0 && stops.front().arrives_s > shift_s && random_.percent(50)) {
      shift_s = -shift_s;
    }
    for (auto i = std::size_t{from}; i < stops.size(); ++i) {
      stops[i].arrives_s += shift_s;
      stops[i].departs_s += shift_s;
    }
  }

  // Any station will do, so some routes get a loop.
  void add_stop() {
    auto& stops = service().stops;
    auto const at = std::size_t{random_.below(stops.size() + 1)};
    auto const station = station_id{index_in(plan_.station_names)};
    auto const after_s = at > 0 ? stops[at - 1].departs_s : stops[at].arrives_s - kSegmentS;
    auto const before_s = at < stops.size() ? stops[at].arrives_s : after_s + kSegmentS;
    auto const is_neighbour = (at > 0 && stops[at - 1].station == station) ||
                              (at < stops.size() && stops[at].station == station);
    if (stops.size() < kStopsMax && !is_neighbour && after_s >= 0 &&
        before_s - after_s >= 4 * kMinuteS) {
      auto const at_s = (after_s + before_s) / 2 / kMinuteS * kMinuteS;
      stops.insert(stops.begin() + static_cast<std::ptrdiff_t>(at),
                   {.station = station, .arrives_s = at_s, .departs_s = at_s});
    }
  }

  void remove_stop() {
    if (auto& stops = service().stops; stops.size() > 2) {
      stops.erase(stops.begin() + index_in(stops));
    }
  }

  void toggle_stop() {
    auto& stop = any_of(service().stops);
    stop.is_served = !stop.is_served;
  }

  void swap_stations() {
    auto& stops = service().stops;
    auto const at = random_.below(stops.size() - 1);
    std::swap(stops[at].station, stops[at + 1].station);
  }

  void toggle_day() {
    auto const day = pick(kDays);
    auto& runs = service().days.at(static_cast<std::size_t>(day));
    runs = !runs && !plan_.numbered(service().number, first_day() + day);
  }

  void add_service() {
    auto copy = service();
    copy.number = new_number();
    plan_.services.push_back(std::move(copy));
    id_ = plan_.services.size() - 1;
    retime();
  }

  void give_new_id() {
    auto copy = service();
    remove_service();
    plan_.services.push_back(std::move(copy));
  }

  // How a single departure is changed.
  void split_day() {
    auto const day = static_cast<std::size_t>(pick(kDays));
    auto copy = service();
    copy.days = {};
    copy.days.at(day) = std::exchange(service().days.at(day), false);
    plan_.services.push_back(std::move(copy));
    id_ = plan_.services.size() - 1;
    random_.percent(50) ? retime() : add_stop();
  }

  bool has_service() const { return id_ < plan_.services.size(); }

 private:
  std::int32_t pick(std::int32_t bound) {
    return static_cast<std::int32_t>(random_.below(static_cast<std::uint64_t>(bound)));
  }
  std::uint32_t index_in(auto const& list) {
    return static_cast<std::uint32_t>(random_.below(list.size()));
  }
  template <typename List>
  auto any_of(List& list) -> decltype(list[0]) {
    return list[index_in(list)];
  }
  service_plan& service() { return plan_.services[id_]; }
  std::string new_number() { return fmt::format("G{}", 100 + random_.below(1'000'000'000)); }

  std::size_t pick_service() {
    auto ids = std::vector<std::size_t>{};
    for (auto id = std::size_t{0}; id < plan_.services.size(); ++id) {
      if (!plan_.services[id].stops.empty()) {
        ids.push_back(id);
      }
    }
    return ids.empty() ? plan_.services.size() : any_of(ids);
  }

  plan& plan_;
  dice& random_;
  std::size_t id_;
};

struct edit {
  std::string_view name;
  void (editor::*apply)();
  std::uint64_t weight;
};

constexpr auto kEdits = std::to_array<edit>({
    {"fare", &editor::change_fare, 3},
    {"fee-free threshold", &editor::change_threshold, 2},
    {"standing places", &editor::change_standing, 2},
    {"station renamed", &editor::rename_station, 3},
    {"train renumbered", &editor::renumber, 3},
    {"other formation", &editor::change_formation, 7},
    {"formation renamed", &editor::rename_formation, 2},
    {"coach resized", &editor::resize_coach, 4},
    {"train removed", &editor::remove_service, 2},
    {"retimed", &editor::retime, 18},
    {"stop added", &editor::add_stop, 14},
    {"stop removed", &editor::remove_stop, 7},
    {"stop closed or reopened", &editor::toggle_stop, 3},
    {"stations swapped", &editor::swap_stations, 2},
    {"day removed or restored", &editor::toggle_day, 6},
    {"train added", &editor::add_service, 3},
    {"new service id", &editor::give_new_id, 4},
    {"day split off", &editor::split_day, 5},
});

// Ids are never dropped: services that were added since stay, as removed ones.
void roll_back(plan& p, plan earlier) {
  for (auto id = earlier.services.size(); id < p.services.size(); ++id) {
    earlier.services.push_back(p.services[id]);
    earlier.services.back().stops.clear();
  }
  p = std::move(earlier);
}

}  // namespace

plan first_plan() {
  auto out = plan{};
  for (auto i = 0; i < kStations; ++i) {
    out.station_names.push_back(fmt::format("Station {}", i));
  }
  out.formations = {{.name = "A", .coaches = {{{"01", 6, 0}, {"02", 2, 0}}}},
                    {.name = "B", .coaches = {{{"01", 4, 0}, {"02", 1, 0}}}},
                    {.name = "C", .coaches = {{{"03", 7, 0}, {"04", 0, 0}}}},
                    {.name = "D", .coaches = {{{"01", 6, 2}, {"02", 3, 1}}}}};
  out.services = {train("G1", {0, 1, 2, 3, 4}, 10 * 60, 0), train("G2", {0, 2, 3, 4}, 12 * 60, 1),
                  train("G3", {2, 5, 6}, 11 * 60 + 40, 1), train("G4", {4, 6, 7, 8}, 23 * 60, 3)};
  out.standing_percent = 25;
  out.fee_free_shift = seconds{30 * kMinuteS};
  return out;
}

plan connecting_plan() {
  auto out = first_plan();
  out.services.clear();
  auto const add_both_ways = [&](std::vector<std::uint32_t> stations, std::int32_t minute) {
    for (auto const start : {8 * 60, 14 * 60}) {
      auto const n = out.services.size();
      out.services.push_back(
          train(fmt::format("G{}", n + 1), stations, start + minute, n % 5 == 4 ? 2 : 3));
      std::ranges::for_each(stations, [](std::uint32_t& at) { at = kStations - 1 - at; });
    }
  };
  for (auto section = 0; section < kJourneyLegsMax; ++section) {
    auto const first = static_cast<std::uint32_t>(2 * section);
    add_both_ways({first, first + 1, first + 2}, 90 * section);
    add_both_ways({first, first + 1, first + 2}, 90 * section + 120);
  }
  add_both_ways({0, 2, 4, 6}, 200);
  return out;
}

std::string_view change_randomly(plan& p, std::vector<plan> const& earlier, dice& random) {
  auto changing = editor{p, random};
  auto roll = random.below(100);
  for (auto const& one : kEdits) {
    if (roll < one.weight && changing.has_service()) {
      (changing.*one.apply)();
      return one.name;
    }
    roll -= std::min(roll, one.weight);
  }
  auto const back = 1 + random.below(std::min<std::size_t>(earlier.size(), 4));
  roll_back(p, earlier[earlier.size() - back]);
  return "rollback";
}

}  // namespace chepiao::sim::catalog
