#pragma once

#include <cstdint>
#include <string>

#include "catalog/timetable/timetable.h"
#include "platform/base/result.h"
#include "platform/http_server/server.h"
#include "sales/read_model/order_store.h"

// The page of reversals in the response of GET /api/v1/admin/payouts.

namespace chepiao::api::admin {

// The request's `reversals_cursor`, or the start of the list. Refusal: invalid_field.
result<std::int64_t> read_reversals_cursor(http::request const&);

// Appends the members `reversals` and `next_reversals_cursor`. Reads the store, so it blocks.
void append_reversal_page(std::string& out, timetable const&, order_store&, std::int64_t cursor);

}  // namespace chepiao::api::admin
