#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "catalog/timetable/search.h"
#include "catalog/timetable/timetable.h"
#include "retail/watch/watch_job.h"
#include "retail/watch_rules/match_tally.h"
#include "retail/watch_rules/train_numbers.h"
#include "sales/inventory/availability.h"

namespace chepiao {

// How much later than scheduled a journey leaves and arrives; negative if it is early.
struct journey_delay {
  seconds departure{};
  seconds arrival{};
};
journey_delay delay_of(timetable const&,
                       availability const&,
                       direct_journey const& first,
                       direct_journey const& last);
// The time limit that a journey on these legs fails with this delay: window, arrival or none.
watch_criterion failed_time(timetable const&,
                            watch_wish const&,
                            direct_journey const& first,
                            direct_journey const& last,
                            journey_delay = {});

// What a wish says of single trains.
struct train_wish {
  timetable const& schedule;
  watch_wish const& wish;
  train_numbers wanted{wish.services};
  train_numbers excluded{wish.not_services};

  struct liked_class {
    std::size_t rank = 0;  // among the wish's; 0: liked best
    place_class_id place_class{};
  };

  // The first criterion that a direct journey fails. Prices change, so they are not tested here.
  // So do delays: it is enough that the scheduled or the expected times fit.
  watch_criterion first_failed(direct_journey const&, availability const&, instant now) const;
  // By its numbers.
  bool may_be(service const&) const;
  // By the clock where one gets on.
  bool leaves_in_time(service const&, departure_id, stop_index from) const;
  // Among `services`, 0 is liked best; as many as there are for any other.
  std::size_t rank_of(service const&) const;
  // Those classes of the wish that the train has.
  std::vector<liked_class> classes_of(service const&) const;
};

}  // namespace chepiao
