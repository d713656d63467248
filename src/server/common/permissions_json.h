#pragma once

#include <cstddef>
#include <vector>

#include "identity/accounts/access_book.h"
#include "server/contract/values.h"

namespace chepiao::api {

// The names of the permissions, in the contract's order.
inline std::vector<contract::text> permissions_json(permission_set const& held) {
  auto names = std::vector<contract::text>{};
  for (auto i = std::size_t{0}; i < permission_table().size(); ++i) {
    if (held[i]) names.emplace_back(permission_table()[i].name);
  }
  return names;
}

}  // namespace chepiao::api
