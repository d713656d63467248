#pragma once

#include <string>

#include "back_office/records/back_office_db.h"
#include "retail/payment/payment_counter.h"
#include "sales/pipeline/pipeline.h"
#include "server/endpoint/endpoint_table.h"

namespace chepiao::app::connections {

// Puts the engine into the mode of this offer. If the shop was in test mode and is now live, it
// ends the test sales; what a crash or a refusal leaves of them is ended by the next call. Blocks.
void enter_mode_of(api::payment_counter::offer const&, pipeline&, back_office_db&);

// The list of test sales, their end, and preview links.
void add_test_mode_endpoints(api::endpoint_table&, live_value<std::string> site);

}  // namespace chepiao::app::connections
