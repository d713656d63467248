#pragma once

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string_view>

#include "platform/base/ids.h"
#include "sales/event/record.h"

// Idempotency keys of order commands. The hashes are stored in the journal: if their input changed,
// a retry across an upgrade would be taken for a new order.

namespace chepiao::sales {

// The interface that an order comes through. Each has its own space of keys.
enum class order_source : std::uint8_t {
  api,  // /api/v1, and through it the 12306 interface
  host,
  watch,
  counter,  // staff, for a walk-in or for any buyer
};

// What makes two requests of one account the same request.
struct request_key {
  std::string_view name;
  // A content_digest(). The same name with other content is refused as idempotency_key_reused.
  // Without it, every request of that name gets the first one's answer.
  std::optional<digest128> content{};
  // Separates kinds of request whose names may be equal.
  std::string_view action{};
};

// Digest of the concatenated pieces. It is journaled, so they must hold no personal data.
digest128 content_digest(std::initializer_list<std::string_view> pieces);

command_identity identify(order_source, account_id, request_key const&);

}  // namespace chepiao::sales
