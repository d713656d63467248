#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/money.h"
#include "platform/db/sql.h"

// The tables of sales on account in agency.db: who may sell and on which terms, whose booking is
// whose, and what was posted for each. They are not held in memory. All functions throw sql::error.

namespace chepiao::offices {

extern char const* const kAccountSaleTables;
extern char const* const kRefundHandOvers;

struct sales_terms {
  account_id user{};
  std::int32_t commission_rate = 0;  // in hundredths of a percent
  bool is_active = true;             // otherwise the user only looks after earlier sales
  std::string zone{};                // of the statements' months; never changes
};

std::optional<sales_terms> find_sales_terms(sql::connection&, account_id user);
std::vector<sales_terms> all_sales_terms(sql::connection&);
void store_sales_terms(sql::connection&, sales_terms const&);

// Each booking has a guest account of its own, its `customer`, which all its orders share.
void store_customer(sql::connection&, account_id customer, account_id user, instant now);
std::optional<account_id> seller_of(sql::connection&, account_id customer);
// Those from before this time for which nothing was ever posted.
void erase_unsold_customers(sql::connection&, instant before);

enum class payer_kind : std::uint8_t { reseller, billing_account };
payer_kind kind_of_payer(account_id user);

enum class posting_state : std::uint8_t {
  open,    // a charge whose order may or may not be paid
  done,    // a charge whose order is paid, or a refund
  undone,  // a charge that was refused or given back
};

// The `hand_over` of a refund that stays with its payer. That of a request is odd.
inline constexpr auto kNoHandOver = std::int64_t{2};

// A charge or a refund, as it is posted to the agency ledger. It is stored first, so that a repeat
// posts the same amounts.
struct sale_posting {
  std::uint32_t number = 0;
  account_id user{};
  account_id customer{};
  order_id order;
  order_id booking;
  std::string payout{};  // of a refund: the payment and the payout's number
  instant at{};
  minor_units amount{};  // less than nothing: a refund
  minor_units commission{};
  currency money;
  std::int32_t commission_rate = 0;
  posting_state state{};
  // Of a refund: the request with which the user handed it to the passenger, or 0.
  std::int64_t hand_over = 0;
  instant handed_over_at{};

  bool is_owed() const { return !payout.empty() && hand_over == 0; }
};

// Returns it with its number.
sale_posting add_posting(sql::connection&, sale_posting);
void set_posting_state(sql::connection&, std::uint32_t number, posting_state);
// Oldest first, without those that are undone. A billing account can pay for a registered
// customer, whose postings are then of several bookings.
std::vector<sale_posting> postings_of(sql::connection&,
                                      account_id customer,
                                      payer_kind = payer_kind::reseller);
// The earliest that are done, from one time and before the other.
std::vector<sale_posting> postings_between(
    sql::connection&, account_id user, instant from, instant before, std::size_t limit);
std::vector<account_id> customers_with_open_postings(sql::connection&);
// The first charge of each of the user's bookings, newest first. `before` is a number, or 0.
std::vector<sale_posting> first_charges(sql::connection&,
                                        account_id user,
                                        std::uint32_t before,
                                        std::size_t limit);

// Marks all refunds that the customer is owed. `request` is not 0.
void mark_handed_over(sql::connection&, account_id customer, std::int64_t request, instant now);
// The refunds that the user has yet to hand over, oldest first, and the sum of all of them.
std::vector<sale_posting> owed_refunds(sql::connection&, account_id user, std::size_t limit);
minor_units total_owed(sql::connection&, account_id user);

}  // namespace chepiao::offices
