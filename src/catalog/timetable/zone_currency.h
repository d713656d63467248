#pragma once

#include <string_view>

#include "platform/base/money.h"

namespace chepiao {

// The currency of the country that a time zone or alias belongs to, for feeds that name none. USD
// for a zone of no country.
currency currency_of_zone(std::string_view iana_name);

}  // namespace chepiao
