#include "server/v1/journey_finder.h"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <utility>

#include "catalog/timetable/local_dates.h"
#include "sales/availability/live_status.h"
#include "server/common/bookable_legs.h"
#include "server/common/search_answers.h"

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

// The planner compares only journeys that leave on the same day. Requires order of departure.
std::vector<planned_journey> without_beaten_journeys(std::vector<planned_journey> const& all) {
  auto out = std::vector<planned_journey>{};
  for (auto each = all.begin(); each != all.end(); ++each) {
    auto const beats = [&each](planned_journey const& later) {
      return later.arrives() <= each->arrives() && later.changes() <= each->changes();
    };
    if (std::none_of(std::next(each), all.end(), beats)) {
      out.push_back(*each);
    }
  }
  return out;
}

}  // namespace

journey_finder::journey_finder(public_context const& c, journey_wish const& criteria, instant now)
    : context_{c},
      criteria_{criteria},
      not_before_{std::max(criteria.not_before, now + milliseconds{1})},
      first_day_{first_search_date(c.schedule, now)},
      start_{c.schedule, c.catalog.limits, now},
      places_{c.schedule, c.catalog.limits, c.catalog.quotas.get(), now},
      filter_{leg_filter_of(c, criteria, start_, places_)},
      offsets_{c.schedule} {}

std::vector<planned_journey> journey_finder::direct(service_day day) {
  return gather(day, direct_, &journey_finder::direct_leaving_on);
}

// Changes are planned around cancelled trains, which would hide slower ways that work. Cancelled
// direct trains are still listed, so that nobody wonders where theirs is, and so are late ones
// that the planner takes for gone.
std::vector<planned_journey> journey_finder::best(service_day day) {
  auto out = gather(day, planned_, &journey_finder::planned_leaving_on);
  if (criteria_.arrive_by) {
    out = without_beaten_journeys(out);
  }
  for (auto& each : direct(day)) {
    auto const& leg = each.legs.front();
    if (leg.departs < not_before_ || is_leg_cancelled(leg.departure, leg.from, leg.to)) {
      out.push_back(std::move(each));
    }
  }
  std::ranges::stable_sort(out, {}, &planned_journey::departs);
  return out;
}

std::vector<journey_offer> journey_finder::offers(std::vector<planned_journey> journeys) const {
  return offers_of(places_, context_.catalog.prices(), context_.inventory.seats(),
                   std::move(journeys), criteria_.passengers);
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
    auto const leaves = leg.departs > places_.now
                            ? leg.departs
                            : leg.departs + announced_delay(context_.inventory.seats(), leg);
    if (leaves >= not_before_ && filter_(leg.departure, leg.from, leg.to)) {
      out.push_back({.legs = {leg}});
    }
  }
  return out;
}

std::vector<planned_journey> journey_finder::planned_leaving_on(service_day day) const {
  return context_.version.plan({.from = criteria_.places.from,
                                .to = criteria_.places.to,
                                .date = day,
                                .not_before = not_before_,
                                .changes_max = criteria_.changes_max},
                               [this](departure_id id, stop_index from, stop_index to) {
                                 return !is_leg_cancelled(id, from, to) && filter_(id, from, to);
                               });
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
    auto const arrival = since_midnight(local_time(leg, leg.to, leg.arrives));
    return arrival.count() >= 0 && arrival <= *criteria_.arrive_by;
  }
  return true;
}

// What the station's clock shows, as if it were UTC.
instant journey_finder::local_time(direct_journey const& leg, stop_index stop, instant at) {
  auto const& run = *context_.schedule.find(leg.departure.service);
  return at + offsets_.at(run.calls[std::to_underlying(stop)].at, at);
}

bool journey_finder::is_leg_cancelled(departure_id id, stop_index from, stop_index to) const {
  return is_cancelled(context_.inventory.seats().find(id), *context_.schedule.find(id.service),
                      from, to);
}

}  // namespace chepiao::api::v1
