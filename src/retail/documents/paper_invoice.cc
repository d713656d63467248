#include "retail/documents/paper_invoice.h"

#include <algorithm>
#include <map>

#include "platform/base/bytes.h"
#include "platform/i18n/translator.h"

namespace chepiao {
namespace {

constexpr auto kVersion = std::uint8_t{1};  // in Chinese and English
constexpr auto kVersionWithLanguage = std::uint8_t{2};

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

minor_units without_tax(minor_units gross, std::int32_t permille) {
  auto const divisor = std::int64_t{1000} + permille;
  return minor_units{(count(gross) * 1000 + divisor / 2) / divisor};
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

std::vector<tax_subtotal> paper_invoice::subtotals() const {
  auto out = std::vector<tax_subtotal>{};
  for (auto const& l : lines) {
    auto const known = std::ranges::find(out, permille_of(l), &tax_subtotal::permille);
    auto& sum = known != out.end() ? *known : out.emplace_back(tax_subtotal{permille_of(l)});
    sum.gross += l.gross;
    sum.net += l.net;
  }
  return out;
}

std::string invoice_text(std::string_view key, language in) {
  return translator{in}(key) + (in == language::zh ? " " + translator{language::en}(key) : "");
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
  if (i.in == language::zh) {
    out.put(kVersion);
  } else {
    out.put(kVersionWithLanguage);
    out.put(i.in);
  }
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
  auto const has_own_rates = std::ranges::any_of(
      i.lines, [](invoice_line const& l) { return l.own_permille.has_value(); });
  if (!i.reference.empty() || has_own_rates) {
    out.put_text(i.reference);
  }
  for (auto index = std::uint32_t{0}; index < i.lines.size(); ++index) {
    if (auto const& l = i.lines[index]; l.own_permille) {
      out.put(index);
      out.put(*l.own_permille);
      out.put_text(l.product);
    }
  }
  return out.take();
}

paper_invoice invoice_in(std::span<std::byte const> bytes) {
  auto in = byte_reader{bytes};
  auto out = paper_invoice{};
  auto const version = in.get<std::uint8_t>();
  if (version == kVersionWithLanguage) {
    out.in = in.get<language>();
  }
  if ((version != kVersion && version != kVersionWithLanguage) || out.in > kLanguages.back()) {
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
  return out;
}

}  // namespace chepiao
