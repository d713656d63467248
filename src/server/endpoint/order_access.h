#pragma once

#include "server/common/order_text.h"
#include "server/common/past_orders.h"
#include "server/common/ticket_papers.h"
#include "server/endpoint/context.h"
#include "server/middleware/doorkeeper.h"

// What the handlers of passengers and staff read and render orders with. None outlives the context.

namespace chepiao::api {

inline order_text order_renderer(request_context const& c) {
  return {c.schedule, c.version.names, c.accounts};
}

inline v1::past_orders order_history(request_context const& c) {
  return {c.sales, c.projection, c.orders, c.readers};
}

inline ticket_papers ticket_documents(request_context const& c) {
  return {c.schedule, c.accounts, c.ticket_signer, c.rail_signer, c.version.facts.operator_name};
}

inline doorkeeper waiting_room_check(request_context const& c) {
  return {c.schedule, c.waiting_rooms, c.admissions, c.time};
}

}  // namespace chepiao::api
