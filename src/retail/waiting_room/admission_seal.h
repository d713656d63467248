#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/crypto/keyed_hash.h"
#include "retail/waiting_room/sale_plan.h"

namespace chepiao::api {

// Who was let in to a sale, as which, and until when that is good.
struct let_in {
  sale_id sale{};
  std::uint32_t place = 0;
  instant good_until{};
  friend bool operator==(let_in const&, let_in const&) = default;
};

// Signs what people show who were let in; nothing is kept of it. Looked at before anything else is,
// since it costs a microsecond. Any thread.
class admission_seal {
 public:
  explicit admission_seal(digest256 const& hall_key);

  std::string token_of(account_id, let_in) const;
  // Nothing for what was not made here, or is another account's.
  std::optional<let_in> read(account_id, std::string_view token) const;

 private:
  keyed_hash key_;
};

}  // namespace chepiao::api
