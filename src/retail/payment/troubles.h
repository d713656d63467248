#pragma once

#include <expected>
#include <string>
#include <string_view>

#include "platform/base/money.h"
#include "platform/http_client/caller.h"
#include "retail/payment/provider.h"

// Private to this room.

namespace chepiao::payment {

// At most 300 bytes of what was said, without control characters.
std::unexpected<trouble> silence(std::string_view said);
std::unexpected<trouble> refusal_of(std::string_view said);
// A refund that the provider has, and cannot pay until staff act.
std::unexpected<trouble> stuck_refund(std::string_view said);
std::unexpected<trouble> failed_lookup(std::unexpected<trouble>);
// The provider has refunded another amount under this payout's number.
std::unexpected<trouble> number_taken(std::string_view said);
std::unexpected<trouble> silence(outbound::no_answer);

// "CNY" of "cny" and "CNY"; nothing for what is no currency.
std::optional<currency> currency_of(std::string_view code);

}  // namespace chepiao::payment
