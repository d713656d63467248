#pragma once

#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "platform/base/transport_mode.h"
#include "retail/order_notices/order_news.h"
#include "sales/journeys/booking_view.h"
#include "sales/live_catalog/live_catalog.h"
#include "sales/read_model/order_store.h"

namespace chepiao {

// The subject of one message: a booking as it is now, and what one record did to it.
struct booking_update {
  booking_view booking;
  std::vector<money_line> money;
  std::vector<order_news> news;  // the most important first; never empty
  std::shared_ptr<tariff const> prices;
  std::shared_ptr<rulebook const> rules;
  product_book products{};
  std::map<order_id, minor_units> reclaimed{};  // of each change, as in exchange
  std::vector<funding_share> split{};         // of what the news gives back; empty if it is unknown
  bool is_due_at_counter = true;              // false if staff are known to owe nothing
  minor_units paid_by_agency{};               // of the counter payments in `money`
  std::map<order_id, minor_units> charged{};  // the same, to billing accounts, and so not paid
  std::vector<leg_end> unserved{};  // stops of lost tickets that their departure now runs without
  std::vector<station_facts> run_ends{};       // the first and last stop of that departure by now
  std::optional<booking_view> pass_booking{};  // if the message goes to the buyer of its pass
  std::vector<voucher_id> new_vouchers{};      // those of `split` that replace void ones
  minor_units reversed{};  // of the payments that `split` goes to, by disputes and external refunds
  bool is_disputed = false;  // some of that may yet come back to us

  outbound::letter_kind kind() const { return news.front().kind; }
  order_view const& first_order() const { return booking.orders.front(); }
  // The booking that the reader owns, and that the link opens.
  booking_view const& readers_booking() const { return pass_booking ? *pass_booking : booking; }
  order_view const& order(order_id) const;  // throws std::out_of_range

  // Nothing if its legs have different modes, or if it has no legs.
  std::optional<transport_mode> common_mode(timetable const&) const;

  // Whether the engine may have remedies for it, which the order store does not know.
  bool may_have_remedies() const;
  void use_engine_view(booking_view);
};

// `news` is not empty.
booking_update update_of(stored_booking const&,
                         std::vector<order_news> news,
                         catalog_snapshot const&);

}  // namespace chepiao
