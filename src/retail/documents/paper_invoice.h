#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/language.h"
#include "platform/base/money.h"
#include "platform/base/service_day.h"
#include "retail/documents/bank_account.h"

namespace chepiao {

struct invoice_party {
  std::string name = {};
  std::string tax_number = {};
  std::string address = {};
  std::string country = "CN";  // ISO 3166-1, two letters
  friend bool operator==(invoice_party const&, invoice_party const&) = default;
};

struct invoice_line {
  std::string text = {};
  minor_units gross{};                            // with tax, as it was paid
  minor_units net{};                              // without
  std::optional<std::int32_t> own_permille = {};  // in place of the invoice's rate
  std::string product = {};                       // whose rate that is
  std::string country = {};  // where the tax is due; empty on invoices of earlier releases
  std::string booking = {};  // its reference, on an invoice for several bookings

  minor_units tax() const { return gross - net; }
  friend bool operator==(invoice_line const&, invoice_line const&) = default;
};

// The sum of the lines that have one country and rate.
struct tax_subtotal {
  std::int32_t permille = 0;
  minor_units gross{};
  minor_units net{};
  std::string country = {};

  minor_units tax() const { return gross - net; }
};

// The days that an invoice for several bookings covers.
struct invoice_period {
  service_day first{};
  service_day last{};
  friend bool operator==(invoice_period const&, invoice_period const&) = default;
};

// How an unpaid invoice is to be paid. A credit note that has one lowers the buyer's debt instead
// of stating a refund, and shows only `reference`.
struct invoice_payment {
  service_day due{};
  std::string reference = {};  // for the buyer to quote; empty: the invoice's number
  bank_account to = {};
  friend bool operator==(invoice_payment const&, invoice_payment const&) = default;
};

// An invoice, or the credit note that takes a part of one back; its amounts are positive, too.
struct paper_invoice {
  enum class kind : std::uint8_t { invoice, credit_note };

  std::string number = {};  // "2026-000012"
  kind what{};
  std::string corrects = {};  // number of the invoice that a credit note belongs to
  std::string date = {};      // 2026-11-23
  std::string order = {};     // empty on an invoice for several bookings
  invoice_party seller = {};
  invoice_party buyer = {};
  currency money = {};
  std::int32_t tax_permille = 0;  // the general rate, contained in what was paid
  std::vector<invoice_line> lines = {};
  std::string reference = {};  // of the booking; empty on invoices of earlier releases
  language in = language::zh;
  // The lines have the tax that was recorded with the sale. Earlier releases took it out of the
  // invoice's totals, at the rates of the invoice's date.
  bool has_recorded_tax = false;
  bool is_test = false;  // of a sale for which no money was paid
  std::optional<invoice_period> period = {};
  std::optional<invoice_payment> unpaid = {};  // nothing: it was paid before it was issued
  // The labels that were the operator's own or China's when it was issued, by their keys.
  std::map<std::string, std::string, std::less<>> own_labels = {};

  minor_units gross() const;
  minor_units net() const;
  std::int32_t permille_of(invoice_line const& l) const {
    return l.own_permille.value_or(tax_permille);
  }
  bool is_taxed() const;
  // As invoice_text(), but no later rewording changes it. Throws std::out_of_range.
  std::string label(std::string_view key) const;
  // That it is no Chinese tax invoice, and where to get one. Empty unless it was issued in China.
  std::string fapiao_notice() const;
  // What a payment must quote. Empty if nothing is due.
  std::string payment_reference() const;
  std::vector<tax_subtotal> subtotals() const;  // in the order of their first lines
  friend bool operator==(paper_invoice const&, paper_invoice const&) = default;
};

// A text of the catalog as an invoice has it: Chinese is followed by English.
std::string invoice_text(std::string_view key, language);
// Copies the wording in force into an invoice that is being issued.
void take_own_labels(paper_invoice&);

// Sets what each line is without tax. The sum of each rate is rounded once, half up, and its lines
// add up to it.
void take_tax_out(paper_invoice&);

// All but the number, which is given when it is kept. invoice_in() throws corrupt_bytes.
std::vector<std::byte> to_bytes(paper_invoice const&);
paper_invoice invoice_in(std::span<std::byte const>);

}  // namespace chepiao
