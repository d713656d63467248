#include "back_office/order_index/timeline.h"

#include <algorithm>
#include <array>
#include <utility>

#include "back_office/order_index/order_index_row.h"
#include "platform/base/enum_table.h"
#include "platform/db/values.h"

namespace chepiao {

std::string_view name_of(timeline_kind kind) {
  constexpr auto kNames = std::to_array<std::string_view>({"held",
                                                           "waitlisted",
                                                           "payment_started",
                                                           "payment_abandoned",
                                                           "late_payment",
                                                           "paid",
                                                           "granted",
                                                           "cancelled",
                                                           "expired",
                                                           "refunded",
                                                           "changed",
                                                           "change_completed",
                                                           "checked_in",
                                                           "delayed",
                                                           "schedule_changed",
                                                           "platform_changed",
                                                           "connection_missed",
                                                           "reseated",
                                                           "payout",
                                                           "payout_failed",
                                                           "external_refund",
                                                           "dispute_opened",
                                                           "dispute_lost",
                                                           "reversal_cancelled",
                                                           "confirmation_resent",
                                                           "not_running",
                                                           "running_again",
                                                           "card_ordered",
                                                           "card_refunded",
                                                           "voucher_redeemed",
                                                           "extras_requested",
                                                           "extras_changed",
                                                           "extras_completed",
                                                           "discount_returned",
                                                           "voided",
                                                           "fee_returned",
                                                           "check_in_undone",
                                                           "compensated",
                                                           "name_corrected",
                                                           "email_corrected",
                                                           "message_sent",
                                                           "check_in_refused",
                                                           "infant_added"});
  return enum_entry(kNames, kind);
}

std::vector<timeline_entry> timeline_of(sql::connection& reporting,
                                        std::int64_t order_no,
                                        std::size_t limit) {
  auto query = reporting.prepare("SELECT details FROM order_index WHERE order_no = ?");
  auto row = order_index_row{};
  if (fill(query, order_no).step()) {
    row.unpack_details(field_unpacker{query.blob(0)});
  }
  auto out = std::move(row.timeline);
  out.erase(out.begin(), out.end() - static_cast<std::ptrdiff_t>(std::min(limit, out.size())));
  return out;
}

}  // namespace chepiao
