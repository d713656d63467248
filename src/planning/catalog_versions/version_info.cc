#include "planning/catalog_versions/version_info.h"

#include <algorithm>
#include <array>
#include <span>

#include "platform/base/enum_table.h"

namespace chepiao {
namespace {

constexpr auto kSourceNames = std::to_array<std::string_view>(
    {"upgrade", "import", "draft", "rollback", "forecast", "settings", "departure", "realtime"});
constexpr auto kPolicyNames = std::to_array<std::string_view>({"refuse", "move", "refund"});

template <typename Enum>
std::optional<Enum> value_named(std::span<std::string_view const> names, std::string_view name) {
  auto const found = std::ranges::find(names, name);
  if (found == names.end()) {
    return std::nullopt;
  }
  return static_cast<Enum>(found - names.begin());
}

}  // namespace

std::string_view name_of(version_source source) {
  return enum_entry(kSourceNames, source);
}

std::string_view name_of(conflict_policy policy) {
  return enum_entry(kPolicyNames, policy);
}

std::optional<version_source> version_source_named(std::string_view name) {
  return value_named<version_source>(kSourceNames, name);
}

std::optional<conflict_policy> conflict_policy_named(std::string_view name) {
  return value_named<conflict_policy>(kPolicyNames, name);
}

}  // namespace chepiao
