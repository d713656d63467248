#include "retail/documents/invoice_ubl.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <string_view>
#include <vector>

#include <fmt/format.h>

#include "platform/base/currency_digits.h"
#include "platform/text/amount_text.h"
#include "platform/text/ascii.h"
#include "platform/text/markup_text.h"
#include "platform/text/utf8.h"
#include "retail/documents/invoice_rules.h"
#include "retail/documents/other_tenders.h"

// The names of the business terms (BT-...) are those of EN 16931-1. An invoice for a sale that was
// paid at once has its total as the prepaid amount, and nothing is due.

namespace chepiao {
namespace {

// EN 16931 allows two decimals in every amount except a unit price, in any currency (BR-DEC-*).
constexpr auto kUblDigitsMax = 2;

// Names from a feed or from invoices.toml can hold characters that XML forbids even when escaped.
std::string xml_content(std::string_view value) {
  auto text = blank_controls(repaired_utf8(value));
  for (auto const noncharacter : {"\xEF\xBF\xBE", "\xEF\xBF\xBF"}) {
    for (auto at = text.find(noncharacter); at != std::string::npos; at = text.find(noncharacter)) {
      text.replace(at, 3, " ");
    }
  }
  return markup_text(text);
}

class document {
 public:
  explicit document(paper_invoice const& i)
      : of_{i}, digits_{std::min(minor_digits(i.money), kUblDigitsMax)}, is_taxed_{i.is_taxed()} {}

  bool is_taxed() const { return is_taxed_; }

  // The amount in the decimals that the document allows.
  std::int64_t rounded(minor_units value) const {
    return rescale_amount(count(value), minor_digits(of_.money), digits_);
  }
  bool is_exact(minor_units value) const {
    return rescale_amount(rounded(value), digits_, minor_digits(of_.money)) == count(value);
  }

  void text(std::string_view name, std::string_view value) {
    out_ += fmt::format("<cbc:{0}>{1}</cbc:{0}>", name, xml_content(value));
  }
  void amount(std::string_view name, std::int64_t rounded_value) {
    money(name, decimal_text(rounded_value, digits_));
  }
  void unit_price(minor_units value) { money("PriceAmount", amount_text(value, of_.money)); }
  void quantity(std::string_view name, int pieces) {
    out_ += fmt::format(R"(<cbc:{0} unitCode="C62">{1}</cbc:{0}>)", name, pieces);
  }
  template <typename Write>
  void group(std::string_view name, Write const& write) {
    out_ += fmt::format("<cac:{}>", name);
    write();
    out_ += fmt::format("</cac:{}>", name);
  }
  std::string take(std::string_view name) {
    return fmt::format(
        R"(<?xml version="1.0" encoding="UTF-8"?>)"
        "\n"
        R"(<{0} xmlns="urn:oasis:names:specification:ubl:schema:xsd:{0}-2")"
        R"( xmlns:cac="urn:oasis:names:specification:ubl:schema:xsd:CommonAggregateComponents-2")"
        R"( xmlns:cbc="urn:oasis:names:specification:ubl:schema:xsd:CommonBasicComponents-2">{1}</{0}>)"
        "\n",
        name, out_);
  }

 private:
  void money(std::string_view name, std::string_view value) {
    out_ +=
        fmt::format(R"(<cbc:{0} currencyID="{1}">{2}</cbc:{0}>)", name, of_.money.text(), value);
  }

  paper_invoice const& of_;
  int digits_;
  bool is_taxed_;
  std::string out_;
};

// S: at a rate; Z: at a rate of 0; O: outside of the tax, which must be the whole invoice
// (BR-O-11).
void write_category(document& out, std::string_view name, std::int32_t permille, bool why) {
  out.group(name, [&] {
    auto const is_taxed = out.is_taxed();
    out.text("ID", permille > 0 ? "S" : is_taxed ? "Z" : "O");
    if (is_taxed) {
      out.text("Percent", fmt::format("{}.{}", permille / 10, permille % 10));
    } else if (why) {
      out.text("TaxExemptionReason", "Not subject to VAT");
    }
    out.group("TaxScheme", [&] { out.text("ID", "VAT"); });
  });
}

// The tax scheme under which a party's number is written, or "" to leave it out. An invoice outside
// the scope of VAT must not carry VAT identifiers (BR-O-02).
std::string_view seller_scheme(paper_invoice const& i) {
  if (!i.is_taxed() || i.seller.tax_number.empty()) {
    return "";
  }
  return is_vat_identifier(i.seller.tax_number) ? "VAT" : "TAX";  // BT-31, BT-32
}

// A buyer has a VAT identifier (BT-48), but no counterpart to the seller's tax registration.
std::string_view buyer_scheme(paper_invoice const& i) {
  return i.is_taxed() && is_vat_identifier(i.buyer.tax_number) ? "VAT" : "";
}

void write_party(document& out,
                 std::string_view role,
                 invoice_party const& p,
                 std::string_view tax_scheme) {
  out.group(role, [&] {
    out.group("Party", [&] {
      if (p.tax_number.empty()) {  // one identifier there must be
        out.group("PartyIdentification", [&] { out.text("ID", p.name); });
      }
      out.group("PartyName", [&] { out.text("Name", p.name); });
      out.group("PostalAddress", [&] {
        if (!p.address.empty()) out.text("StreetName", p.address);
        out.group("Country", [&] {
          out.text("IdentificationCode", en16931_country(p.country).value_or(p.country));
        });
      });
      if (!tax_scheme.empty()) {
        out.group("PartyTaxScheme", [&] {
          out.text("CompanyID", p.tax_number);
          out.group("TaxScheme", [&] { out.text("ID", tax_scheme); });
        });
      }
      out.group("PartyLegalEntity", [&] {
        out.text("RegistrationName", p.name);
        if (!p.tax_number.empty()) out.text("CompanyID", p.tax_number);
      });
    });
  });
}

// The standard has one sum for each rate, whatever the country (BR-S-08, BR-Z-01).
std::vector<tax_subtotal> subtotals_by_rate(paper_invoice const& i) {
  auto out = std::vector<tax_subtotal>{};
  for (auto const& each : i.subtotals()) {
    auto const known = std::ranges::find(out, each.permille, &tax_subtotal::permille);
    auto& sum = known != out.end() ? *known : out.emplace_back(tax_subtotal{each.permille});
    sum.gross += each.gross;
    sum.net += each.net;
  }
  return out;
}

// Whether the tax of each rate is near enough to that rate of its net amount. BR-S-09 allows less
// than one unit of the currency, which the roundings of hundreds of equal tickets can exceed.
bool is_tax_within_tolerance(paper_invoice const& i) {
  auto const unit = rescale_amount(1, 0, minor_digits(i.money));
  return std::ranges::all_of(subtotals_by_rate(i), [unit](tax_subtotal const& each) {
    return std::abs(count(each.tax()) * 1000 - count(each.net) * each.permille) < unit * 950;
  });
}

std::string exact_totals(paper_invoice const& i) {
  return fmt::format("{}: net {}, tax {}, total {}", i.money.text(), amount_text(i.net(), i.money),
                     amount_text(i.gross() - i.net(), i.money), amount_text(i.gross(), i.money));
}

// "VAT by country in EUR: DE 7.0 % (net 2.80) 0.20; AT 10.0 % (net 15.45) 1.55"
std::string tax_by_country(paper_invoice const& i) {
  auto parts = std::vector<std::string>{};
  for (auto const& each : i.subtotals()) {
    parts.push_back(fmt::format("{} {} % (net {}) {}", each.country, decimal_text(each.permille, 1),
                                amount_text(each.net, i.money), amount_text(each.tax(), i.money)));
  }
  return fmt::format("VAT by country in {}: {}", i.money.text(), fmt::join(parts, "; "));
}

// BT-22. `written` is `i` as the standard can have it.
void write_notes(document& out, paper_invoice const& i, paper_invoice const& written) {
  if (i.is_test) {
    out.text("Note", i.label("invoice.test"));
  }
  if (auto const notice = i.fapiao_notice(); !notice.empty()) {
    out.text("Note", notice);
  }
  if (written.lines != i.lines) {
    out.text("Note",
             "Tax is calculated on the total of each rate. Amounts as recorded for each "
             "item, in " +
                 exact_totals(i));
  } else if (std::ranges::any_of(subtotals_by_rate(i), [&](tax_subtotal const& each) {
               return !out.is_exact(each.net) || !out.is_exact(each.gross);
             })) {
    out.text("Note", "Amounts are rounded to two decimals. Exact amounts in " + exact_totals(i));
  }
  if (out.is_taxed() && std::ranges::any_of(i.lines, [&](invoice_line const& l) {
        return !l.country.empty() && l.country != en16931_country(i.seller.country);
      })) {
    out.text("Note", tax_by_country(i));
  }
}

void write_references(document& out, paper_invoice const& i) {
  if (i.period) {
    out.group("InvoicePeriod", [&] {  // BG-14
      out.text("StartDate", to_text(i.period->first));
      out.text("EndDate", to_text(i.period->last));
    });
  }
  if (!i.order.empty()) {
    out.group("OrderReference", [&] {
      out.text("ID", i.order);  // BT-13
      if (!i.reference.empty()) {
        out.text("SalesOrderID", i.reference);  // BT-14
      }
    });
  }
  if (!i.corrects.empty()) {
    out.group("BillingReference", [&] {  // BT-25
      out.group("InvoiceDocumentReference", [&] { out.text("ID", i.corrects); });
    });
  }
}

void write_payment(document& out, paper_invoice const& i, invoice_payment const& payment) {
  auto const is_invoice = i.what == paper_invoice::kind::invoice;
  // A credit transfer needs an account (BR-61). UNTDID 4461: 30 is one, and 1 is "not defined".
  auto const is_transfer = is_invoice && !payment.to.iban.empty();
  out.group("PaymentMeans", [&] {
    out.text("PaymentMeansCode", is_transfer ? "30" : "1");  // BT-81
    out.text("PaymentID", i.payment_reference());            // BT-83
    if (!is_transfer) return;
    out.group("PayeeFinancialAccount", [&] {
      out.text("ID", payment.to.iban);  // BT-84
      out.text("Name", i.seller.name);  // BT-85
      if (!payment.to.bic.empty()) {
        out.group("FinancialInstitutionBranch", [&] { out.text("ID", payment.to.bic); });  // BT-86
      }
    });
  });
  if (!is_invoice) {
    out.group("PaymentTerms",  // BT-20
              [&] { out.text("Note", i.label("invoice.set_off")); });
  }
}

// `prepaid`: the part of an unpaid invoice that other tenders have paid.
void write_totals(document& out, paper_invoice const& i, minor_units prepaid) {
  auto const rates = subtotals_by_rate(i);
  auto net = std::int64_t{0};
  auto gross = std::int64_t{0};
  for (auto const& each : rates) {
    net += out.rounded(each.net);
    gross += out.rounded(each.gross);
  }
  out.group("TaxTotal", [&] {
    out.amount("TaxAmount", gross - net);
    for (auto const& each : rates) {
      out.group("TaxSubtotal", [&] {
        out.amount("TaxableAmount", out.rounded(each.net));
        out.amount("TaxAmount", out.rounded(each.gross) - out.rounded(each.net));
        write_category(out, "TaxCategory", each.permille, true);
      });
    }
  });
  out.group("LegalMonetaryTotal", [&] {
    out.amount("LineExtensionAmount", net);
    out.amount("TaxExclusiveAmount", net);
    out.amount("TaxInclusiveAmount", gross);
    auto const payable = i.unpaid ? gross - out.rounded(prepaid) : 0;
    out.amount("PrepaidAmount", gross - payable);
    out.amount("PayableAmount", payable);
  });
}

void write_line(document& out, paper_invoice const& i, std::size_t index, std::int64_t net) {
  auto const is_invoice = i.what == paper_invoice::kind::invoice;
  auto const& l = i.lines[index];
  auto const is_deduction = l.net < minor_units{};  // a price cannot be negative (BR-27)
  out.group(is_invoice ? "InvoiceLine" : "CreditNoteLine", [&] {
    out.text("ID", fmt::format("{}", index + 1));
    out.quantity(is_invoice ? "InvoicedQuantity" : "CreditedQuantity", is_deduction ? -1 : 1);
    out.amount("LineExtensionAmount", net);
    if (!l.booking.empty()) {
      out.group("DocumentReference", [&] {  // BT-128
        out.text("ID", l.booking);
        out.text("DocumentTypeCode", "130");
      });
    }
    out.group("Item", [&] {
      out.text("Name", l.text);
      write_category(out, "ClassifiedTaxCategory", i.permille_of(l), false);
      if (out.is_taxed() && !l.country.empty()) {
        out.group("AdditionalItemProperty", [&] {  // BG-32
          out.text("Name", "VAT country");
          out.text("Value", l.country);
        });
      }
    });
    out.group("Price", [&] { out.unit_price(is_deduction ? minor_units{} - l.net : l.net); });
  });
}

}  // namespace

std::string ubl_of(paper_invoice const& issued) {
  auto supplies = issued;
  take_other_tenders(supplies);
  auto i = supplies;
  if (!is_tax_within_tolerance(i)) {
    take_tax_out(i);
  }
  auto const is_invoice = i.what == paper_invoice::kind::invoice;
  auto out = document{i};
  out.text("CustomizationID", "urn:cen.eu:en16931:2017");  // BT-24
  out.text("ID", i.number);                                // BT-1
  out.text("IssueDate", i.date);                           // BT-2
  if (i.unpaid && is_invoice) {
    out.text("DueDate", to_text(i.unpaid->due));  // BT-9
  }
  out.text(is_invoice ? "InvoiceTypeCode" : "CreditNoteTypeCode",  // BT-3
           is_invoice ? "380" : "381");
  write_notes(out, supplies, i);
  out.text("DocumentCurrencyCode", i.money.text());  // BT-5
  write_references(out, i);
  write_party(out, "AccountingSupplierParty", i.seller, seller_scheme(i));
  write_party(out, "AccountingCustomerParty", i.buyer, buyer_scheme(i));
  if (i.unpaid) {
    write_payment(out, i, *i.unpaid);
  }
  write_totals(out, i, supplies.gross() - issued.gross());
  // Rounding each rate's running sum makes the lines add up to its total (BR-CO-10, BR-S-08).
  auto sums = std::map<std::int32_t, minor_units>{};
  for (auto index = std::size_t{0}; index < i.lines.size(); ++index) {
    auto& sum = sums[i.permille_of(i.lines[index])];
    auto const before = out.rounded(sum);
    sum += i.lines[index].net;
    write_line(out, i, index, out.rounded(sum) - before);
  }
  return out.take(is_invoice ? "Invoice" : "CreditNote");
}

}  // namespace chepiao
