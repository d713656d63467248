#include "back_office/reports/staff_sums.h"

#include <variant>

namespace chepiao::reports {

staff_sums::staff_sums(sql::connection& db, order_states& orders)
    : orders_{orders},
      days_{db, "staff_days", {"voids", "voided", "waivers", "waived", "goodwill"}},
      asked_{db, "asked_refunds", {"amount"}} {}

void staff_sums::apply(std::uint64_t seq, service_day day, record const& entry) {
  auto now = decision{.seq = seq, .day = day};
  auto has_refund = false;
  auto const refund = [&](auto const& e) {
    if (e.cause == refund_cause::disruption) return;
    has_refund = true;
    if (!now.is_void) now.staff = e.staff;
    add_refund(now, e.order, e.amount, 1);
  };
  for (auto const& each : entry.events) {
    if (auto const* const past = std::get_if<order_recalled>(&each)) {
      now.recalled_in = past->money;
    } else if (auto const* const voided = std::get_if<sale_voided>(&each)) {
      now.staff = voided->staff;
      now.is_void = true;
    } else if (auto const* const tickets = std::get_if<tickets_refunded>(&each)) {
      refund(*tickets);
    } else if (auto const* const card = std::get_if<card_refunded>(&each)) {
      refund(*card);
    } else if (auto const* const discount = std::get_if<discount_returned>(&each)) {
      if (has_refund) add_refund(now, discount->order, discount->amount, 0);
    } else if (auto const* const fee = std::get_if<fee_returned>(&each)) {
      if (auto const money = currency_of(now, fee->order)) {
        add_goodwill(now, fee->staff, *money, fee->amount);
      }
    } else if (auto const* const voucher = std::get_if<voucher_adjusted>(&each)) {
      if (!voucher->is_opening) add_goodwill(now, voucher->staff, voucher->money, voucher->amount);
    } else if (auto const* const balance = std::get_if<balance_changed>(&each)) {
      add_goodwill(now, balance->staff, balance->money, balance->amount);
    }
  }
}

void staff_sums::flush() {
  days_.flush();
  asked_.flush();
}

std::optional<currency> staff_sums::currency_of(decision const& now, order_id id) {
  auto const* const order = orders_.find(id);
  if (order == nullptr) return now.recalled_in;
  return order->is_left_out ? std::nullopt : std::optional{order->money};
}

void staff_sums::add_refund(decision const& now,
                            order_id id,
                            minor_units amount,
                            std::int64_t refunds) {
  auto const money = currency_of(now, id);
  if (!money) return;
  if (now.staff == account_id{}) {
    asked_.add({*money, now.day.days, static_cast<std::int64_t>(now.seq),
                static_cast<std::int64_t>(id.low)},
               {count(amount)});
  } else if (now.is_void) {
    days_.add({*money, now.day.days, now.staff}, {refunds, count(amount), 0, 0, 0});
  } else {
    days_.add({*money, now.day.days, now.staff}, {0, 0, refunds, count(amount), 0});
  }
}

void staff_sums::add_goodwill(decision const& now,
                              account_id staff,
                              currency money,
                              minor_units amount) {
  if (staff != account_id{} && amount > minor_units{}) {
    days_.add({money, now.day.days, staff}, {0, 0, 0, 0, count(amount)});
  }
}

}  // namespace chepiao::reports
