#pragma once

#include <array>
#include <optional>
#include <string_view>
#include <utility>

#include "platform/base/enum_table.h"
#include "sales/event/event.h"

// How ways to pay are called on the wire: "wechat_pay".

namespace chepiao::api {

inline constexpr auto kPaymentMethods = std::to_array<std::pair<std::string_view, payment_method>>({
    {"sandbox", payment_method::sandbox},
    {"alipay", payment_method::alipay},
    {"wechat_pay", payment_method::wechat_pay},
    {"stripe", payment_method::stripe},
    {"counter", payment_method::counter},
    {"balance", payment_method::balance},
    {"voucher", payment_method::voucher},
});
static_assert(covers_enum(kPaymentMethods));

constexpr std::string_view name_of(payment_method method) {
  for (auto const& [name, each] : kPaymentMethods) {
    if (each == method) {
      return name;
    }
  }
  std::unreachable();
}

constexpr std::optional<payment_method> method_named(std::string_view text) {
  for (auto const& [name, method] : kPaymentMethods) {
    if (name == text) {
      return method;
    }
  }
  return std::nullopt;
}

}  // namespace chepiao::api
