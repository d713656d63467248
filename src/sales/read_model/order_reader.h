#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <string_view>
#include <vector>

#include "platform/base/ids.h"
#include "platform/db/sql.h"
#include "sales/read_model/booking_links.h"
#include "sales/read_model/order_record_table.h"
#include "sales/read_model/order_store.h"
#include "sales/read_model/route_reader.h"

namespace chepiao {

// Rows back into orders, on a read-only connection of its own. One thread at a time. Throws
// sql::error.
class order_reader {
 public:
  explicit order_reader(std::filesystem::path const& database);

  std::optional<stored_order> find(order_id);
  // The account's orders, newest first, from the one that follows `after` in that list. Throws
  // std::invalid_argument if `after` is not among them.
  std::vector<stored_order> newest(account_id, std::optional<order_id> after, std::size_t limit);
  // Notices numbered below `before`, newest first.
  std::vector<notice> notices(account_id, std::int64_t before, std::size_t limit);
  // As in order_store.
  std::optional<stored_booking> find_booking(order_id);
  std::optional<order_id> find_by_reference(account_id, order_reference);
  std::vector<money_line> statement(account_id, instant from, instant before, std::size_t limit);
  std::vector<day_closed> closed_days(service_day before, std::size_t limit);
  std::vector<provider_move> moved_by(payment_method, instant from, instant before);
  std::vector<stored_reversal> reversals(std::int64_t before, std::size_t limit);
  std::optional<order_id> order_of_payment(payment_id);
  minor_units withdrawn_from(order_id);
  bool has_open_dispute(order_id);
  std::vector<std::uint16_t> sent_payouts(payment_id);
  std::optional<archive_entry> find_archived(payment_id);
  std::optional<archive_entry> find_archived(std::string_view reference);
  order_store::recall_state find_recall(std::uint64_t request);

 private:
  stored_order order_in(order_record const&);
  minor_units worth_of(ticket_set const&);
  bool is_test(order_record const&);

  sql::connection db_;
  order_record_table orders_;
  booking_links links_;
  sql::statement notices_;
  sql::statement closed_days_;
  sql::statement moved_by_;
  sql::statement reversals_;
  sql::statement archived_by_id_;
  sql::statement archived_by_reference_;
  route_reader routes_;
};

}  // namespace chepiao
