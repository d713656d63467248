#include "sim/railway.h"

#include <array>
#include <string>

#include <fmt/format.h>

#include "sim/after_sale.h"

namespace chepiao::sim {
namespace {

struct line {
  char const* number;
  std::uint16_t stops;
  std::array<std::uint16_t, 9> stations;
  std::int32_t departs_s;
  std::array<std::uint16_t, 2> seats;  // second, first
};

// Few seats, so that buyers meet; two run through midnight, on the way at the same time. The last
// one calls where the first does, but for one stop, and serves those whom that one leaves behind.
constexpr auto kPlan = std::array<line, kLines>{{
    {.number = "G1",
     .stops = 6,
     .stations = {1, 2, 3, 4, 5, 6},
     .departs_s = 12 * 3600,
     .seats = {8, 3}},
    {.number = "D2",
     .stops = 4,
     .stations = {7, 8, 9, 10},
     .departs_s = 23 * 3600,
     .seats = {6, 0}},
    {.number = "K3",
     .stops = 9,
     .stations = {11, 12, 13, 14, 15, 16, 17, 18, 19},
     .departs_s = 20 * 3600,
     .seats = {10, 2}},
    {.number = "G5",
     .stops = 5,
     .stations = {2, 3, 20, 5, 6},
     .departs_s = 15 * 3600,
     .seats = {5, 2}},
}};
constexpr auto kLabelsMax = 45;  // nine rows
constexpr auto kDwell = seconds{120};
constexpr auto kSegment = seconds{1800};
constexpr auto kZone = seconds{8 * 3600};
constexpr auto kDay = seconds{86'400};

line const& plan(service_id id) {
  return kPlan.at(std::to_underlying(id));
}

}  // namespace

railway::railway() {
  for (auto const& l : kPlan) {
    auto stops = std::vector<std::string>{};
    for (auto i = 0; i < l.stops; ++i) {
      stops.push_back(fmt::format("S{:02}", l.stations.at(static_cast<std::size_t>(i))));
    }
    auto classes = std::vector<test::small_world::class_size>{
        {.code = "second", .seats = l.seats[0], .standing_percent = kStandingPercent}};
    if (l.seats[1] > 0) {
      classes.push_back({.code = "first", .seats = l.seats[1]});
    }
    world_.add({.number = l.number,
                .stops = stops,
                .classes = classes,
                .departs_s = l.departs_s,
                .segment_s = static_cast<std::int32_t>(kSegment.count()),
                .dwell_s = static_cast<std::int32_t>(kDwell.count())});
  }
  world_.rates["first"] = 160'000;
  world_.after_sale = rulebook::parse(kRules, "rules.toml");
  world_.finish();
  dear_ = world_.prices;
  for (auto& rate : dear_.rates) {
    rate.minor_per_1000_km *= 2;
  }
  dear_.build_index();
}

std::unique_ptr<quota_policies const> railway::policies(terms const& t) const {
  if (t.quotas.plans.empty()) {
    return nullptr;
  }
  return std::make_unique<quota_policies const>(quota_book::parse(to_toml(t.quotas), "quotas.toml"),
                                                world_.schedule);
}

selling_rules railway::rules(terms const& t, quota_policies const* quotas) const {
  return {.schedule = world_.schedule,
          .prices = t.minor_per_segment == 1000 ? world_.prices : dear_,
          .limits = t.limits,
          .policy = t.policy,
          .after_sale = &*world_.after_sale,
          .quotas = quotas};
}

std::uint16_t railway::stops(service_id id) {
  return plan(id).stops;
}

std::uint32_t railway::station(service_id id, std::uint16_t stop) {
  return plan(id).stations.at(stop);
}

std::uint16_t railway::seats(service_id id, place_class_id place_class) {
  auto const n = std::to_underlying(place_class);
  return n < 2 ? plan(id).seats.at(n) : std::uint16_t{0};
}

char const* railway::name(std::uint32_t line) {
  return kPlan.at(line).number;
}

// The first coach is second class, the other one first.
bool railway::has_seat(std::uint32_t line,
                       place_class_id place_class,
                       std::string const& coach,
                       std::string const& wanted) {
  auto const own = place_class == place_class_id{0} ? "01" : "02";
  auto const count = seats(service_id{line}, place_class);
  for (auto seat = std::uint16_t{0}; seat < count; ++seat) {
    if (coach == own && label(seat) == wanted) {
      return true;
    }
  }
  return false;
}

instant railway::departs(departure_id id, std::uint16_t stop) const {
  return instant{id.day.days * kDay - kZone + seconds{plan(id.service).departs_s} +
                 stop * (kSegment + kDwell)};
}

instant railway::arrives(departure_id id, std::uint16_t stop) const {
  return departs(id, stop) - kDwell;
}

std::string const& railway::label(std::uint64_t seat) {
  static auto const kLabels = [] {
    auto all = std::vector<std::string>{};
    for (auto i = std::size_t{0}; i < kLabelsMax; ++i) {
      all.push_back(fmt::format("0{}{}", i / 5 + 1, std::string_view{"ABCDF"}[i % 5]));
    }
    return all;
  }();
  return kLabels.at(seat);
}

instant day_starts(service_day day) {
  return instant{day.days * kDay - kZone};
}

service_day day_of(instant at) {
  return {static_cast<std::int32_t>((at.time_since_epoch() + kZone) / kDay)};
}

}  // namespace chepiao::sim
