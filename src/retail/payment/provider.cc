#include "retail/payment/provider.h"

#include <array>

#include "platform/base/enum_table.h"

namespace chepiao::payment {
namespace {

constexpr auto kNames = std::to_array<std::string_view>({"alipay", "wechat_pay", "stripe"});

}  // namespace

std::string_view name_of(brand b) {
  return enum_entry(kNames, b);
}

std::optional<brand> brand_named(std::string_view name) {
  for (auto i = std::size_t{0}; i < kNames.size(); ++i) {
    if (kNames[i] == name) {
      return static_cast<brand>(i);
    }
  }
  return std::nullopt;
}

std::string name_of(payout const& p) {
  return to_text(p.payment) + "-" + std::to_string(p.number);
}

std::string_view incoming::header(std::string_view name) const {
  for (auto const& [key, value] : headers) {
    if (key == name) {
      return value;
    }
  }
  return {};
}

}  // namespace chepiao::payment
