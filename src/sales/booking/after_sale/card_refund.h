#pragma once

#include <cstdint>

#include "platform/base/result.h"
#include "sales/booking/sale.h"
#include "sales/booking/state/book.h"
#include "sales/command/command.h"

namespace chepiao {

struct card_refund {
  card_refunded refund;
  quote_view cost;
};

// A pass gives back its price, less what was used and its fee on the rest. What was used is the
// fares of its rides, and for a pass without a limit at least the share of its days that have
// begun. A gift card gives back all, if its voucher is untouched. Requires an order with a card.
// Refusals: already_refunded, not_refundable, pass_has_reservations, gift_card_used,
// voucher_not_applicable, quote_expired, quote_outdated.
result<card_refund> plan_card_refund(
    book const&, sale const&, std::uint32_t slot, refund_tickets const&, instant now);

// The part of a pass's price that its rides, or the days that have begun, have used.
minor_units used_part(card_row const& pass, service_day today);

}  // namespace chepiao
