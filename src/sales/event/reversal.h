#pragma once

#include <cstdint>
#include <string>

#include "platform/base/instant.h"
#include "platform/base/money.h"

namespace chepiao {

enum class reversal_kind : std::uint8_t {
  failed_refund,    // one of our refunds, whose money came back to the merchant
  external_refund,  // made in the provider's dashboard
  dispute,
};

enum class reversal_state : std::uint8_t {
  inquiry,    // the buyer's bank asks questions; no money has moved
  open,       // the provider holds the money until the dispute is decided
  completed,  // the buyer has the money
  cancelled,  // the merchant has the money: the refund failed, or the dispute was won
};

// A movement of a payment's money at the provider that the server did not request.
struct reversal {
  reversal_kind kind{};
  reversal_state state{};
  std::string reference = {};  // the provider's id of the refund or dispute, at most 64 bytes
  minor_units amount{};
  std::string reason = {};   // the provider's code, at most 64 bytes; never free text
  instant as_of{};           // when it was in this state
  std::uint16_t payout = 0;  // of a failed refund: the payout that it was for
  friend bool operator==(reversal const&, reversal const&) = default;
};

// The reason of an external refund with which staff paid a payout that they recorded as paid by
// hand. That money is booked already, so the reversal is recorded as cancelled.
inline constexpr auto kPaidByHand = "paid_by_hand";

}  // namespace chepiao
