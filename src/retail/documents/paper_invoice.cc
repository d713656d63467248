#include "retail/documents/paper_invoice.h"

#include <algorithm>
#include <map>
#include <utility>

#include "platform/base/bytes.h"
#include "platform/base/tax.h"
#include "platform/i18n/operator_country.h"
#include "platform/i18n/text_catalog.h"
#include "platform/i18n/translator.h"
#include "platform/text/country_code.h"

namespace chepiao {
namespace {

// The forms of stored invoices. Only the last is still written.
constexpr auto kBilingualVersion = std::uint8_t{1};
constexpr auto kVersionWithLanguage = std::uint8_t{2};
constexpr auto kVersionWithRecordedTax = std::uint8_t{3};

void put_party(byte_writer& out, invoice_party const& p) {
  for (auto const* text : {&p.name, &p.tax_number, &p.address, &p.country}) {
    out.put_text(*text);
  }
}

invoice_party get_party(byte_reader& in) {
  auto out = invoice_party{};
  for (auto* text : {&out.name, &out.tax_number, &out.address, &out.country}) {
    *text = in.get_text();
  }
  return out;
}

// What follows the lines in versions 1 and 2. Each part may be missing.
void get_optional_tail(byte_reader& in, paper_invoice& out) {
  if (!in.at_end()) {
    out.reference = in.get_text();
  }
  while (!in.at_end()) {
    auto const index = in.get<std::uint32_t>();
    if (index >= out.lines.size()) {
      throw corrupt_bytes{"an invoice with the rate of no line"};
    }
    out.lines[index].own_permille = in.get<std::int32_t>();
    out.lines[index].product = in.get_text();
  }
}

void put_tail(byte_writer& out, paper_invoice const& i) {
  out.put_text(i.reference);
  for (auto const& l : i.lines) {
    out.put(l.own_permille.has_value());
    if (l.own_permille) out.put(*l.own_permille);
    for (auto const* text : {&l.product, &l.country, &l.booking}) {
      out.put_text(*text);
    }
  }
  out.put(i.has_recorded_tax);
  out.put(i.is_test);
  out.put(i.period.has_value());
  if (i.period) {
    out.put(i.period->first.days);
    out.put(i.period->last.days);
  }
  out.put(i.unpaid.has_value());
  if (auto const& p = i.unpaid) {
    out.put(p->due.days);
    for (auto const* text : {&p->reference, &p->to.iban, &p->to.bic, &p->to.bank}) {
      out.put_text(*text);
    }
  }
  out.put(static_cast<std::uint32_t>(i.own_labels.size()));
  for (auto const& [key, text] : i.own_labels) {
    out.put_text(key);
    out.put_text(text);
  }
}

void get_tail(byte_reader& in, paper_invoice& out) {
  auto const get_day = [&in] { return service_day{in.get<decltype(service_day::days)>()}; };
  out.reference = in.get_text();
  for (auto& l : out.lines) {
    if (in.get<bool>()) l.own_permille = in.get<std::int32_t>();
    for (auto* text : {&l.product, &l.country, &l.booking}) {
      *text = in.get_text();
    }
  }
  out.has_recorded_tax = in.get<bool>();
  out.is_test = in.get<bool>();
  if (in.get<bool>()) {
    out.period = invoice_period{.first = get_day(), .last = get_day()};
  }
  if (in.get<bool>()) {
    auto& p = out.unpaid.emplace(invoice_payment{.due = get_day()});
    for (auto* text : {&p.reference, &p.to.iban, &p.to.bic, &p.to.bank}) {
      *text = in.get_text();
    }
  }
  for (auto left = in.get<std::uint32_t>(); left > 0; --left) {
    auto& text = out.own_labels[std::string{in.get_text()}];
    text = in.get_text();
  }
}

std::string built_in_invoice_text(std::string const& key, language in) {
  return built_in_texts(in).at(key) +
         (in == language::zh ? " " + built_in_texts(language::en).at(key) : "");
}

constexpr auto kFapiaoNoticeKey = "invoice.fapiao_notice";

bool is_invoice_label(std::string_view key) {
  if (key.ends_with("_china") || key == kFapiaoNoticeKey) return false;
  return key.starts_with("invoice.") || key == "ticket.order" || key == "ticket.reference";
}

}  // namespace

minor_units paper_invoice::gross() const {
  auto sum = minor_units{};
  for (auto const& l : lines) {
    sum += l.gross;
  }
  return sum;
}

minor_units paper_invoice::net() const {
  auto sum = minor_units{};
  for (auto const& l : lines) {
    sum += l.net;
  }
  return sum;
}

bool paper_invoice::is_taxed() const {
  return tax_permille > 0 ||
         std::ranges::any_of(lines, [this](invoice_line const& l) { return permille_of(l) > 0; });
}

std::string paper_invoice::label(std::string_view key) const {
  auto const own = own_labels.find(key);
  return own != own_labels.end() ? own->second : built_in_invoice_text(std::string{key}, in);
}

std::string paper_invoice::fapiao_notice() const {
  return own_labels.contains(kFapiaoNoticeKey) ? label(kFapiaoNoticeKey) : "";
}

std::string paper_invoice::payment_reference() const {
  if (!unpaid) return "";
  if (!unpaid->reference.empty()) return unpaid->reference;
  return what == kind::invoice ? number : corrects;
}

std::vector<tax_subtotal> paper_invoice::subtotals() const {
  auto out = std::vector<tax_subtotal>{};
  for (auto const& l : lines) {
    auto const known = std::ranges::find_if(out, [&](tax_subtotal const& each) {
      return each.permille == permille_of(l) && each.country == l.country;
    });
    auto& sum =
        known != out.end()
            ? *known
            : out.emplace_back(tax_subtotal{.permille = permille_of(l), .country = l.country});
    sum.gross += l.gross;
    sum.net += l.net;
  }
  return out;
}

std::string invoice_text(std::string_view key, language in) {
  return translator{in}(key) + (in == language::zh ? " " + translator{language::en}(key) : "");
}

void take_own_labels(paper_invoice& of) {
  for (auto const& [key, original] : built_in_texts(of.in)) {
    if (!is_invoice_label(key)) continue;
    if (auto text = invoice_text(key, of.in); text != built_in_invoice_text(key, of.in)) {
      of.own_labels[key] = std::move(text);
    }
  }
  if (operator_country() != kChina) return;
  of.own_labels[kFapiaoNoticeKey] = invoice_text(kFapiaoNoticeKey, of.in);
  // A receipt would say that it has been paid.
  if (of.unpaid) of.own_labels["invoice.title"] = invoice_text("invoice.bill", of.in);
}

void take_tax_out(paper_invoice& of) {
  auto sums = std::map<std::int32_t, tax_subtotal>{};
  for (auto& l : of.lines) {
    auto& sum = sums[of.permille_of(l)];
    sum.gross += l.gross;
    l.net = without_tax(sum.gross, of.permille_of(l)) - sum.net;
    sum.net += l.net;
  }
}

std::vector<std::byte> to_bytes(paper_invoice const& i) {
  auto out = byte_writer{};
  out.put(kVersionWithRecordedTax);
  out.put(i.in);
  out.put(i.what);
  for (auto const* text : {&i.corrects, &i.date, &i.order}) {
    out.put_text(*text);
  }
  put_party(out, i.seller);
  put_party(out, i.buyer);
  out.put_text(i.money.text());
  out.put(i.tax_permille);
  out.put(static_cast<std::uint32_t>(i.lines.size()));
  for (auto const& l : i.lines) {
    out.put_text(l.text);
    out.put(l.gross);
    out.put(l.net);
  }
  put_tail(out, i);
  return out.take();
}

paper_invoice invoice_in(std::span<std::byte const> bytes) {
  auto in = byte_reader{bytes};
  auto out = paper_invoice{};
  auto const version = in.get<std::uint8_t>();
  if (version != kBilingualVersion) {
    out.in = in.get<language>();
  }
  if (version < kBilingualVersion || version > kVersionWithRecordedTax ||
      out.in > kLanguages.back()) {
    throw corrupt_bytes{"an invoice of another release"};
  }
  out.what = in.get<paper_invoice::kind>();
  for (auto* text : {&out.corrects, &out.date, &out.order}) {
    *text = in.get_text();
  }
  out.seller = get_party(in);
  out.buyer = get_party(in);
  auto const money = in.get_text();
  if (money.size() != out.money.code.size()) {
    throw corrupt_bytes{"an invoice in no currency"};
  }
  std::ranges::copy(money, out.money.code.begin());
  out.tax_permille = in.get<std::int32_t>();
  for (auto left = in.get<std::uint32_t>(); left > 0; --left) {
    auto line = invoice_line{.text = std::string{in.get_text()}};
    line.gross = in.get<minor_units>();
    line.net = in.get<minor_units>();
    out.lines.push_back(std::move(line));
  }
  if (version <= kVersionWithLanguage) {
    get_optional_tail(in, out);
  } else {
    get_tail(in, out);
  }
  return out;
}

}  // namespace chepiao
