#include <gtest/gtest.h>

#include "platform/base/bytes.h"
#include "retail/documents/invoice_pdf.h"
#include "retail/documents/invoice_terms.h"
#include "retail/documents/invoice_ubl.h"
#include "test/retail/documents/pdf_pages.h"

namespace chepiao {
namespace {

paper_invoice some_invoice() {
  auto out = paper_invoice{.number = "2026-000012",
                           .date = "2026-11-23",
                           .order = "0194f7a1c5d2700083b65a1f0c9e4d27",
                           .seller = {.name = "示范铁路", .tax_number = "91110000MA001"},
                           .buyer = {.name = "Smith & <Sons>", .tax_number = "DE123456789"},
                           .money = {},
                           .tax_permille = 90,
                           .lines = {{.text = "G1 北京南 - 上海虹桥", .gross = minor_units{55'300}},
                                     {.text = "G1, child", .gross = minor_units{27'700}},
                                     {.text = "K9", .gross = minor_units{1}}}};
  take_tax_out(out);
  return out;
}

TEST(invoice, has_lines_that_add_up_to_the_whole_without_tax) {
  for (auto permille = 0; permille <= 250; permille += 5) {
    for (auto price = 1; price < 400; ++price) {
      auto i = some_invoice();
      i.tax_permille = permille;
      i.lines[1].gross = minor_units{price};
      take_tax_out(i);
      auto const gross = count(i.gross());
      auto const exact_times_1000 = gross * 1'000'000 / (1000 + permille);
      EXPECT_LE(std::abs(count(i.net()) * 1000 - exact_times_1000), 501)
          << permille << " " << price;
    }
  }
}

TEST(invoice, comes_back_as_it_was_kept) {
  auto i = some_invoice();
  i.what = paper_invoice::kind::credit_note;
  i.corrects = "2026-000001";
  auto again = invoice_in(to_bytes(i));
  EXPECT_TRUE(again.number.empty()) << "it is given when it is kept";
  again.number = i.number;
  EXPECT_EQ(again, i);
}

TEST(invoice, has_a_booking_reference_only_if_it_was_issued_with_one) {
  auto i = some_invoice();
  EXPECT_FALSE(ubl_of(invoice_in(to_bytes(i))).contains("SalesOrderID"));
  i.reference = "K7M2QX";
  EXPECT_TRUE(ubl_of(invoice_in(to_bytes(i))).contains("SalesOrderID>K7M2QX<"));
}

TEST(invoice, is_written_in_the_words_of_the_european_standard) {
  auto const text = ubl_of(some_invoice());
  for (auto const* part :
       {"<cbc:CustomizationID>urn:cen.eu:en16931:2017</cbc:CustomizationID>",
        "<cbc:ID>2026-000012</cbc:ID>", "<cbc:InvoiceTypeCode>380</cbc:InvoiceTypeCode>",
        "Smith &amp; &lt;Sons&gt;", R"(<cbc:TaxInclusiveAmount currencyID="CNY">830.01<)",
        R"(<cbc:TaxExclusiveAmount currencyID="CNY">761.48<)",
        R"(<cbc:TaxAmount currencyID="CNY">68.53<)", "<cbc:Percent>9.0</cbc:Percent>",
        R"(<cbc:PayableAmount currencyID="CNY">0.00<)"}) {
    EXPECT_NE(text.find(part), std::string::npos) << part << "\n" << text;
  }
  auto note = some_invoice();
  note.what = paper_invoice::kind::credit_note;
  note.corrects = "2026-000001";
  note.tax_permille = 0;
  auto const back = ubl_of(note);
  EXPECT_NE(back.find("<CreditNote "), std::string::npos);
  EXPECT_NE(back.find("<cbc:ID>2026-000001</cbc:ID>"), std::string::npos);
  EXPECT_NE(back.find("<cbc:ID>O</cbc:ID>"), std::string::npos);
}

TEST(invoice, goes_on_to_another_page_when_there_are_many_tickets) {
  auto i = some_invoice();
  EXPECT_EQ(test::pdf_pages(pdf_of(std::vector{i})), 1);
  EXPECT_EQ(test::pdf_pages(pdf_of(std::vector{i, i})), 2);
  i.lines.resize(64, i.lines.front());
  EXPECT_EQ(test::pdf_pages(pdf_of(std::vector{i})), 3);
}

std::int32_t permille_on(invoice_terms const& terms, char const* day, char const* product = "") {
  return terms.taxes.rate_of({.sold_on = parse_service_day(day).value(), .product = product})
      .permille;
}

TEST(invoice_terms, say_what_part_of_a_price_is_tax_on_a_day) {
  auto const terms = invoice_terms::parse(R"(
[seller]
name = "Demo Rail"
country = "CH"
[[tax]]
from = 2027-01-01
permille = 60
[[tax]]
from = 2019-04-01
permille = 90
)",
                                          "invoices.toml");
  EXPECT_EQ(terms.seller.country, "CH");
  EXPECT_EQ(permille_on(terms, "2019-03-31"), 0);
  EXPECT_EQ(permille_on(terms, "2026-12-31"), 90);
  EXPECT_EQ(permille_on(terms, "2027-01-01"), 60);
}

TEST(invoice_terms, are_refused_when_they_are_no_terms) {
  for (auto const* text :
       {"", "[seller]\nname = \"\"", "[seller]\nname = \"A\"\ncountry = \"China\"",
        "[seller]\nname = \"A\"\nvat = 1", "[seller]\nname = \"A\"\n[[tax]]\npermille = 90",
        "[seller]\nname = \"A\"\n[[tax]]\nfrom = 2026-01-01\npermille = 900",
        "tax = 3\n[seller]\nname = \"A\"", "seller = \"A"}) {
    EXPECT_THROW(invoice_terms::parse(text, "invoices.toml"), std::runtime_error) << text;
  }
}

TEST(invoice_terms, put_the_rate_of_a_product_before_the_general_one) {
  auto const terms = invoice_terms::parse(R"(seller.name = "Demo Rail"
tax = [
  { from = 2019-01-01, permille = 70 },
  { from = 2025-01-01, permille = 190, products = ["bike", "pet"] },
  { from = 2026-01-01, permille = 90 },
  { from = 2027-01-01, permille = 0, products = ["pet"] },
])",
                                          "invoices.toml");
  EXPECT_EQ(permille_on(terms, "2024-12-31", "bike"), 70);
  EXPECT_EQ(permille_on(terms, "2027-01-01", "bike"), 190);
  EXPECT_EQ(permille_on(terms, "2027-01-01", "pet"), 0);
  EXPECT_EQ(permille_on(terms, "2027-01-01", "saver"), 90);
  EXPECT_EQ(permille_on(terms, "2025-06-01"), 70);
}

TEST(invoice, has_a_subtotal_for_each_rate) {
  auto i = some_invoice();
  i.lines = {{.text = "Ride", .gross = minor_units{1'090}},
             {.text = "Bike", .gross = minor_units{1'190}, .own_permille = 190, .product = "bike"},
             {.text = "Ride", .gross = minor_units{2'180}},
             {.text = "Dog", .gross = minor_units{500}, .own_permille = 0, .product = "pet"}};
  take_tax_out(i);
  EXPECT_EQ(i.net(), minor_units{4'500});
  EXPECT_EQ(invoice_in(to_bytes(i)).lines, i.lines);
  auto const xml = ubl_of(i);
  auto const subtotal = [](char const* net, char const* tax, char const* id, char const* percent) {
    return std::string{net} + R"(</cbc:TaxableAmount><cbc:TaxAmount currencyID="CNY">)" + tax +
           "</cbc:TaxAmount><cac:TaxCategory><cbc:ID>" + id + "</cbc:ID><cbc:Percent>" + percent;
  };
  EXPECT_TRUE(xml.contains(subtotal("30.00", "2.70", "S", "9.0"))) << xml;
  EXPECT_TRUE(xml.contains(subtotal("10.00", "1.90", "S", "19.0")));
  EXPECT_TRUE(xml.contains(subtotal("5.00", "0.00", "Z", "0.0")));
  EXPECT_FALSE(xml.contains("<cbc:ID>O<")) << "BR-O-11";
}

TEST(invoice_terms, refuse_two_rates_for_a_product_from_one_day) {
  constexpr auto kTerms = R"(seller.name = "Demo Rail"
tax = [
  { from = 2025-01-01, permille = 190, products = ["bike", "pet"] },
  { from = 2025-01-01, permille = 70, products = ["pet"] },
])";
  EXPECT_THROW(invoice_terms::parse(kTerms, "invoices.toml"), std::runtime_error);
}

// As release 0.1.0 stored it, or a later one with a language, a reference and a rate of its own.
std::vector<std::byte> earlier_invoice_bytes(bool is_later) {
  auto out = byte_writer{};
  out.put(static_cast<std::uint8_t>(is_later ? 2 : 1));
  if (is_later) out.put(language::de);
  out.put(paper_invoice::kind::invoice);
  for (auto const* text : {"", "2026-11-23", "order", "Rail", "1", "", "CN", "Wei", "", "", "CN"}) {
    out.put_text(text);
  }
  out.put_text("CNY");
  out.put(std::int32_t{90});
  out.put(std::uint32_t{1});
  out.put_text("Ride");
  out.put(minor_units{1'190});
  out.put(minor_units{1'000});
  if (is_later) {
    out.put_text("K7M2QX");
    out.put(std::uint32_t{0});
    out.put(std::int32_t{190});
    out.put_text("bike");
  }
  return out.take();
}

TEST(invoice, of_an_earlier_release_is_read_as_it_was_stored) {
  auto expected = paper_invoice{
      .date = "2026-11-23",
      .order = "order",
      .seller = {.name = "Rail", .tax_number = "1", .country = "CN"},
      .buyer = {.name = "Wei", .country = "CN"},
      .tax_permille = 90,
      .lines = {{.text = "Ride", .gross = minor_units{1'190}, .net = minor_units{1'000}}}};
  EXPECT_EQ(invoice_in(earlier_invoice_bytes(false)), expected);
  expected.in = language::de;
  expected.reference = "K7M2QX";
  expected.lines[0].own_permille = 190;
  expected.lines[0].product = "bike";
  EXPECT_EQ(invoice_in(earlier_invoice_bytes(true)), expected);
}

// Each ticket has 0.65 of tax in 9.99, which is 0.38 cents less than 7 % of its net amount.
paper_invoice unpaid_monthly_invoice(std::size_t tickets) {
  auto out = some_invoice();
  out.order.clear();
  out.in = language::en;
  out.has_recorded_tax = true;
  out.lines.assign(tickets, {.text = "Ride",
                             .gross = minor_units{999},
                             .net = minor_units{934},
                             .own_permille = 70,
                             .country = "CN",
                             .booking = "K7M2QX"});
  auto const first = parse_service_day("2026-11-01").value();
  out.period = invoice_period{first, first + 29};
  out.unpaid = invoice_payment{.due = first + 44,
                               .to = {.iban = "DE89370400440532013000", .bic = "COBADEFFXXX"}};
  return out;
}

TEST(invoice, that_is_unpaid_says_how_and_until_when_to_pay) {
  auto i = unpaid_monthly_invoice(2);
  i.is_test = true;
  auto stored = invoice_in(to_bytes(i));
  stored.number = i.number;
  EXPECT_EQ(stored, i);
  auto const xml = ubl_of(i);
  for (auto const* part :
       {"<cbc:DueDate>2026-12-15<", "StartDate>2026-11-01<", "EndDate>2026-11-30<",
        "PaymentMeansCode>30<", "PaymentID>2026-000012<", "ID>DE89370400440532013000<",
        R"(PrepaidAmount currencyID="CNY">0.00<)", R"(PayableAmount currencyID="CNY">19.98<)"}) {
    EXPECT_TRUE(xml.contains(part)) << part << "\n" << xml;
  }
}

TEST(invoice, has_the_recorded_tax_in_xml_as_long_as_the_standard_allows_it) {
  EXPECT_TRUE(
      ubl_of(unpaid_monthly_invoice(200)).contains(R"(TaxAmount currencyID="CNY">130.00<)"));
  auto const xml = ubl_of(unpaid_monthly_invoice(300));
  EXPECT_TRUE(xml.contains(R"(TaxAmount currencyID="CNY">196.07<)")) << "BR-S-09";
  EXPECT_TRUE(xml.contains(R"(PayableAmount currencyID="CNY">2997.00<)"));
  EXPECT_TRUE(xml.contains("CNY: net 2802.00, tax 195.00, total 2997.00"));
}

TEST(invoice_terms, take_an_iban_or_an_account_number) {
  auto const account = [](std::string const& iban) {
    return invoice_terms::parse("[seller]\nname = 'A'\niban = '" + iban + "'", "invoices.toml")
        .bank.iban;
  };
  EXPECT_EQ(account("gb82 west 1234 5698 7654 32"), "GB82WEST12345698765432");
  EXPECT_EQ(account("6222 0210 0112 3456 789"), "6222021001123456789");
  for (auto const* wrong : {"GB83WEST12345698765432", "DE89", "ask us"}) {
    EXPECT_THROW(account(wrong), std::runtime_error) << wrong;
  }
}

}  // namespace
}  // namespace chepiao
