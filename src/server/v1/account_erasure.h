#pragma once

#include <functional>
#include <string>

#include "server/endpoint/context.h"

// The erasure of an account, by its owner, by staff or by its agency.

namespace chepiao::api {

// What other domains do when an account is erased. All block.
struct erasure_hooks {
  // Runs first, so that a crash leaves an account that can be erased again. `email` is empty if
  // other accounts share it. May throw.
  std::function<void(account_id, std::string email)> begin;
  // Runs last, on the agencies' pool, if agencies are on. Reports its own failures.
  std::function<void(account_id)> erase_agency_data;
  // Runs before any of these, if agencies are on. Refusal: reseller_has_sales.
  std::function<result<void>(account_id)> check_no_open_sales;
};

namespace v1 {

// Refusals: journeys_ahead, refund_not_collected, reseller_has_sales, overloaded. Blocks.
result<void> check_no_open_orders(request_context const&, account_id);

// Erases an account that passed that check. Refusal: not_allowed if it has a role. Any thread.
async_result<void> erase_account(request_context const&, account_id);

}  // namespace v1
}  // namespace chepiao::api
