#include "sales/quota/demand_estimate.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <utility>

namespace chepiao {
namespace {

constexpr auto kFitRounds = 10;
// The fitted model counts as this many departures beside those observed for a journey and day.
constexpr auto kModelWeight = 2.0;
// Unpaid holds, parties and scattered seats end sales a little before the last seat is taken.
constexpr auto kFullShare = 0.97;

struct journey_sales {
  std::vector<double> tickets;  // by day, over all departures
  std::vector<double> on_sale;  // by day: on how many departures it could be bought
  double size = 0;              // fitted: its demand is this times the booking curve
};
using sales_by_journey = std::map<std::pair<stop_index, stop_index>, journey_sales>;

void add_load(std::vector<std::uint32_t>& load, past_sale const& sale) {
  for (auto at = std::to_underlying(sale.stops.from); at < std::to_underlying(sale.stops.to);
       ++at) {
    load[at] += sale.tickets;
  }
}

bool has_room(std::vector<std::uint32_t> const& load,
              std::pair<stop_index, stop_index> stops,
              double full) {
  return std::all_of(load.begin() + std::to_underlying(stops.first),
                     load.begin() + std::to_underlying(stops.second),
                     [full](std::uint32_t each) { return each < full; });
}

// A day on which a journey sold out counts as half a day.
void observe(sales_by_journey& journeys,
             past_departure const& sales,
             std::uint16_t segments,
             double full,
             std::size_t days) {
  auto load = std::vector<std::uint32_t>(segments);
  for (auto day = days; day-- > 0;) {
    auto const before = load;
    for (auto const& sale : sales) {
      if (sale.days_before == day) {
        add_load(load, sale);
        if (has_room(before, {sale.stops.from, sale.stops.to}, full)) {
          journeys.at({sale.stops.from, sale.stops.to}).tickets[day] += sale.tickets;
        }
      }
    }
    for (auto& [stops, journey] : journeys) {
      journey.on_sale[day] +=
          (has_room(before, stops, full) ? 0.5 : 0) + (has_room(load, stops, full) ? 0.5 : 0);
    }
  }
}

// A day on which nothing was on sale is taken to be like the one before it.
std::vector<double> booking_curve(sales_by_journey const& journeys, std::size_t days) {
  auto curve = std::vector<double>(days);
  for (auto day = days; day-- > 0;) {
    auto tickets = 0.0;
    auto exposure = 0.0;
    for (auto const& [stops, journey] : journeys) {
      tickets += journey.tickets[day];
      exposure += journey.size * journey.on_sale[day];
    }
    curve[day] = exposure > 0 ? tickets / exposure : day + 1 < days ? curve[day + 1] : 0;
  }
  return curve;
}

// Fits tickets = size of the journey x curve of the day x days on sale, by alternating the two.
std::vector<double> fit_sizes_and_curve(sales_by_journey& journeys, std::size_t days) {
  auto curve = std::vector<double>(days, 1.0);
  for (auto round = 0; round < kFitRounds; ++round) {
    for (auto& [stops, journey] : journeys) {
      auto const exposure =
          std::inner_product(curve.begin(), curve.end(), journey.on_sale.begin(), 0.0);
      auto const tickets = std::accumulate(journey.tickets.begin(), journey.tickets.end(), 0.0);
      journey.size = exposure > 0 ? tickets / exposure : 0;
    }
    curve = booking_curve(journeys, days);
  }
  return curve;
}

}  // namespace

std::uint32_t peak_load(std::uint16_t segments, past_departure const& sales) {
  auto load = std::vector<std::uint32_t>(segments);
  for (auto const& sale : sales) {
    add_load(load, sale);
  }
  return std::ranges::max(load);
}

std::vector<expected_demand> estimate_demand(std::uint16_t segments,
                                             std::uint16_t seats,
                                             std::span<past_departure const> departures) {
  auto journeys = sales_by_journey{};
  auto days = std::size_t{0};
  for (auto const& sales : departures) {
    for (auto const& sale : sales) {
      journeys.try_emplace({sale.stops.from, sale.stops.to});
      days = std::max(days, sale.days_before + 1);
    }
  }
  for (auto& [stops, journey] : journeys) {
    journey.tickets.resize(days);
    journey.on_sale.resize(days);
  }
  for (auto const& sales : departures) {
    observe(journeys, sales, segments, kFullShare * seats, days);
  }
  auto const curve = fit_sizes_and_curve(journeys, days);
  auto out = std::vector<expected_demand>{};
  for (auto const& [stops, journey] : journeys) {
    auto& demand = out.emplace_back(expected_demand{{stops.first, stops.second}, {}});
    for (auto day = std::size_t{0}; day < days; ++day) {
      demand.by_day.push_back((journey.tickets[day] + kModelWeight * journey.size * curve[day]) /
                              (journey.on_sale[day] + kModelWeight));
    }
  }
  return out;
}

}  // namespace chepiao
