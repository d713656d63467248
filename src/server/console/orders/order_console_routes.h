#pragma once

#include <functional>
#include <vector>

#include "notify/outbox/letter.h"
#include "retail/order_notices/recipient.h"
#include "server/common/order_text.h"
#include "server/common/past_orders.h"
#include "server/common/ticket_papers.h"
#include "server/middleware/route.h"

// Staff routes that find orders and trains, and that show and add to an order's history.

namespace chepiao {
class back_office_db;
class reporting_store;
}  // namespace chepiao

namespace chepiao::api::admin {

struct order_console_dependencies {
  order_text text;
  ticket_papers documents;
  v1::past_orders history;  // every handler runs on its pool
  reporting_store& reporting;
  back_office_db& records;
  outbound::letter_box* mail;  // null: there is no mail server
  std::function<std::vector<recipient>(account_id, outbound::letter_kind)> recipients;
  clock const& time;
  rng& random;
};

route_table order_console_routes(order_console_dependencies);

}  // namespace chepiao::api::admin
