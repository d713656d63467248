#include "back_office/settings/operator_settings.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "back_office/settings/general_settings.h"
#include "catalog/timetable/known_names.h"
#include "planning/catalog_drafts/draft_error.h"
#include "planning/catalog_drafts/draft_view.h"
#include "planning/catalog_drafts/field_reader.h"
#include "planning/catalog_versions/catalog_country.h"
#include "planning/catalog_versions/selling_settings.h"
#include "planning/catalog_versions/snapshot_builder.h"
#include "platform/text/nearest_name.h"
#include "platform/text/utf8.h"
#include "retail/documents/invoice_rules.h"

namespace chepiao {
namespace {

namespace json = boost::json;

constexpr auto kTaxRatesMax = std::size_t{100};

json::value selling_value(selling_setting const& row,
                          sale_limits const& sale,
                          change_rules const& changes) {
  auto const number = row.field.read(sale, changes);
  return row.is_choice() ? json::value(row.choices.at(static_cast<std::size_t>(number)).value)
                         : json::value(number);
}

json::object tax_rate_json(std::string const& from,
                           std::int64_t permille,
                           std::vector<std::string> const& products) {
  auto out = json::object{{"from", from}, {"permille", permille}};
  if (!products.empty()) {
    out["products"] = texts_json(products);
  }
  return out;
}

json::object invoice_values(invoice_terms const& terms) {
  auto rates = json::array{};
  for (auto const& rate : terms.taxes.rates) {
    rates.emplace_back(tax_rate_json(to_text(rate.from), rate.permille, rate.products));
  }
  return {{"seller-name", text_or_null(terms.seller.name)},
          {"seller-tax-number", text_or_null(terms.seller.tax_number)},
          {"seller-address", text_or_null(terms.seller.address)},
          {"seller-country", terms.seller.country},
          {"tax-rates", std::move(rates)}};
}

json::object values_with(catalog_bundle const& content,
                         sale_limits const& sale,
                         change_rules const& changes) {
  auto const& network = *content.schedule;
  auto out = json::object{{"name", network.name},
                          {"url", text_or_null(network.operator_url)},
                          {"country", country_of(content)},
                          {"currency", network.money.text()},
                          {"zone", network.operator_zone}};
  auto terms = invoice_terms_of(content);
  if (content.invoice_terms.empty()) terms.seller.name.clear();
  auto const invoice = invoice_values(terms);
  out.insert(invoice.begin(), invoice.end());
  for (auto const& row : selling_setting_table()) {
    out[row.name] = selling_value(row, sale, changes);
  }
  return out;
}

json::object text_json(setting_text const& text) {
  return {{"en", text.en}, {"zh", text.zh}};
}

std::string default_seller_country(catalog_bundle content) {
  content.invoice_terms.clear();
  return country_of(content);
}

json::object description_of(general_setting const& row, catalog_bundle const& content) {
  auto defaults = invoice_values({});
  defaults["country"] = implied_country(content);
  defaults["seller-country"] = default_seller_country(content);
  auto const* const usual = defaults.if_contains(row.name);
  auto out =
      json::object{{"type", row.type}, {"default", usual != nullptr ? *usual : json::value{}}};
  if (row.type == "tax_rates") {
    out["min"] = 0;
    out["max"] = kTaxPermilleMax;
  }
  return out;
}

json::object description_of(selling_setting const& row, catalog_bundle const& content) {
  auto sale = sale_limits{};
  auto changes = change_rules{};
  selling_settings::of(read_preset(content.preset)).apply_to(sale, changes);
  auto out = json::object{{"type", row.is_choice() ? "choice" : "integer"},
                          {"default", selling_value(row, sale, changes)}};
  if (row.is_choice()) {
    auto& choices = out["choices"].emplace_array();
    for (auto const& choice : row.choices) {
      choices.emplace_back(
          json::object{{"value", choice.value}, {"title", text_json(choice.title)}});
    }
    return out;
  }
  out["min"] = row.min;
  out["max"] = row.max;
  if (!row.unit.empty()) {
    out["unit"] = row.unit;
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

draft_result<json::array> read_tax_rates(field_reader const& in,
                                         std::set<std::string> const& codes) {
  constexpr auto kProductsPerRateMax = std::size_t{200};
  auto by_day = std::map<std::pair<service_day, std::vector<std::string>>, std::int64_t>{};
  auto rated = std::set<std::pair<service_day, std::string>>{};
  for (auto const& rate : TRY(in.objects("tax-rates", 0, kTaxRatesMax))) {
    TRY(rate.only({"from", "permille", "products"}));
    auto const from = TRY(rate.day("from"));
    if (!from) return rate.fail("from", "is required", "不能为空");
    auto key = std::pair{*from, TRY(rate.texts("products", 0, kProductsPerRateMax))};
    auto const permille = TRY(rate.number("permille", 0, kTaxPermilleMax));
    for (auto const& code : key.second) {
      if (!codes.contains(code)) {
        return rate.fail("products",
                         fmt::format("has {}, which is not the code of a product{}", code,
                                     did_you_mean(code, codes)),
                         fmt::format("包含不存在的产品代码 {}", code));
      }
      if (!rated.emplace(*from, code).second) {
        return rate.fail("products", "has a product that already has a rate from this date",
                         "包含在该日期已设置税率的产品");
      }
    }
    if (!by_day.emplace(std::move(key), permille).second) {
      return rate.fail("from", "is the date of an earlier rate", "与前面的税率日期重复");
    }
  }
  auto out = json::array{};
  for (auto const& [key, permille] : by_day) {
    out.emplace_back(tax_rate_json(to_text(key.first), permille, key.second));
  }
  return out;
}

// The document `invoice-terms`; empty if everything has its default.
draft_result<json::object> invoice_document(field_reader const& in, catalog_bundle const& content) {
  auto const operator_name = TRY(in.text("name"));
  auto const country = in.has("seller-country")
                           ? en16931_country(plain_code(TRY(in.text("seller-country"))))
                           : std::string{};
  if (!country) {
    return in.fail("seller-country", "must be an ISO 3166-1 code such as DE",
                   "应为 ISO 3166-1 国家或地区代码，如 CN");
  }
  auto const name = TRY(in.text("seller-name"));
  auto const tax_number = plain_code(TRY(in.text("seller-tax-number")));
  auto const address = TRY(in.text("seller-address", 1000));
  auto rates = TRY(read_tax_rates(in, taxable_codes(content)));
  if (name.empty() && tax_number.empty() && address.empty() && rates.empty() && country->empty()) {
    return {};
  }
  return json::object{{"seller", json::object{{"name", name.empty() ? operator_name : name},
                                              {"tax_number", text_or_null(tax_number)},
                                              {"address", text_or_null(address)},
                                              {"country", text_or_null(*country)}}},
                      {"tax", rates.empty() ? json::value{} : json::value(std::move(rates))}};
}

draft_result<json::value> read_selling_value(field_reader const& in, selling_setting const& row) {
  if (!row.is_choice()) {
    return in.number(row.name, row.min, row.max);
  }
  auto const choice = TRY(in.text(row.name));
  if (std::ranges::count(row.choices, choice, &setting_choice::value) == 0) {
    return in.fail(row.name,
                   fmt::format("must be {} or {}", row.choices[0].value, row.choices[1].value),
                   fmt::format("应为 {} 或 {}", row.choices[0].value, row.choices[1].value));
  }
  return json::value(choice);
}

draft_refusal reject_unknown(std::string_view name, json::object const& known) {
  auto names = std::vector<std::string_view>{};
  for (auto const& each : known) {
    names.push_back(each.key());
  }
  auto const field = std::string{utf8_prefix(name, 64)};
  return reject_field(field, field + " is not a setting" + did_you_mean(field, names),
                      field + " 不是已知的设置");
}

}  // namespace

json::object setting_values(catalog_bundle const& content) {
  auto sale = sale_limits{};
  auto changes = change_rules{};
  auto problems = std::vector<catalog_problem>{};  // a stored version has none
  selling_settings::of(read_preset(content.preset)).apply_to(sale, changes);
  selling_settings::parse(content.settings, problems).apply_to(sale, changes);
  return values_with(content, sale, changes);
}

json::array describe_settings(catalog_bundle const& stored,
                              catalog_snapshot const& live,
                              std::vector<std::string> const& overridden) {
  auto const values = setting_values(stored);
  auto const effective = values_with(live.content, live.limits, live.changes);
  auto out = json::array{};
  auto const add = [&](auto const& row, std::string_view part, std::string const& source) {
    auto item = json::object{{"name", row.name},
                             {"group", row.group},
                             {"title", text_json(row.title)},
                             {"help", text_json(row.help)},
                             {"value", values.at(row.name)},
                             {"effective", effective.at(row.name)},
                             {"overridden_by", nullptr}};
    if (std::ranges::count(overridden, part) > 0) {
      item["overridden_by"] = source;
    }
    auto const description = description_of(row, stored);
    item.insert(description.begin(), description.end());
    out.emplace_back(std::move(item));
  };
  for (auto const& row : kGeneralSettings) {
    add(row, row.group == kInvoiceGroup ? "invoice_terms" : "", "invoices.toml");
  }
  for (auto const& row : selling_setting_table()) {
    add(row, fmt::format("settings.{}", row.name), fmt::format("--{}", row.name));
  }
  return out;
}

draft_result<catalog_bundle> with_settings(catalog_bundle const& content,
                                           json::object const& changes,
                                           instant now) {
  auto values = setting_values(content);
  // A country that nobody chose is not stored, so that it keeps following what implies it.
  values["country"] = text_or_null(content.schedule->operator_country);
  values["seller-country"] = text_or_null(stated_seller_country(content).value_or(""));
  for (auto const& change : changes) {
    if (!values.contains(change.key())) return reject_unknown(change.key(), values);
    values[change.key()] = change.value();
  }
  auto const in = field_reader{values};
  auto const changes_group = [&](std::string_view group) {
    return std::ranges::any_of(kGeneralSettings, [&](general_setting const& row) {
      return row.group == group && changes.contains(row.name);
    });
  };

  // The edits of a draft that is never stored, so the checks are those of the catalog's editors.
  auto edits = draft_edits{};
  auto const view = draft_view{content, edits, now};
  auto const put = [&](char const* name, json::object document) -> draft_result<void> {
    if (auto edit = TRY(view.edit(collection_named(name), {}, std::move(document)))) {
      edits[{name, {}}] = *std::move(edit);
    }
    return {};
  };
  if (changes_group(kOperatorGroup)) {
    auto network = json::object{};
    for (auto const& row : kGeneralSettings) {
      if (row.group == kOperatorGroup) {
        network[row.name] = values.at(row.name);
      }
    }
    TRY(put("network", std::move(network)));
  }
  if (changes_group(kInvoiceGroup)) {
    auto terms = TRY(invoice_document(in, content));
    TRY(put("invoice-terms", std::move(terms)));
  }
  auto selling = view.find("selling-settings", {}).value_or(json::object{});
  for (auto const& row : selling_setting_table()) {
    if (!in.has(row.name)) {
      selling.erase(row.name);
    } else if (changes.contains(row.name)) {
      selling[row.name] = TRY(read_selling_value(in, row));
    }
  }
  TRY(put("selling-settings", std::move(selling)));
  // A first currency brings its preset, which a view takes up only when it is made.
  return draft_view{content, edits, now}.build();
}

json::array setting_changes(json::object const& before, json::object const& after) {
  auto out = json::array{};
  for (auto const& setting : after) {
    // A setting that a later release added has no earlier value.
    auto const* const old = before.if_contains(setting.key());
    if (old != nullptr && *old != setting.value()) {
      out.emplace_back(
          json::object{{"name", setting.key()}, {"before", *old}, {"after", setting.value()}});
    }
  }
  return out;
}

}  // namespace chepiao
