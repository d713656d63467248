#include "retail/documents/invoice_ubl.h"

#include <algorithm>
#include <map>
#include <string_view>

#include <fmt/format.h>

#include "platform/base/currency_digits.h"
#include "platform/text/amount_text.h"
#include "platform/text/ascii.h"
#include "platform/text/markup_text.h"
#include "platform/text/utf8.h"
#include "retail/documents/invoice_rules.h"

// The names of the business terms (BT-...) are those of EN 16931-1. What is paid by card or wallet
// is paid when the invoice is written: nothing is due.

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
      : of_{i}, digits_{std::min(minor_digits(i.money), kUblDigitsMax)} {}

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
  void quantity(std::string_view name) {
    out_ += fmt::format(R"(<cbc:{0} unitCode="C62">1</cbc:{0}>)", name);  // one piece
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
  std::string out_;
};

// S: at a rate; Z: at a rate of 0; O: outside of the tax, which must be the whole invoice
// (BR-O-11).
void write_category(
    document& out, std::string_view name, paper_invoice const& i, std::int32_t permille, bool why) {
  out.group(name, [&] {
    auto const is_taxed = i.is_taxed();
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

std::string exact_totals(paper_invoice const& i) {
  return fmt::format(
      "Amounts are rounded to two decimals. Exact amounts in {}: net {}, tax {}, total {}",
      i.money.text(), amount_text(i.net(), i.money), amount_text(i.gross() - i.net(), i.money),
      amount_text(i.gross(), i.money));
}

void write_totals(document& out, paper_invoice const& i) {
  auto const rates = i.subtotals();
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
        write_category(out, "TaxCategory", i, each.permille, true);
      });
    }
  });
  out.group("LegalMonetaryTotal", [&] {
    out.amount("LineExtensionAmount", net);
    out.amount("TaxExclusiveAmount", net);
    out.amount("TaxInclusiveAmount", gross);
    out.amount("PrepaidAmount", gross);
    out.amount("PayableAmount", 0);
  });
}

void write_line(document& out, paper_invoice const& i, std::size_t index, std::int64_t net) {
  auto const is_invoice = i.what == paper_invoice::kind::invoice;
  auto const& l = i.lines[index];
  out.group(is_invoice ? "InvoiceLine" : "CreditNoteLine", [&] {
    out.text("ID", fmt::format("{}", index + 1));
    out.quantity(is_invoice ? "InvoicedQuantity" : "CreditedQuantity");
    out.amount("LineExtensionAmount", net);
    out.group("Item", [&] {
      out.text("Name", l.text);
      write_category(out, "ClassifiedTaxCategory", i, i.permille_of(l), false);
    });
    out.group("Price", [&] { out.unit_price(l.net); });
  });
}

}  // namespace

std::string ubl_of(paper_invoice const& i) {
  auto const is_invoice = i.what == paper_invoice::kind::invoice;
  auto out = document{i};
  out.text("CustomizationID", "urn:cen.eu:en16931:2017");          // BT-24
  out.text("ID", i.number);                                        // BT-1
  out.text("IssueDate", i.date);                                   // BT-2
  out.text(is_invoice ? "InvoiceTypeCode" : "CreditNoteTypeCode",  // BT-3
           is_invoice ? "380" : "381");
  if (std::ranges::any_of(i.subtotals(), [&](tax_subtotal const& each) {
        return !out.is_exact(each.net) || !out.is_exact(each.gross);
      })) {
    out.text("Note", exact_totals(i));  // BT-22
  }
  out.text("DocumentCurrencyCode", i.money.text());  // BT-5
  out.group("OrderReference", [&] {
    out.text("ID", i.order);  // BT-13
    if (!i.reference.empty()) {
      out.text("SalesOrderID", i.reference);  // BT-14
    }
  });
  if (!i.corrects.empty()) {
    out.group("BillingReference", [&] {  // BT-25
      out.group("InvoiceDocumentReference", [&] { out.text("ID", i.corrects); });
    });
  }
  write_party(out, "AccountingSupplierParty", i.seller, seller_scheme(i));
  write_party(out, "AccountingCustomerParty", i.buyer, buyer_scheme(i));
  write_totals(out, i);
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
