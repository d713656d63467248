#pragma once

#include <cstdint>
#include <span>

#include "platform/base/result.h"
#include "sales/command/compensation_refusals.h"
#include "sales/event/ticket_amount.h"

namespace chepiao {

// The rule that a compensated ticket is final: nobody refunds, changes or voids it, staff and
// disruptions included. Bit i of `tickets` is ticket i of the order that has `compensated`.
inline result<void> check_not_compensated(std::span<ticket_amount const> compensated,
                                          ticket_mask tickets) {
  if ((listed_tickets(compensated) & tickets).any())
    return refuse(refusal_code::ticket_compensated);
  return {};
}

}  // namespace chepiao
