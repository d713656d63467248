#include "sales/booking/departures/find_boarding_passes.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <utility>

#include "catalog/timetable/boarding_day.h"
#include "sales/booking/orders/check_leg.h"
#include "sales/booking/orders/passes.h"
#include "sales/offer/fares.h"

namespace chepiao {
namespace {

constexpr auto kBoardingPassesMax = std::size_t{5'000};

// The stops of the pass in one class, without any passes.
boarding_passes stops_of_pass(timetable const& schedule,
                              departure_id id,
                              class_seats const& seats,
                              card_terms const& terms) {
  auto const& run = *schedule.find(id.service);
  auto const covered = [&](stretch stops) {
    auto const leg = live_leg_of(run, journey_on(schedule, run, id, stops), {});
    return part_covered(schedule, terms, in_class(leg, seats, nullptr));
  };
  auto const last = static_cast<stop_index>(run.segments());
  auto out =
      boarding_passes{.place_class = seats.place_class, .boards = {}, .alights = {}, .passes = {}};
  for (auto i = std::size_t{0}; i < run.calls.size(); ++i) {
    auto const stop = static_cast<stop_index>(i);
    if (!out.boards.empty() && run.calls[i].alights) {
      auto const part = covered({out.boards.front(), stop});
      if (part && part->to == stop) out.alights.push_back(stop);
    }
    if (stop != last && run.calls[i].boards) {
      auto const part = covered({stop, last});
      if (part && part->from == stop) out.boards.push_back(stop);
    }
  }
  return out;
}

// In the largest class that it is valid for.
boarding_passes rides_of_pass(timetable const& schedule,
                              departure_id id,
                              std::uint32_t vehicle,
                              card_terms const& terms) {
  auto out = boarding_passes{};
  auto largest = std::size_t{0};
  for (auto const& seats : schedule.formations[vehicle].classes) {
    if (!out.alights.empty() && seats.seats.size() <= largest) continue;
    auto found = stops_of_pass(schedule, id, seats, terms);
    if (found.alights.empty()) continue;
    largest = seats.seats.size();
    out = std::move(found);
  }
  return out;
}

}  // namespace

std::vector<boarding_passes> find_boarding_passes(book const& b,
                                                  selling_rules const& rules,
                                                  departure_id id,
                                                  bool accepts_test_passes) {
  if (!rules.schedule.runs(id)) return {};
  auto const& run = *rules.schedule.find(id.service);
  auto const vehicle = formation_run(rules.schedule, run, b.find(id)).value_or(run.formation);
  // A day to each side, since the day of travel is that of the operator's zone.
  auto const first_day = id.day + -1;
  auto const last_day = boarding_day(run, id, static_cast<stop_index>(run.segments())) + 1;
  auto const is_alike = [&](card_terms const& one, card_terms const& other) {
    return std::max(one.first_day, first_day) == std::max(other.first_day, first_day) &&
           std::min(one.last_day, last_day) == std::min(other.last_day, last_day) &&
           one.scope == other.scope;
  };
  auto out = std::vector<boarding_passes>{};
  auto samples = std::vector<card_terms const*>{};  // one for each of `out`
  auto listed = std::size_t{0};
  for (auto const slot :
       b.cards().closing_by(instant::max(), std::numeric_limits<std::size_t>::max())) {
    auto const& terms = b.cards().find(slot)->terms;
    if (terms.last_day < first_day || last_day < terms.first_day ||
        !rules.products->boards_without_reservation(terms.name.code)) {
      continue;
    }
    auto const group = static_cast<std::size_t>(
        std::ranges::find_if(samples, [&](auto const* each) { return is_alike(*each, terms); }) -
        samples.begin());
    if (group == samples.size()) {
      samples.push_back(&terms);
      out.push_back(rides_of_pass(rules.schedule, id, vehicle, terms));
    }
    if (out[group].alights.empty()) continue;
    auto const pass = usable_pass_of(b, b.order(slot).id);
    if (!pass || pass->rides_left.value_or(1) <= 0 || is_pass_blocked(b, pass->id) ||
        (pass->is_test && !accepts_test_passes)) {
      continue;
    }
    out[group].passes.push_back({.id = pass->id, .rides_left = pass->rides_left});
    if (++listed == kBoardingPassesMax) break;
  }
  std::erase_if(out, [](boarding_passes const& each) { return each.passes.empty(); });
  return out;
}

}  // namespace chepiao
