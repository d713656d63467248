#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string_view>
#include <type_traits>

#include "back_office/counter/role_limits.h"
#include "server/endpoint/context.h"

// The daily limits of staff, for handlers that give money away.

namespace chepiao::api::console {

struct staff_spending {
  limit_kind kind{};
  minor_units amount{};      // nothing is counted unless it is positive
  account_id beneficiary{};  // who gets it, if known; they cannot approve it
  // For so long a repeat of the request moves no more money. None: as long as the engine remembers
  // an Idempotency-Key.
  std::optional<milliseconds> repeatable_for{};
  bool is_unlimited = false;     // no amount bounds it, so it is above every limit
  std::string_view secret = {};  // a field of the body that must not be stored
};

// What raising a credit limit gives away. Such a request has no key by which to know a repeat.
inline staff_spending credit_raise(minor_units by, account_id beneficiary = {}) {
  return {.kind = limit_kind::goodwill,
          .amount = by,
          .beneficiary = beneficiary,
          .repeatable_for = milliseconds{0}};
}

// The engine remembers an issued voucher for a day longer.
inline constexpr auto kVoucherRepeatableFor = std::chrono::days{7};

// The two halves of within_limit().
result<std::int64_t> claim_limit(request_context const&, staff_spending const&);
void settle_limit(request_context const&, std::int64_t claim, std::optional<refusal_id> refused);

// Returns move_money(), a result, if the amount is within the caller's limit for today or was
// approved. Otherwise the request waits for a second person, whose approval runs the whole handler
// again as the requester. Blocks. Refusals: those of limit_ledger::claim().
template <typename Move>
std::invoke_result_t<Move> within_limit(request_context const& c,
                                        staff_spending const& spending,
                                        Move const& move_money) {
  if (spending.amount <= minor_units{} && !spending.is_unlimited) return move_money();
  auto const claim = TRY(claim_limit(c, spending));
  auto moved = move_money();
  settle_limit(c, claim, moved ? std::nullopt : std::optional{moved.error().code});
  return moved;
}

}  // namespace chepiao::api::console
