#include "retail/documents/invoice_ubl.h"

#include <algorithm>
#include <string_view>

#include <fmt/format.h>

#include "platform/text/ascii.h"
#include "platform/text/markup_text.h"
#include "retail/documents/amount_text.h"

// The names of the business terms (BT-...) are those of EN 16931-1. What is paid by card or wallet
// is paid when the invoice is written: nothing is due.

namespace chepiao {
namespace {

class document {
 public:
  explicit document(paper_invoice const& i) : of_{i} {}

  void text(std::string_view name, std::string_view value) {
    out_ += fmt::format("<cbc:{0}>{1}</cbc:{0}>", name, markup_text(value));
  }
  void amount(std::string_view name, minor_units value) {
    out_ += fmt::format(R"(<cbc:{0} currencyID="{1}">{2}</cbc:{0}>)", name, of_.money.text(),
                        amount_text(value, of_.money));
  }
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
  paper_invoice const& of_;
  std::string out_;
};

// S: at a rate; O: outside of the tax.
void write_category(document& out, std::string_view name, std::int32_t permille, bool why) {
  out.group(name, [&] {
    out.text("ID", permille > 0 ? "S" : "O");
    if (permille > 0) {
      out.text("Percent", fmt::format("{}.{}", permille / 10, permille % 10));
    } else if (why) {
      out.text("TaxExemptionReason", "Not subject to VAT");
    }
    out.group("TaxScheme", [&] { out.text("ID", "VAT"); });
  });
}

// A number of the European tax on value begins with its country; others are registrations.
std::string_view scheme_of(std::string_view tax_number) {
  return tax_number.size() > 2 && std::ranges::all_of(tax_number.substr(0, 2), is_upper) ? "VAT"
                                                                                         : "TAX";
}

void write_party(document& out, std::string_view role, invoice_party const& p, bool is_taxed) {
  out.group(role, [&] {
    out.group("Party", [&] {
      if (p.tax_number.empty()) {  // one identifier there must be
        out.group("PartyIdentification", [&] { out.text("ID", p.name); });
      }
      out.group("PartyName", [&] { out.text("Name", p.name); });
      out.group("PostalAddress", [&] {
        if (!p.address.empty()) out.text("StreetName", p.address);
        out.group("Country", [&] { out.text("IdentificationCode", p.country); });
      });
      if (is_taxed && !p.tax_number.empty()) {
        out.group("PartyTaxScheme", [&] {
          out.text("CompanyID", p.tax_number);
          out.group("TaxScheme", [&] { out.text("ID", scheme_of(p.tax_number)); });
        });
      }
      out.group("PartyLegalEntity", [&] {
        out.text("RegistrationName", p.name);
        if (!p.tax_number.empty()) out.text("CompanyID", p.tax_number);
      });
    });
  });
}

void write_totals(document& out, paper_invoice const& i) {
  out.group("TaxTotal", [&] {
    out.amount("TaxAmount", i.gross() - i.net());
    out.group("TaxSubtotal", [&] {
      out.amount("TaxableAmount", i.net());
      out.amount("TaxAmount", i.gross() - i.net());
      write_category(out, "TaxCategory", i.tax_permille, true);
    });
  });
  out.group("LegalMonetaryTotal", [&] {
    out.amount("LineExtensionAmount", i.net());
    out.amount("TaxExclusiveAmount", i.net());
    out.amount("TaxInclusiveAmount", i.gross());
    out.amount("PrepaidAmount", i.gross());
    out.amount("PayableAmount", minor_units{});
  });
}

void write_line(document& out, paper_invoice const& i, std::size_t index) {
  auto const is_invoice = i.what == paper_invoice::kind::invoice;
  auto const& l = i.lines[index];
  out.group(is_invoice ? "InvoiceLine" : "CreditNoteLine", [&] {
    out.text("ID", fmt::format("{}", index + 1));
    out.quantity(is_invoice ? "InvoicedQuantity" : "CreditedQuantity");
    out.amount("LineExtensionAmount", l.net);
    out.group("Item", [&] {
      out.text("Name", l.text);
      write_category(out, "ClassifiedTaxCategory", i.tax_permille, false);
    });
    out.group("Price", [&] { out.amount("PriceAmount", l.net); });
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
  out.text("DocumentCurrencyCode", i.money.text());               // BT-5
  out.group("OrderReference", [&] { out.text("ID", i.order); });  // BT-13
  if (!i.corrects.empty()) {
    out.group("BillingReference", [&] {  // BT-25
      out.group("InvoiceDocumentReference", [&] { out.text("ID", i.corrects); });
    });
  }
  write_party(out, "AccountingSupplierParty", i.seller, i.tax_permille > 0);
  write_party(out, "AccountingCustomerParty", i.buyer, false);
  write_totals(out, i);
  for (auto index = std::size_t{0}; index < i.lines.size(); ++index) {
    write_line(out, i, index);
  }
  return out.take(is_invoice ? "Invoice" : "CreditNote");
}

}  // namespace chepiao
