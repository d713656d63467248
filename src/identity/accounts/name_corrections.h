#pragma once

#include <map>
#include <shared_mutex>
#include <string_view>
#include <utility>
#include <vector>

#include "identity/accounts/means.h"
#include "platform/base/ids.h"
#include "platform/base/result.h"

namespace chepiao {

// A migration of identity.db.
inline constexpr auto kCorrectionColumns = R"sql(
ALTER TABLE travellers ADD COLUMN corrects INTEGER;
ALTER TABLE travellers ADD COLUMN booking TEXT;
CREATE UNIQUE INDEX travellers_corrected ON travellers (corrects, booking)
  WHERE corrects IS NOT NULL;
)sql";

// The names that staff have corrected. An account's bookings share a passenger id, also future
// ones, so a correction is a second traveller that replaces the first in one booking. It is
// encrypted, indexed and erased like any other. Any thread.
class name_corrections {
 public:
  explicit name_corrections(identity_means const&);

  // False if that is the name already. Blocks. Refusals: invalid_field ("name"),
  // name_not_correctable, overloaded, storage_full, stopping.
  result<bool> correct(account_id, passenger_id, order_id booking, std::string_view name);

  // These two read only memory.
  // The traveller that the booking shows for this passenger.
  passenger_id shown(passenger_id, order_id booking) const;
  // Every replacement, with its booking.
  std::vector<std::pair<passenger_id, order_id>> all() const;

 private:
  identity_means const with_;
  mutable std::shared_mutex mutex_;
  std::map<std::pair<passenger_id, order_id>, passenger_id> replacements_;
};

}  // namespace chepiao
