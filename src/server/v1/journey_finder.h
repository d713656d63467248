#pragma once

#include <map>
#include <vector>

#include "catalog/routing/planner.h"
#include "catalog/timetable/local_offsets.h"
#include "sales/availability/live_places.h"
#include "sales/availability/live_timetable.h"
#include "sales/availability/sale_start.h"
#include "server/common/journey_offers.h"
#include "server/endpoint/context.h"
#include "server/v1/journey_wish.h"

namespace chepiao::api::v1 {

// The journeys that meet one request's criteria, day by day. A day is the local date of departure,
// or of arrival when the criteria have `arrive_by`. Each date of departure is searched once,
// however many days it contributes to. One thread; its arguments outlive it.
class journey_finder {
 public:
  journey_finder(public_context const&, journey_wish const&, instant now);
  journey_finder(journey_finder const&) = delete;
  journey_finder& operator=(journey_finder const&) = delete;

  // Every direct train, in order of departure.
  std::vector<planned_journey> direct(service_day);
  // The journeys with at most `changes_max` changes that no other beats by expected times, and the
  // cancelled and late direct trains, in order of departure.
  std::vector<planned_journey> best(service_day);
  // The direct trains of the days searched so far, also those at the wrong time of day.
  std::vector<direct_journey> direct_trains_seen() const;

  // The journeys with their current prices and counts.
  std::vector<journey_offer> offers(std::vector<planned_journey>) const;
  sale_start const& start() const { return start_; }
  fare_lister const& fares() const { return fares_; }

 private:
  using journeys_by_day = std::map<service_day, std::vector<planned_journey>>;
  using day_search = std::vector<planned_journey> (journey_finder::*)(service_day) const;

  std::vector<planned_journey> gather(service_day, journeys_by_day& searched, day_search);
  std::vector<planned_journey> direct_leaving_on(service_day) const;
  std::vector<planned_journey> planned_leaving_on(service_day) const;
  bool is_in_time(planned_journey const&, service_day);
  instant local_time(direct_journey const&, stop_index, instant);
  bool can_be_caught(direct_journey const&) const;
  std::vector<planned_journey> without_beaten(std::vector<planned_journey> const&) const;

  public_context const& context_;
  journey_wish const& criteria_;
  instant not_before_;
  service_day first_day_;
  live_timetable live_;
  sale_start start_;
  live_places places_;
  fare_lister fares_;
  leg_filter filter_;  // refers to start_ and places_
  local_offsets offsets_;
  journeys_by_day direct_;
  journeys_by_day planned_;
};

}  // namespace chepiao::api::v1
