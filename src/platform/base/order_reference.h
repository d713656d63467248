#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "platform/base/ids.h"

namespace chepiao {

// The short name of an order that people read out: 40 bits derived from its id, written as eight
// characters of Crockford's base 32 ("K7QM2XPD"). Two orders may share one, so it finds orders and
// never authorises anything. It is printed on tickets, so the derivation must never change.
enum class order_reference : std::uint64_t {};

order_reference reference_of(order_id);
std::string to_text(order_reference);
void append_text(std::string&, order_reference);

// Takes either case, O for 0, and I or L for 1. Pass typed text through compact_number first.
std::optional<order_reference> parse_order_reference(std::string_view);

}  // namespace chepiao
