#include "server/v1/journey_finder.h"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <utility>

#include "catalog/timetable/local_dates.h"

namespace chepiao::api::v1 {

journey_finder::journey_finder(public_context const& c, journey_wish const& criteria, instant now)
    : context_{c},
      criteria_{criteria},
      observer_{c, criteria, now},
      not_before_{std::max(criteria.not_before, closed_until() + milliseconds{1})},
      fares_{observer_.places},
      offsets_{c.schedule} {}

std::vector<planned_journey> journey_finder::still_to_leave(
    std::vector<direct_journey> const& trains) {
  auto out = std::vector<planned_journey>{};
  out.reserve(trains.size());
  observed_.reserve(trains.size());
  for (auto const& leg : trains) {
    auto const& seen = observed_.emplace_back(observer_.observe(leg, false));
    if (seen.expected_departure() > closed_until()) {
      out.push_back({.legs = {leg}});
    }
  }
  return out;
}

std::vector<planned_journey> journey_finder::direct(service_day day, bool needs_seats) {
  return ways_of(gather(day, method::direct, needs_seats));
}

// Cancelled and late direct trains stay listed, so that nobody wonders where theirs is.
std::vector<planned_journey> journey_finder::best(service_day day, bool needs_seats) {
  auto const planned = gather(day, method::planned, needs_seats);
  auto out = ways_of(criteria_.arrive_by ? without_beaten(planned) : planned);
  for (auto const* const each : gather(day, method::direct, needs_seats)) {
    auto const& state = each->last.state;
    auto const is_disrupted =
        !state.runs || state.departure_delay_s != 0 || state.arrival_delay_s != 0;
    auto const is_this_train = [each](planned_journey const& listed) {
      return listed.changes() == 0 && listed.legs.front().departure == each->last.leg.departure;
    };
    if (is_disrupted && std::ranges::none_of(out, is_this_train)) {
      out.push_back(each->way);
    }
  }
  std::ranges::stable_sort(out, {}, &planned_journey::departs);
  return out;
}

std::vector<journey_offer> journey_finder::offers(std::vector<planned_journey> journeys) const {
  auto const people = criteria_.party ? criteria_.party->buying() : buying_party{};
  return offers_of(observer_.places, fares_, context_.inventory.seats(), std::move(journeys),
                   criteria_.passengers, criteria_.child_prices,
                   criteria_.party ? &people : nullptr, criteria_.outward);
}

journey_finder::candidates journey_finder::gather(service_day day, method how, bool needs_seats) {
  auto out = candidates{};
  for (auto leaving = std::max(first_search_date(context_.schedule, now()),
                               first_leaving_date(context_, criteria_, day));
       leaving <= day; leaving = leaving + 1) {
    auto const [entry, is_new] = searched_.try_emplace({leaving, how, needs_seats});
    auto& found = entry->second;
    if (is_new) {
      found = how == method::direct ? direct_leaving_on(leaving, needs_seats)
                                    : planned_leaving_on(leaving, needs_seats);
    }
    observed_.insert(observed_.end(), found.observed.begin(), found.observed.end());
    for (auto const& each : found.journeys) {
      if (is_in_time(each, day)) out.push_back(&each);
    }
  }
  std::ranges::stable_sort(out, {}, [](candidate const* each) { return each->way.departs(); });
  return out;
}

journey_finder::searched_day journey_finder::direct_leaving_on(service_day day,
                                                               bool needs_seats) const {
  auto const& places = criteria_.places;
  auto out = searched_day{};
  for (auto const& leg : journeys_to_catch(context_.schedule, places.from, places.to, day, now())) {
    if (!observer_.is_on_sale(leg)) continue;
    auto const& seen = out.observed.emplace_back(observer_.observe(leg, needs_seats));
    if (can_be_caught(seen) && seen.state.is_bookable) {
      out.journeys.push_back({.way = {.legs = {leg}}, .last = seen});
    }
  }
  return out;
}

journey_finder::searched_day journey_finder::planned_leaving_on(service_day day,
                                                                bool needs_seats) const {
  auto out = searched_day{};
  auto const observe = [&](direct_journey const& leg) {
    return out.observed.emplace_back(observer_.observe(leg, needs_seats));
  };
  auto const question = journey_question{.from = criteria_.places.from,
                                         .to = criteria_.places.to,
                                         .date = day,
                                         .not_before = not_before_,
                                         .changes_max = criteria_.changes_max};
  for (auto& way : observer_.plan(context_.version.plan, question, needs_seats, out.observed)) {
    if (!can_be_caught(observe(way.legs.front()))) continue;
    auto const last = observe(way.legs.back());
    out.journeys.push_back({.way = std::move(way), .last = last});
  }
  return out;
}

// Whatever beats a journey leaves no earlier and arrives no later, so filtering the planner's
// result loses nothing.
bool journey_finder::is_in_time(candidate const& journey, service_day day) {
  if (criteria_.depart_after) {
    return time_of_departure(journey.way.legs.front(), day) >= *criteria_.depart_after;
  }
  if (criteria_.arrive_by) {
    auto const& leg = journey.last.leg;
    auto const arrival = local_time(leg, leg.to, journey.last.expected_arrival(), day);
    return arrival.count() >= 0 && arrival <= *criteria_.arrive_by;
  }
  return true;
}

std::chrono::minutes journey_finder::time_of_departure(direct_journey const& leg, service_day day) {
  return local_time(leg, leg.from, leg.departs, day);
}

// What the station's clock shows, counted from the midnight that begins the day.
std::chrono::minutes journey_finder::local_time(direct_journey const& leg,
                                                stop_index stop,
                                                instant at,
                                                service_day day) {
  auto const& run = *context_.schedule.find(leg.departure.service);
  auto const local = at + offsets_.at(run.calls[std::to_underlying(stop)].at, at);
  return std::chrono::floor<std::chrono::minutes>(local.time_since_epoch() -
                                                  std::chrono::days{day.days});
}

// Until sales end by its scheduled time, a late train may still leave on time.
instant journey_finder::last_boarding(direct_journey const& leg, seconds delay) const {
  return leg.departs + (leg.departs > closed_until() ? std::min(delay, seconds{0}) : delay);
}

bool journey_finder::can_be_caught(observed_leg const& seen) const {
  return last_boarding(seen.leg, seconds{seen.state.departure_delay_s}) >= not_before_;
}

// The planner compares only journeys that leave on the same day. Requires order of departure.
journey_finder::candidates journey_finder::without_beaten(candidates const& all) {
  auto out = candidates{};
  for (auto each = all.begin(); each != all.end(); ++each) {
    auto const beats = [&one = **each](candidate const* later) {
      return !later->way.is_cheaper && later->way.changes() <= one.way.changes() &&
             later->last.expected_arrival() <= one.last.expected_arrival();
    };
    if ((*each)->way.is_cheaper || std::none_of(std::next(each), all.end(), beats)) {
      out.push_back(*each);
    }
  }
  return out;
}

std::vector<planned_journey> journey_finder::ways_of(candidates const& all) {
  auto out = std::vector<planned_journey>{};
  out.reserve(all.size());
  for (auto const* const each : all) out.push_back(each->way);
  return out;
}

}  // namespace chepiao::api::v1
