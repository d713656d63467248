#include "identity/accounts/customer.h"

#include <charconv>
#include <utility>

#include <fmt/format.h>

namespace chepiao {

std::string_view name_of(account_kind kind) {
  switch (kind) {
    case account_kind::registered:
      return "registered";
    case account_kind::guest:
      return "guest";
    case account_kind::api_client:
      return "api_client";
  }
  std::unreachable();
}

std::string customer_id_text(account_id account) {
  return fmt::format("{:016x}", std::to_underlying(account));
}

std::optional<account_id> parse_customer_id(std::string_view text) {
  constexpr auto kIdDigits = std::size_t{16};
  auto value = std::uint64_t{};
  if (text.size() != kIdDigits ||
      std::from_chars(text.begin(), text.end(), value, 16).ptr != text.end()) {
    return std::nullopt;
  }
  return account_id{value};
}

}  // namespace chepiao
