#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "catalog/timetable/timetable.h"
#include "identity/accounts/identity.h"
#include "notify/outbox/outbox.h"
#include "platform/base/clock.h"
#include "platform/runtime/worker_pool.h"
#include "retail/watch/watchman.h"
#include "sales/command/sale_limits.h"
#include "server/common/order_text.h"
#include "server/common/past_orders.h"
#include "server/middleware/route.h"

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

  // The export file of an account. Refusals: `if_missing`, overloaded. Blocks.
  outcome file_of(account_id, refusal_id if_missing) const;
};

struct own_phone {
  enum class what : std::uint8_t { tell, set, erase };
  what asked{};
  identity const& people;
  worker_pool& readers;
  void operator()(http::request const&, reply_to) const;
};

// What other domains do when an account is erased.
struct erasure_hooks {
  // Runs first, so that a crash leaves an account that can be erased again. Blocks; may throw.
  // `email` is empty if other accounts share it.
  std::function<void(account_id, std::string email)> before;
  // Wraps the responder, to act on a successful erasure before the response is sent.
  std::function<reply_to(account_id, reply_to)> around;
};

struct erase_account {
  timetable const& schedule;
  identity& people;
  past_orders past;
  clock const& time;
  outbound::outbox* letters;  // null: there is no mail server
  watchman& watch;
  erasure_hooks hooks;
  void operator()(http::request const&, reply_to) const;

  // Refusals: journeys_ahead, overloaded. Blocks.
  result<void> check_orders(account_id) const;
  // Erases an account that passed check_orders, and responds. Any thread.
  void erase(account_id, reply_to) const;
};

struct personal_data_dependencies {
  identity& accounts;
  get_personal_data data_export;
  erase_account erasure;
  worker_pool& readers;
  sale_limits::identity_rule documents{};
};
route_table personal_data_routes(personal_data_dependencies const&);

}  // namespace chepiao::api::v1
