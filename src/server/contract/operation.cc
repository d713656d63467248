#include "server/contract/operation.h"

#include <algorithm>

#include "platform/base/check.h"

namespace chepiao::api::contract {

std::span<operation const> operations() {
  static constexpr operation kOperations[] = {
#include "contract/operations.inc"
  };
  return kOperations;
}

operation const& operation_named(std::string_view id) {
  auto const all = operations();
  auto const found = std::ranges::find(all, id, &operation::id);
  CHECK(found != all.end());
  return *found;
}

}  // namespace chepiao::api::contract
