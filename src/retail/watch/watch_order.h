#pragma once

#include <optional>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "retail/watch/watch_job.h"

namespace chepiao {

// The order of a watch job has an id that says so, and of which job: whoever reads the journal
// knows it, though the job itself may not have heard of it yet. `low` is the job's id, turned about
// (every bit) for an order on the waitlist; the last 16 bits of `high` follow from it.
order_id order_id_for(watch_id, instant now);
order_id waiting_order_id_for(watch_id, instant now);

instant time_of(order_id);  // that it was made with

bool is_order_of(order_id, watch_id);
bool is_waiting_order_of(order_id, watch_id);

// The job that this is the order of; nothing for others, but for one in 65,536, which look like it.
std::optional<watch_id> job_of_order(order_id);
std::optional<watch_id> job_of_waiting_order(order_id);

}  // namespace chepiao
