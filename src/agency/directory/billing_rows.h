#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/language.h"
#include "platform/base/money.h"
#include "platform/base/service_day.h"
#include "platform/crypto/cipher.h"
#include "platform/db/sql.h"

// The tables of billing accounts in agency.db: their terms, payments and invoiced months. Their
// sales are in sale_rows.h. They are not held in memory. All functions throw sql::error.

namespace chepiao::offices {

extern char const* const kBillingTables;

// Whom invoices are addressed to. Encrypted in the file.
struct billing_address {
  std::string name{};
  std::string address{};
  std::string country{};
  std::string tax_number{};  // may be empty, like `email`
  std::string email{};
  language in{};
};

struct billing_account {
  account_id id{};
  std::int64_t request = 0;  // that created it
  billing_address to{};
  minor_units credit_limit{};
  std::int32_t days_to_pay = 0;
  bool is_active = true;  // otherwise nothing can be charged to it
  std::string zone{};     // of its months; never changes
};

// Those that return accounts also throw corrupt_bytes.
std::optional<billing_account> find_billing_account(sql::connection&, cipher const&, account_id);
std::optional<billing_account> billing_account_made_by(sql::connection&,
                                                       cipher const&,
                                                       std::int64_t request);
std::vector<billing_account> all_billing_accounts(sql::connection&, cipher const&);
std::size_t count_billing_accounts(sql::connection&);
void store_billing_account(sql::connection&, cipher const&, billing_account const&);

// Money that a customer has paid, or the reversal of such a payment. It is stored before it is
// posted to the agency ledger, so that a crash in between loses nothing.
struct billing_payment {
  std::uint32_t number = 0;
  account_id account{};
  std::int64_t request = 0;    // 0 for a reversal
  std::uint32_t reverses = 0;  // the number of a payment, or 0
  service_day paid_on{};
  minor_units amount{};  // negative if it was paid back
  std::string reference{};
  account_id staff{};
  instant at{};
};

void add_billing_payment(sql::connection&, billing_payment const&);
void mark_payment_posted(sql::connection&, std::uint32_t number);
// Oldest first.
std::vector<billing_payment> billing_payments_of(sql::connection&, account_id);
std::vector<billing_payment> unposted_billing_payments(sql::connection&);

// A month whose sales and refunds are invoiced. The document is in identity's invoice book.
struct billed_month {
  account_id account{};
  service_day first_day{};
  instant ends_at{};
  std::string number{};    // empty if its sales and refunds cancelled out
  std::string corrects{};  // of a credit note
  service_day issued_on{};
  service_day due_on{};
  minor_units total{};  // negative for a credit note
  bool is_emailed = false;
};

void add_billed_month(sql::connection&, billed_month const&);
// Oldest first.
std::vector<billed_month> billed_months_of(sql::connection&, account_id);
std::optional<billed_month> find_billed_month(sql::connection&, std::string const& number);

}  // namespace chepiao::offices
