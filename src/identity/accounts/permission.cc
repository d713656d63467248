#include "identity/accounts/permission.h"

#include <algorithm>
#include <array>
#include <initializer_list>
#include <utility>

#include "platform/base/check.h"

namespace chepiao {
namespace {

using enum standard_role;

constexpr std::uint16_t role_bits(std::initializer_list<standard_role> roles) {
  auto bits = 0U;
  for (auto const each : roles) {
    bits |= 1U << std::to_underlying(each);
  }
  return static_cast<std::uint16_t>(bits);
}

constexpr auto kTable = std::to_array<permission_row>({
#include "contract/permissions.inc"
});
static_assert(kTable.size() <= permission_set{}.size());

}  // namespace

std::span<permission_row const> permission_table() {
  return kTable;
}

std::optional<permission> permission_named(std::string_view name) {
  auto const at = std::ranges::find(kTable, name, &permission_row::name);
  return at == kTable.end() ? std::nullopt
                            : std::optional{static_cast<permission>(at - kTable.begin())};
}

permission permission_of(std::string_view operation) {
  auto const found = permission_named(operation);
  CHECK(found);
  return *found;
}

permission_row const& row_of(permission p) {
  return kTable.at(std::to_underlying(p));
}

permission_set permissions_of(standard_role whose) {
  auto out = permission_set{};
  for (auto i = std::size_t{0}; i < kTable.size(); ++i) {
    out[i] = (kTable[i].roles >> std::to_underlying(whose) & 1U) != 0;
  }
  return out;
}

}  // namespace chepiao
