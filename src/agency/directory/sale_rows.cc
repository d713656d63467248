#include "agency/directory/sale_rows.h"

#include <algorithm>
#include <string_view>

#include <fmt/format.h>

#include "platform/base/bytes.h"
#include "platform/db/values.h"
#include "sales/event/billing_account.h"

namespace chepiao::offices {

// Amounts are minor units.
char const* const kAccountSaleTables = R"sql(
CREATE TABLE sales_terms (
  account          INTEGER PRIMARY KEY,
  commission_rate  INTEGER NOT NULL,
  is_active        INTEGER NOT NULL,
  zone             TEXT    NOT NULL
) STRICT;
CREATE TABLE sale_customers (
  customer  INTEGER PRIMARY KEY,
  account   INTEGER NOT NULL,
  at        INTEGER NOT NULL
) STRICT;
CREATE TABLE sale_postings (
  number           INTEGER PRIMARY KEY,
  account          INTEGER NOT NULL,
  customer         INTEGER NOT NULL,
  order_id         TEXT    NOT NULL,
  booking          TEXT    NOT NULL,
  payout           TEXT    NOT NULL,
  at               INTEGER NOT NULL,
  amount           INTEGER NOT NULL,
  commission       INTEGER NOT NULL,
  currency         TEXT    NOT NULL,
  commission_rate  INTEGER NOT NULL,
  state            INTEGER NOT NULL
) STRICT;
CREATE INDEX sale_postings_of_customer ON sale_postings (customer, number);
CREATE INDEX sale_postings_of_account ON sale_postings (account, number);
CREATE INDEX sale_postings_open ON sale_postings (customer) WHERE state = 0;
)sql";

char const* const kRefundHandOvers = R"sql(
ALTER TABLE sale_postings ADD COLUMN hand_over INTEGER NOT NULL DEFAULT 0;
ALTER TABLE sale_postings ADD COLUMN handed_over_at INTEGER NOT NULL DEFAULT 0;
CREATE INDEX sale_postings_owed ON sale_postings (account, number)
  WHERE hand_over = 0 AND payout <> '';
)sql";

namespace {

std::vector<sales_terms> sales_terms_in(sql::statement& rows) {
  auto out = std::vector<sales_terms>{};
  while (rows.step()) {
    auto& terms = out.emplace_back();
    read_row(rows, terms.user, terms.commission_rate, terms.is_active, terms.zone);
  }
  return out;
}

std::vector<sale_posting> postings_where(sql::connection& db,
                                         std::string_view condition,
                                         auto const&... values) {
  auto rows = db.prepare(
      fmt::format("SELECT number, account, customer, order_id, booking, payout, at, amount, "
                  "commission, currency, commission_rate, state, hand_over, handed_over_at "
                  "FROM sale_postings p WHERE {}",
                  condition));
  auto out = std::vector<sale_posting>{};
  for (fill(rows, values...); rows.step();) {
    auto& row = out.emplace_back();
    auto order = std::string{};
    auto booking = std::string{};
    auto money = std::string{};
    read_row(rows, row.number, row.user, row.customer, order, booking, row.payout, row.at,
             row.amount, row.commission, money, row.commission_rate, row.state, row.hand_over,
             row.handed_over_at);
    auto const paid = parse_order_id(order);
    auto const first = parse_order_id(booking);
    if (!paid || !first || money.size() != row.money.code.size()) {
      throw corrupt_bytes{"agency.db has an invalid sale"};
    }
    row.order = *paid;
    row.booking = *first;
    std::ranges::copy(money, row.money.code.begin());
  }
  return out;
}

}  // namespace

std::optional<sales_terms> find_sales_terms(sql::connection& db, account_id user) {
  auto rows = db.prepare(
      "SELECT account, commission_rate, is_active, zone FROM sales_terms WHERE account = ?");
  auto const found = sales_terms_in(fill(rows, user));
  return found.empty() ? std::nullopt : std::optional{found.front()};
}

std::vector<sales_terms> all_sales_terms(sql::connection& db) {
  auto rows = db.prepare("SELECT account, commission_rate, is_active, zone FROM sales_terms");
  return sales_terms_in(rows);
}

void store_sales_terms(sql::connection& db, sales_terms const& terms) {
  run_once(db,
           "INSERT INTO sales_terms VALUES (?1, ?2, ?3, ?4) "
           "ON CONFLICT (account) DO UPDATE SET commission_rate = ?2, is_active = ?3",
           terms.user, terms.commission_rate, terms.is_active, terms.zone);
}

void store_customer(sql::connection& db, account_id customer, account_id user, instant now) {
  run_once(db,
           "INSERT INTO sale_customers VALUES (?1, ?2, ?3) "
           "ON CONFLICT (customer) DO UPDATE SET at = ?3",
           customer, user, now);
}

std::optional<account_id> seller_of(sql::connection& db, account_id customer) {
  auto row = db.prepare("SELECT account FROM sale_customers WHERE customer = ?");
  return fill(row, customer).step() ? std::optional{value_at<account_id>(row, 0)} : std::nullopt;
}

void erase_unsold_customers(sql::connection& db, instant before) {
  run_once(db,
           "DELETE FROM sale_customers WHERE at < ? AND NOT EXISTS "
           "(SELECT 1 FROM sale_postings p WHERE p.customer = sale_customers.customer)",
           before);
}

sale_posting add_posting(sql::connection& db, sale_posting row) {
  {
    auto next = db.prepare("SELECT coalesce(max(number), 0) + 1 FROM sale_postings");
    next.step();
    read_row(next, row.number);
  }
  run_once(db, "INSERT INTO sale_postings VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, 0)",
           row.number, row.user, row.customer, to_text(row.order), to_text(row.booking), row.payout,
           row.at, row.amount, row.commission, row.money, row.commission_rate, row.state,
           row.hand_over);
  return row;
}

void set_posting_state(sql::connection& db, std::uint32_t number, posting_state state) {
  run_once(db, "UPDATE sale_postings SET state = ? WHERE number = ?", state, number);
}

payer_kind kind_of_payer(account_id user) {
  return is_billing_account(user) ? payer_kind::billing_account : payer_kind::reseller;
}

std::vector<sale_posting> postings_of(sql::connection& db, account_id customer, payer_kind kind) {
  auto out = postings_where(db, "customer = ? AND state <> ? ORDER BY number", customer,
                            posting_state::undone);
  std::erase_if(out, [&](sale_posting const& each) { return kind_of_payer(each.user) != kind; });
  return out;
}

std::vector<sale_posting> postings_between(
    sql::connection& db, account_id user, instant from, instant before, std::size_t limit) {
  return postings_where(
      db, "account = ? AND at >= ? AND at < ? AND state = ? ORDER BY at, number LIMIT ?", user,
      from, before, posting_state::done, limit);
}

std::vector<account_id> customers_with_open_postings(sql::connection& db) {
  auto rows = db.prepare("SELECT DISTINCT customer FROM sale_postings WHERE state = 0");
  auto out = std::vector<account_id>{};
  while (rows.step()) {
    out.push_back(value_at<account_id>(rows, 0));
  }
  return out;
}

std::vector<sale_posting> first_charges(sql::connection& db,
                                        account_id user,
                                        std::uint32_t before,
                                        std::size_t limit) {
  return postings_where(db,
                        "account = ?1 AND number < ?2 AND state = ?3 AND NOT EXISTS (SELECT 1 FROM "
                        "sale_postings e WHERE e.customer = p.customer AND e.number < p.number AND "
                        "e.account = ?1 AND e.state = ?3) ORDER BY number DESC LIMIT ?4",
                        user, before == 0 ? UINT32_MAX : before, posting_state::done, limit);
}

void mark_handed_over(sql::connection& db, account_id customer, std::int64_t request, instant now) {
  run_once(db,
           "UPDATE sale_postings SET hand_over = ?, handed_over_at = ? "
           "WHERE customer = ? AND hand_over = 0 AND payout <> ''",
           request, now, customer);
}

std::vector<sale_posting> owed_refunds(sql::connection& db, account_id user, std::size_t limit) {
  return postings_where(
      db, "account = ? AND hand_over = 0 AND payout <> '' ORDER BY number LIMIT ?", user, limit);
}

minor_units total_owed(sql::connection& db, account_id user) {
  auto rows = db.prepare(
      "SELECT amount FROM sale_postings WHERE account = ? AND hand_over = 0 AND payout <> ''");
  auto sum = minor_units{};
  for (fill(rows, user); rows.step();) sum = sum - minor_units{rows.integer(0)};
  return sum;
}

}  // namespace chepiao::offices
