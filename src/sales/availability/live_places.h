#pragma once

#include "sales/availability/place_counts.h"
#include "sales/offer/point_of_sale.h"
#include "sales/offer/quota_question.h"

namespace chepiao {

// What departures have left for one channel at one moment.
struct live_places : point_of_sale {
  using point_of_sale::point_of_sale;

  // `counts` are the departure's; null: nobody ever held from it.
  place_counts of(service const& run, departure_id id, free_counts const* counts) const {
    auto const quota = quota_for(rules, run, id, channel, now);
    return {rules.schedule, rules.limits, counts, quota.policy, quota.sale};
  }
};

}  // namespace chepiao
