#pragma once

#include <optional>

#include "catalog/timetable/timetable.h"
#include "platform/base/result.h"
#include "retail/watch/watch_job.h"
#include "retail/watch_rules/match_tally.h"
#include "sales/inventory/availability.h"
#include "sales/live_catalog/catalog_snapshot.h"

// Checks that find the watch jobs that cannot succeed, without waiting for a free seat.

namespace chepiao {

// The engine's rules about a party that hold on every train. A job that orders nothing needs only
// products that exist. Refusals: too_many_passengers, duplicate_passenger, child_alone, and those
// of check_watch_products.
result<void> check_watch_party(watch_wish const&, catalog_snapshot const&);

// Tests every train on the job's routes and days against its criteria.
match_tally tally_trains(timetable const&, availability const&, watch_wish const&, instant now);

// not_served, with the request field of the criterion that keeps a new job from matching a train.
refusal no_train_refusal(watch_criterion obstacle);

// Why a stored job has no options under the current timetable. Nothing when its trains have simply
// left.
std::optional<refusal_id> timetable_failure(timetable const&,
                                            availability const&,
                                            watch_job const&,
                                            instant now);

}  // namespace chepiao
