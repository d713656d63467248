#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string_view>

namespace chepiao::reports {

// What happened to tickets and money: the value columns of the table sales_days. Amounts are in
// minor units.
struct day_amounts {
  std::int64_t orders = 0;  // without those of changes
  std::int64_t sold_tickets = 0;
  std::int64_t refunded_tickets = 0;
  std::int64_t changed_tickets = 0;  // given back in changes
  std::int64_t replacement_tickets = 0;
  std::int64_t gross = 0;
  std::int64_t change_difference = 0;
  std::int64_t refunded = 0;
  std::int64_t refund_fees = 0;
  std::int64_t change_fees = 0;
  std::int64_t reversals = 0;
  std::int64_t late_payments = 0;

  std::int64_t net_change_tickets() const { return replacement_tickets - changed_tickets; }
  std::int64_t tickets() const { return sold_tickets - refunded_tickets + net_change_tickets(); }
  // The movements of the ledger's accounts of these names.
  std::int64_t revenue() const { return gross + change_difference - refunded - refund_fees; }
  std::int64_t fees() const { return refund_fees + change_fees; }
  std::int64_t income() const { return revenue() + fees(); }

  day_amounts& operator+=(day_amounts const&);
};

struct amount_column {
  std::string_view name;
  std::int64_t day_amounts::* member;
};

inline constexpr auto kAmountColumns = std::to_array<amount_column>({
    {"orders", &day_amounts::orders},
    {"sold_tickets", &day_amounts::sold_tickets},
    {"refunded_tickets", &day_amounts::refunded_tickets},
    {"changed_tickets", &day_amounts::changed_tickets},
    {"replacement_tickets", &day_amounts::replacement_tickets},
    {"gross", &day_amounts::gross},
    {"change_difference", &day_amounts::change_difference},
    {"refunded", &day_amounts::refunded},
    {"refund_fees", &day_amounts::refund_fees},
    {"change_fees", &day_amounts::change_fees},
    {"reversals", &day_amounts::reversals},
    {"late_payments", &day_amounts::late_payments},
});

inline day_amounts& day_amounts::operator+=(day_amounts const& other) {
  for (auto const& column : kAmountColumns) {
    this->*column.member += other.*column.member;
  }
  return *this;
}

// In the key columns place_class and cause, where there is none.
constexpr auto kNoGroup = -1;

}  // namespace chepiao::reports
