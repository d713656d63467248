#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "platform/base/ids.h"
#include "platform/crypto/hash.h"

// The code of a voucher: its id and a signature, as "7K3M-Q9TD-X2VB-5HWN-R8FC". It is never stored,
// so the journal has no secret, and a wrong code is known without a look-up.

namespace chepiao::api {

std::string voucher_code(keyed_hash const&, voucher_id);
// As typed: in any case and width, with spaces and dashes, and O for 0 or I and L for 1.
std::optional<voucher_id> parse_voucher_code(keyed_hash const&, std::string_view typed);

}  // namespace chepiao::api
