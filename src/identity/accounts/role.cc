#include "identity/accounts/role.h"

#include <algorithm>
#include <array>

#include "identity/accounts/reseller_role.h"
#include "platform/text/text.h"

namespace chepiao {
namespace {

struct role_text {
  std::string_view name;
  std::string_view zh;
  std::string_view en;
};

constexpr auto kTitles = std::to_array<role_text>({
    {"administrator", "管理员", "Administrator"},
    {"dispatcher", "调度员", "Dispatcher"},
    {"clerk", "售票员", "Counter clerk"},
    {"gate", "检票员", "Gate"},
    {"driver", "司机", "Driver"},
    {"support", "客服", "Customer service"},
    {"finance", "财务", "Finance"},
    {"auditor", "审计", "Auditor"},
    {"technician", "运维", "Technician"},
    {"customer", "旅客", "Customer"},
});
static_assert(kTitles.size() == kStandardRoles);

}  // namespace

std::vector<role> const& standard_roles() {
  static auto const kRoles = [] {
    auto out = std::vector<role>{};
    for (auto const& each : kTitles) {
      out.push_back({.name = std::string{each.name},
                     .title_zh = std::string{each.zh},
                     .title_en = std::string{each.en},
                     .may = permissions_of(static_cast<standard_role>(out.size())),
                     .is_standard = true});
    }
    out.push_back(reseller_role());
    return out;
  }();
  return kRoles;
}

bool is_role_name(std::string_view name) {
  return name.size() >= 2 && name.size() <= 32 && is_lower(name.front()) &&
         std::ranges::all_of(name, [](char c) { return is_lower(c) || is_digit(c) || c == '-'; });
}

bool is_role_title(std::string_view title) {
  constexpr auto kMax = std::size_t{64};
  auto const length = title.size() > kMax * 4 ? std::nullopt : printable_length(title);
  return length && *length >= 1 && *length <= kMax;
}

}  // namespace chepiao
