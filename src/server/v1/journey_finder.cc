#include "server/v1/journey_finder.h"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <utility>

#include "catalog/timetable/local_dates.h"
#include "server/common/bookable_legs.h"

namespace chepiao::api::v1 {
namespace {

leg_filter leg_filter_of(public_context const& c,
                         journey_wish const& criteria,
                         sale_start const& start,
                         live_places const& places) {
  auto const on_sale = legs_on_sale{.schedule = c.schedule, .last_day = start.last_day()};
  if (!criteria.only_available) {
    return on_sale;
  }
  return bookable_legs{.on_sale = on_sale,
                       .prices = c.catalog.prices(),
                       .seats = c.inventory.seats(),
                       .passengers = criteria.passengers,
                       .start = &start,
                       .places = places.quotas == nullptr ? nullptr : &places};
}

}  // namespace

journey_finder::journey_finder(public_context const& c, journey_wish const& criteria, instant now)
    : context_{c},
      criteria_{criteria},
      not_before_{std::max(criteria.not_before, now + milliseconds{1})},
      first_day_{first_search_date(c.schedule, now)},
      live_{c.schedule, c.catalog.limits, c.inventory.seats()},
      start_{c.schedule, c.catalog.limits, now},
      places_{c.schedule, c.catalog.limits, c.catalog.quotas.get(), now},
      fares_{c.catalog, now, criteria.channel},
      filter_{leg_filter_of(c, criteria, start_, places_)},
      offsets_{c.schedule} {}

std::vector<planned_journey> journey_finder::direct(service_day day) {
  return gather(day, direct_, &journey_finder::direct_leaving_on);
}

// Cancelled and late direct trains stay listed, so that nobody wonders where theirs is.
std::vector<planned_journey> journey_finder::best(service_day day) {
  auto out = gather(day, planned_, &journey_finder::planned_leaving_on);
  if (criteria_.arrive_by) {
    out = without_beaten(out);
  }
  for (auto& each : direct(day)) {
    auto const& leg = each.legs.front();
    auto const is_disrupted =
        !live_.runs(leg) || live_.departs(leg) != leg.departs || live_.arrives(leg) != leg.arrives;
    auto const is_this_train = [&leg](planned_journey const& listed) {
      return listed.changes() == 0 && listed.legs.front().departure == leg.departure;
    };
    if (is_disrupted && std::ranges::none_of(out, is_this_train)) {
      out.push_back(std::move(each));
    }
  }
  std::ranges::stable_sort(out, {}, &planned_journey::departs);
  return out;
}

std::vector<direct_journey> journey_finder::direct_trains_seen() const {
  auto out = std::vector<direct_journey>{};
  for (auto const& [day, journeys] : direct_) {
    for (auto const& each : journeys) {
      out.push_back(each.legs.front());
    }
  }
  return out;
}

std::vector<journey_offer> journey_finder::offers(std::vector<planned_journey> journeys) const {
  return offers_of(places_, fares_, context_.inventory.seats(), std::move(journeys),
                   criteria_.passengers, criteria_.child_prices);
}

std::vector<planned_journey> journey_finder::gather(service_day day,
                                                    journeys_by_day& searched,
                                                    day_search search) {
  auto const longest =
      std::chrono::ceil<std::chrono::days>(context_.version.plan.rules().duration_max);
  auto const days_before = criteria_.arrive_by ? static_cast<int>(longest.count()) : 0;
  auto out = std::vector<planned_journey>{};
  for (auto leaving = std::max(first_day_, day + -days_before); leaving <= day;
       leaving = leaving + 1) {
    auto const [found, is_new] = searched.try_emplace(leaving);
    if (is_new) {
      found->second = (this->*search)(leaving);
    }
    std::ranges::copy_if(found->second, std::back_inserter(out),
                         [&](planned_journey const& each) { return is_in_time(each, day); });
  }
  std::ranges::stable_sort(out, {}, &planned_journey::departs);
  return out;
}

std::vector<planned_journey> journey_finder::direct_leaving_on(service_day day) const {
  auto const& places = criteria_.places;
  auto out = std::vector<planned_journey>{};
  for (auto const& leg :
       journeys_to_catch(context_.schedule, places.from, places.to, day, places_.now)) {
    if (can_be_caught(leg) && filter_(leg.departure, leg.from, leg.to)) {
      out.push_back({.legs = {leg}});
    }
  }
  return out;
}

std::vector<planned_journey> journey_finder::planned_leaving_on(service_day day) const {
  auto out = live_.plan(context_.version.plan,
                        {.from = criteria_.places.from,
                         .to = criteria_.places.to,
                         .date = day,
                         .not_before = not_before_,
                         .changes_max = criteria_.changes_max},
                        filter_);
  std::erase_if(out, [this](auto const& each) { return !can_be_caught(each.legs.front()); });
  return out;
}

// Whatever beats a journey leaves no earlier and arrives no later, so filtering the planner's
// result loses nothing.
bool journey_finder::is_in_time(planned_journey const& journey, service_day day) {
  auto const since_midnight = [day](instant local) {
    return std::chrono::floor<std::chrono::minutes>(local.time_since_epoch() -
                                                    std::chrono::days{day.days});
  };
  if (criteria_.depart_after) {
    auto const& leg = journey.legs.front();
    return since_midnight(local_time(leg, leg.from, leg.departs)) >= *criteria_.depart_after;
  }
  if (criteria_.arrive_by) {
    auto const& leg = journey.legs.back();
    auto const arrival = since_midnight(local_time(leg, leg.to, live_.arrives(leg)));
    return arrival.count() >= 0 && arrival <= *criteria_.arrive_by;
  }
  return true;
}

// What the station's clock shows, as if it were UTC.
instant journey_finder::local_time(direct_journey const& leg, stop_index stop, instant at) {
  auto const& run = *context_.schedule.find(leg.departure.service);
  return at + offsets_.at(run.calls[std::to_underlying(stop)].at, at);
}

// Until its scheduled time has passed, a late train may still leave on time.
bool journey_finder::can_be_caught(direct_journey const& leg) const {
  return (leg.departs > places_.now ? leg.departs : live_.departs(leg)) >= not_before_;
}

// The planner compares only journeys that leave on the same day. Requires order of departure.
std::vector<planned_journey> journey_finder::without_beaten(
    std::vector<planned_journey> const& all) const {
  auto out = std::vector<planned_journey>{};
  for (auto each = all.begin(); each != all.end(); ++each) {
    auto const arrives = live_.arrives(each->legs.back());
    auto const beats = [&](planned_journey const& later) {
      return later.changes() <= each->changes() && live_.arrives(later.legs.back()) <= arrives;
    };
    if (std::none_of(std::next(each), all.end(), beats)) {
      out.push_back(*each);
    }
  }
  return out;
}

}  // namespace chepiao::api::v1
