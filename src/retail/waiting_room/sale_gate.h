#pragma once

#include "retail/waiting_room/waiting_hall.h"
#include "sales/pipeline/pipeline.h"

// The waiting room decides who is next, the engine sells to nobody else: it is told here for which
// departures, and until when.

namespace chepiao::api {

// The callback runs on a thread of the pipeline, as with pipeline::submit_operation.
void shut_gate(pipeline&, known_sale const&, pipeline::on_done);
void open_gate(pipeline&, sale_id, pipeline::on_done);

// After a start, before anybody can buy: what the engine was not told before the last end. Waits.
// False when it did not take everything; until the next start only the API asks for admissions
// then.
bool restore_gates(pipeline&, waiting_hall const&, instant now);

}  // namespace chepiao::api
