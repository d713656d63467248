#include "back_office/settings/invoice_settings.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "catalog/fare/products.h"
#include "catalog/timetable/known_names.h"
#include "planning/catalog_versions/snapshot_builder.h"
#include "platform/text/country_code.h"
#include "platform/text/half_width.h"
#include "platform/text/nearest_name.h"
#include "retail/documents/invoice_rules.h"

namespace chepiao {
namespace {

namespace json = boost::json;

constexpr auto kInvoiceListMax = std::size_t{100};

json::object tax_rate_json(tax_rule const& rate) {
  auto out = json::object{{"from", to_text(rate.from)}, {"permille", rate.permille}};
  if (!rate.products.empty()) out["products"] = texts_json(rate.products);
  if (!rate.country.empty()) out["country"] = rate.country;
  if (rate.up_to_km) out["up_to_km"] = *rate.up_to_km;
  if (rate.cross_border) out["cross_border"] = true;
  return out;
}

json::array tax_rates_json(std::vector<tax_rule> const& rates) {
  auto out = json::array{};
  for (auto const& rate : rates) {
    out.emplace_back(tax_rate_json(rate));
  }
  return out;
}

json::array station_countries_json(tax_rules const& taxes) {
  auto by_country = std::map<std::string, std::vector<std::string>>{};
  for (auto const& [station, country] : taxes.station_countries) {
    by_country[country].push_back(station);
  }
  auto out = json::array{};
  for (auto const& [country, stations] : by_country) {
    out.emplace_back(json::object{{"code", country}, {"stations", texts_json(stations)}});
  }
  return out;
}

json::array border_crossings_json(tax_rules const& taxes) {
  auto out = json::array{};
  for (auto const& [between, km] : taxes.crossings) {
    out.emplace_back(json::object{{"between", texts_json({between.first, between.second})},
                                  {"km", json::value_from(km)}});
  }
  return out;
}

// A rate outlives its product, whose tickets may still be invoiced.
std::set<std::string> taxable_codes(catalog_bundle const& content) {
  auto out = std::set<std::string>{};
  auto const book = product_book::parse(content.products, "products.toml");
  for (auto const& each : book.products) {
    out.insert(each.name.code);
  }
  auto const terms = invoice_terms_of(content);
  for (auto const& rate : terms.taxes.rates) {
    out.insert(rate.products.begin(), rate.products.end());
  }
  return out;
}

draft_refusal reject_country(field_reader const& in, std::string_view name) {
  return in.fail(name, "must be an ISO 3166-1 code such as DE",
                 "应为 ISO 3166-1 国家或地区代码，如 CN");
}

draft_result<tax_rule> read_rate_setting(field_reader const& rate) {
  constexpr auto kProductsPerRateMax = std::size_t{200};
  TRY(rate.only({"from", "permille", "products", "country", "up_to_km", "cross_border"}));
  auto const from = TRY(rate.day("from"));
  if (!from) return rate.fail("from", "is required", "不能为空");
  auto out = tax_rule{.from = *from};
  out.products = TRY(rate.texts("products", 0, kProductsPerRateMax));
  out.permille = static_cast<std::int32_t>(TRY(rate.number("permille", 0, kTaxPermilleMax)));
  out.cross_border = TRY(rate.flag("cross_border", false));
  if (rate.has("up_to_km")) {
    out.up_to_km = static_cast<std::int32_t>(TRY(rate.number("up_to_km", 1, kTaxKmMax)));
  }
  if (rate.has("country")) {
    auto const country = parse_country(plain_code(TRY(rate.text("country"))));
    if (!country) return reject_country(rate, "country");
    out.country = *country;
  }
  return out;
}

// `home`: the country of a rate that names none.
draft_result<std::vector<tax_rule>> read_rate_settings(field_reader const& in,
                                                       std::set<std::string> const& codes,
                                                       std::string const& home) {
  auto const condition_of = [&](tax_rule const& rule, std::string const& product) {
    return std::tuple{rule.from, rule.country.empty() ? home : rule.country, rule.up_to_km,
                      rule.cross_border, product};
  };
  auto rated = std::set<decltype(condition_of({}, {}))>{};
  auto out = std::vector<tax_rule>{};
  for (auto const& rate : TRY(in.objects("tax-rates", 0, kInvoiceListMax))) {
    auto rule = TRY(read_rate_setting(rate));
    for (auto const& code : rule.products) {
      if (!codes.contains(code)) {
        return rate.fail("products",
                         fmt::format("has {}, which is not the code of a product{}", code,
                                     did_you_mean(code, codes)),
                         fmt::format("包含不存在的产品代码 {}", code));
      }
      if (!rated.insert(condition_of(rule, code)).second) {
        return rate.fail("products", "has a product that already has a rate from this date",
                         "包含在该日期已设置税率的产品");
      }
    }
    if (rule.products.empty() && !rated.insert(condition_of(rule, "")).second) {
      return rate.fail("from", "is the date of an earlier rate", "与前面的税率日期重复");
    }
    out.push_back(std::move(rule));
  }
  std::ranges::stable_sort(out, {},
                           [](tax_rule const& each) { return std::tie(each.from, each.products); });
  return out;
}

// A list that the document has in the same form, and checks itself. Null if it is empty.
draft_result<json::value> read_list_setting(field_reader const& in, std::string_view name) {
  return TRY(in.objects(name, 0, kInvoiceListMax)).empty() ? json::value{} : *in.find(name);
}

bool has_any_value(json::object const& values) {
  return std::ranges::any_of(values, [](auto const& each) { return !each.value().is_null(); });
}

}  // namespace

json::object invoice_setting_values(invoice_terms const& terms) {
  return {{"seller-name", text_or_null(terms.seller.name)},
          {"seller-tax-number", text_or_null(terms.seller.tax_number)},
          {"seller-address", text_or_null(terms.seller.address)},
          {"seller-country", terms.seller.country},
          {"seller-iban", text_or_null(printed_account(terms.bank.iban))},
          {"seller-bic", text_or_null(terms.bank.bic)},
          {"seller-bank", text_or_null(terms.bank.bank)},
          {"tax-rates", tax_rates_json(terms.taxes.rates)},
          {"station-countries", station_countries_json(terms.taxes)},
          {"border-crossings", border_crossings_json(terms.taxes)}};
}

draft_result<json::object> invoice_document(field_reader const& in, catalog_bundle const& content) {
  auto const country = in.has("seller-country")
                           ? en16931_country(plain_code(TRY(in.text("seller-country"))))
                           : std::string{};
  if (!country) return reject_country(in, "seller-country");
  auto seller = json::object{};
  seller["name"] = text_or_null(TRY(in.text("seller-name")));
  seller["tax_number"] = text_or_null(plain_code(TRY(in.text("seller-tax-number"))));
  seller["address"] = text_or_null(TRY(in.text("seller-address", 1000)));
  seller["country"] = text_or_null(*country);
  seller["iban"] = text_or_null(compact_bank_code(half_width(TRY(in.text("seller-iban")))));
  seller["bic"] = text_or_null(compact_bank_code(half_width(TRY(in.text("seller-bic")))));
  seller["bank"] = text_or_null(TRY(in.text("seller-bank")));

  auto const home = country->empty() ? invoice_terms_of(content).seller.country : *country;
  auto const rates = TRY(read_rate_settings(in, taxable_codes(content), home));
  auto out = json::object{};
  out["tax"] = rates.empty() ? json::value{} : json::value(tax_rates_json(rates));
  out["country"] = TRY(read_list_setting(in, "station-countries"));
  out["crossing"] = TRY(read_list_setting(in, "border-crossings"));
  if (!has_any_value(seller) && !has_any_value(out)) {
    return {};
  }
  if (seller["name"].is_null()) seller["name"] = TRY(in.text("name"));
  out["seller"] = std::move(seller);
  return out;
}

draft_error named_as_setting(draft_error error) {
  constexpr auto kNames = std::to_array<std::pair<std::string_view, std::string_view>>({
      {"seller.", "seller-"},
      {"tax[", "tax-rates["},
      {"country[", "station-countries["},
      {"crossing[", "border-crossings["},
  });
  // A cause that begins with its whole field can be shown at that field without it.
  auto const last_key = error.why.field.substr(error.why.field.rfind('.') + 1);
  for (auto* const cause : {&error.cause_en, &error.cause_zh}) {
    if (cause->starts_with(last_key + " ")) cause->replace(0, last_key.size(), error.why.field);
  }
  for (auto const& [key, setting] : kNames) {
    for (auto* const text : {&error.why.field, &error.cause_en, &error.cause_zh}) {
      if (text->starts_with(key)) text->replace(0, key.size(), setting);
    }
  }
  return error;
}

}  // namespace chepiao
