#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <vector>

#include "platform/base/ids.h"
#include "platform/db/sql.h"
#include "sales/read_model/order_store.h"
#include "sales/read_model/route_reader.h"

namespace chepiao {

// Rows back into orders, on a read-only connection of its own. One thread at a time. Throws
// sql::error.
class order_reader {
 public:
  explicit order_reader(std::filesystem::path const& database);

  std::optional<stored_order> find(order_id);
  // The number of an order of this account.
  std::optional<std::int64_t> number_of(order_id, account_id);
  // Orders numbered below `before`, newest first.
  std::vector<stored_order> newest(account_id, std::int64_t before, std::size_t limit);
  // Notices numbered below `before`, newest first.
  std::vector<notice> notices(account_id, std::int64_t before, std::size_t limit);
  // As in order_store.
  std::vector<money_line> statement(account_id, instant from, instant before, std::size_t limit);
  std::vector<day_closed> closed_days(service_day before, std::size_t limit);
  std::vector<provider_move> moved_by(payment_method, instant from, instant before);
  std::vector<stored_reversal> reversals(std::int64_t before, std::size_t limit);

 private:
  void complete(std::int64_t order_no, stored_order&);
  std::vector<held_ticket> tickets_of(std::int64_t order_no);
  bool is_test(order_id);

  sql::connection db_;
  sql::statement find_;
  sql::statement number_of_;
  sql::statement newest_;
  sql::statement tickets_;
  sql::statement funding_;
  sql::statement notices_;
  sql::statement statement_;
  sql::statement closed_days_;
  sql::statement moved_by_;
  sql::statement reversals_;
  route_reader routes_;
};

}  // namespace chepiao
