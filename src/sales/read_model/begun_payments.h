#pragma once

#include <filesystem>
#include <optional>

#include "platform/base/ids.h"
#include "platform/base/money.h"
#include "platform/db/sql.h"

namespace chepiao {

struct begun_payment {
  order_id order;
  minor_units amount{};
};

// What buyers were sent to a provider for, by the payment's number: as far as the order store of
// the folder has folded the journal. One thread at a time. Throws sql::error.
class begun_payments {
 public:
  explicit begun_payments(std::filesystem::path const& data_folder);

  std::optional<begun_payment> find(payment_id);

 private:
  sql::connection db_;
  sql::statement find_;
};

}  // namespace chepiao
