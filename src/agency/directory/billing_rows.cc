#include "agency/directory/billing_rows.h"

#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "platform/base/bytes.h"
#include "platform/db/values.h"
#include "platform/text/byte_view.h"

namespace chepiao::offices {

// Amounts are minor units, and days count from 1970.
char const* const kBillingTables = R"sql(
CREATE TABLE billing_accounts (
  account       INTEGER PRIMARY KEY,
  request       INTEGER NOT NULL,
  credit_limit  INTEGER NOT NULL,
  days_to_pay   INTEGER NOT NULL,
  is_active     INTEGER NOT NULL,
  zone          TEXT    NOT NULL,
  address       BLOB    NOT NULL
) STRICT;
CREATE TABLE billing_payments (
  number     INTEGER PRIMARY KEY,
  account    INTEGER NOT NULL,
  request    INTEGER NOT NULL,
  reverses   INTEGER NOT NULL,
  paid_on    INTEGER NOT NULL,
  amount     INTEGER NOT NULL,
  reference  TEXT    NOT NULL,
  staff      INTEGER NOT NULL,
  at         INTEGER NOT NULL,
  is_posted  INTEGER NOT NULL
) STRICT;
CREATE INDEX billing_payments_of_account ON billing_payments (account, number);
CREATE INDEX billing_payments_unposted ON billing_payments (number) WHERE is_posted = 0;
CREATE TABLE billed_months (
  account     INTEGER NOT NULL,
  first_day   INTEGER NOT NULL,
  ends_at     INTEGER NOT NULL,
  number      TEXT    NOT NULL,
  corrects    TEXT    NOT NULL,
  issued_on   INTEGER NOT NULL,
  due_on      INTEGER NOT NULL,
  total       INTEGER NOT NULL,
  is_emailed  INTEGER NOT NULL,
  PRIMARY KEY (account, first_day)
) STRICT, WITHOUT ROWID;
CREATE INDEX billed_months_by_number ON billed_months (number);
CREATE INDEX sale_postings_by_time ON sale_postings (account, at);
)sql";

namespace {

cell billing_address_cell(account_id id) {
  return {"billing_accounts.address", std::to_underlying(id)};
}

std::vector<std::byte> billing_address_bytes(billing_address const& to) {
  auto out = byte_writer{};
  out.put(to.in);
  for (auto const* text : {&to.name, &to.address, &to.country, &to.tax_number, &to.email}) {
    out.put_text(*text);
  }
  return out.take();
}

billing_address billing_address_in(std::string const& bytes) {
  auto in = byte_reader{bytes_of(bytes)};
  auto to = billing_address{.in = in.get<language>()};
  if (to.in > kLanguages.back()) throw corrupt_bytes{"agency.db has an invalid billing address"};
  for (auto* text : {&to.name, &to.address, &to.country, &to.tax_number, &to.email}) {
    *text = in.get_text();
  }
  return to;
}

std::vector<billing_account> billing_accounts_where(sql::connection& db,
                                                    cipher const& seals,
                                                    std::string_view condition,
                                                    auto const&... values) {
  constexpr auto kAddressColumn = 6;
  auto rows = db.prepare(
      fmt::format("SELECT account, request, credit_limit, days_to_pay, is_active, zone, address "
                  "FROM billing_accounts {}",
                  condition));
  auto out = std::vector<billing_account>{};
  for (fill(rows, values...); rows.step();) {
    auto& row = out.emplace_back();
    read_row(rows, row.id, row.request, row.credit_limit, row.days_to_pay, row.is_active, row.zone);
    row.to =
        billing_address_in(seals.open(rows.blob(kAddressColumn), billing_address_cell(row.id)));
  }
  return out;
}

std::optional<billing_account> only_billing_account(std::vector<billing_account> found) {
  return found.empty() ? std::nullopt : std::optional{std::move(found.front())};
}

std::vector<billing_payment> billing_payments_where(sql::connection& db,
                                                    std::string_view condition,
                                                    auto const&... values) {
  auto rows = db.prepare(
      fmt::format("SELECT number, account, request, reverses, paid_on, amount, reference, staff, "
                  "at FROM billing_payments WHERE {} ORDER BY number",
                  condition));
  auto out = std::vector<billing_payment>{};
  for (fill(rows, values...); rows.step();) {
    auto& row = out.emplace_back();
    read_row(rows, row.number, row.account, row.request, row.reverses, row.paid_on.days, row.amount,
             row.reference, row.staff, row.at);
  }
  return out;
}

std::vector<billed_month> billed_months_where(sql::connection& db,
                                              std::string_view condition,
                                              auto const& value) {
  auto rows = db.prepare(
      fmt::format("SELECT account, first_day, ends_at, number, corrects, issued_on, due_on, total, "
                  "is_emailed FROM billed_months WHERE {} ORDER BY first_day",
                  condition));
  auto out = std::vector<billed_month>{};
  for (fill(rows, value); rows.step();) {
    auto& row = out.emplace_back();
    read_row(rows, row.account, row.first_day.days, row.ends_at, row.number, row.corrects,
             row.issued_on.days, row.due_on.days, row.total, row.is_emailed);
  }
  return out;
}

}  // namespace

std::optional<billing_account> find_billing_account(sql::connection& db,
                                                    cipher const& seals,
                                                    account_id id) {
  return only_billing_account(billing_accounts_where(db, seals, "WHERE account = ?", id));
}

std::optional<billing_account> billing_account_made_by(sql::connection& db,
                                                       cipher const& seals,
                                                       std::int64_t request) {
  return only_billing_account(billing_accounts_where(db, seals, "WHERE request = ?", request));
}

std::vector<billing_account> all_billing_accounts(sql::connection& db, cipher const& seals) {
  return billing_accounts_where(db, seals, "ORDER BY account");
}

std::size_t count_billing_accounts(sql::connection& db) {
  auto row = db.prepare("SELECT count(*) FROM billing_accounts");
  row.step();
  return value_at<std::size_t>(row, 0);
}

void store_billing_account(sql::connection& db, cipher const& seals, billing_account const& row) {
  constexpr auto kAddressParameter = 7;
  auto const sealed =
      seals.seal(chars_of(billing_address_bytes(row.to)), billing_address_cell(row.id));
  auto insert = db.prepare(
      "INSERT INTO billing_accounts VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7) ON CONFLICT (account) "
      "DO UPDATE SET credit_limit = ?3, days_to_pay = ?4, is_active = ?5, address = ?7");
  fill(insert, row.id, row.request, row.credit_limit, row.days_to_pay, row.is_active, row.zone)
      .bind_blob(kAddressParameter, sealed)
      .run();
}

void add_billing_payment(sql::connection& db, billing_payment const& row) {
  run_once(db,
           "INSERT INTO billing_payments VALUES ((SELECT coalesce(max(number), 0) + 1 FROM "
           "billing_payments), ?, ?, ?, ?, ?, ?, ?, ?, 0)",
           row.account, row.request, row.reverses, row.paid_on.days, row.amount, row.reference,
           row.staff, row.at);
}

void mark_payment_posted(sql::connection& db, std::uint32_t number) {
  run_once(db, "UPDATE billing_payments SET is_posted = 1 WHERE number = ?", number);
}

std::vector<billing_payment> billing_payments_of(sql::connection& db, account_id account) {
  return billing_payments_where(db, "account = ?", account);
}

std::vector<billing_payment> unposted_billing_payments(sql::connection& db) {
  return billing_payments_where(db, "is_posted = 0");
}

void add_billed_month(sql::connection& db, billed_month const& row) {
  run_once(db, "INSERT INTO billed_months VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)", row.account,
           row.first_day.days, row.ends_at, row.number, row.corrects, row.issued_on.days,
           row.due_on.days, row.total, row.is_emailed);
}

std::vector<billed_month> billed_months_of(sql::connection& db, account_id account) {
  return billed_months_where(db, "account = ?", account);
}

std::optional<billed_month> find_billed_month(sql::connection& db, std::string const& number) {
  auto const found = billed_months_where(db, "number = ?", number);
  return found.empty() ? std::nullopt : std::optional{found.front()};
}

}  // namespace chepiao::offices
