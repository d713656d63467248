#pragma once

#include <bitset>
#include <string_view>

#include <boost/json/array.hpp>

#include "agency/dispatch/task.h"
#include "platform/base/result.h"
#include "platform/ip/address_list.h"
#include "server/common/json_body.h"

namespace chepiao::api::cloud {

// ["query_av", "book_pnr"], and back. Refusal: invalid_field.
boost::json::array names_of(std::bitset<agency::kTaskTypes> const&);
result<std::bitset<agency::kTaskTypes>> read_types(json_fields const&, std::string_view name);

// ["192.0.2.0/24"]; none: from everywhere. Refusal: invalid_field.
result<signing::address_list> read_addresses(json_fields const&, std::string_view name);

}  // namespace chepiao::api::cloud
