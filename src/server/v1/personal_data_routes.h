#pragma once

#include <cstdint>
#include <functional>

#include "catalog/timetable/timetable.h"
#include "identity/accounts/identity.h"
#include "notify/outbox/outbox.h"
#include "platform/base/clock.h"
#include "platform/runtime/worker_pool.h"
#include "retail/watch/watchman.h"
#include "server/common/order_text.h"
#include "server/middleware/route.h"
#include "server/v1/past_orders.h"
#include "server/v1/told_order.h"

// Routes for an account's personal data: export, phone number, saved travellers and erasure.

namespace chepiao::api::v1 {

using outcome = result<http::response>;

// All that is kept of who asks.
struct get_personal_data {
  identity const& people;
  past_orders past;
  order_text text;
  watchman& watch;
  void operator()(http::request const&, reply_to) const;
};

struct own_phone {
  enum class what : std::uint8_t { tell, set, erase };
  what asked{};
  identity const& people;
  worker_pool& readers;
  void operator()(http::request const&, reply_to) const;
};

struct erase_account {
  timetable const& schedule;
  identity& people;
  past_orders past;
  clock const& time;
  outbound::outbox* letters;  // null: there is no mail server
  watchman& watch;
  void operator()(http::request const&, reply_to) const;
};

struct personal_data_dependencies {
  timetable const& schedule;
  identity& accounts;
  watchman& watch;
  outbound::outbox* mail;
  order_teller renderer;
  past_orders history;
  std::function<http::handler(http::handler)>
      around_erasure;  // lets other domains erase their data
  worker_pool& readers;
  clock& time;
};
route_table personal_data_routes(personal_data_dependencies const&);

}  // namespace chepiao::api::v1
