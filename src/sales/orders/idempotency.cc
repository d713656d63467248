#include "sales/orders/idempotency.h"

#include <array>
#include <cstddef>
#include <utility>

#include <fmt/format.h>

#include "platform/crypto/hash.h"
#include "sales/event/command_channel.h"
#include "sales/orders/order_service.h"

namespace chepiao::sales {
namespace {

constexpr auto kAccountDigits = std::size_t{16};

std::string_view key_prefix(order_source source) {
  switch (source) {
    case order_source::api:
      return "";
    case order_source::host:
      return "host ";
    case order_source::watch:
      return "watch job ";
    case order_source::counter:
      return "counter ";
  }
  std::unreachable();
}

}  // namespace

digest128 content_digest(std::initializer_list<std::string_view> pieces) {
  auto hash = sha256{};
  for (auto const piece : pieces) {
    hash.update(piece);
  }
  return first_half(hash.finish());
}

command_identity identify(order_source source, account_id account, request_key const& key) {
  auto digits = std::array<char, kAccountDigits>{};  // on the stack: this runs for every order
  fmt::format_to(digits.data(), "{:016x}", std::to_underlying(account));
  auto const id = content_digest({key_prefix(source), key.action, key.action.empty() ? "" : " ",
                                  std::string_view{digits.data(), digits.size()}, " ", key.name});
  return {.id = {id}, .digest = with_channel(key.content.value_or(id), channel_of(source))};
}

}  // namespace chepiao::sales
