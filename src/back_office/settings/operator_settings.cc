#include "back_office/settings/operator_settings.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "back_office/settings/general_settings.h"
#include "back_office/settings/invoice_settings.h"
#include "catalog/fare/tax_distances.h"
#include "catalog/timetable/known_names.h"
#include "planning/catalog_drafts/draft_error.h"
#include "planning/catalog_drafts/draft_view.h"
#include "planning/catalog_drafts/field_reader.h"
#include "planning/catalog_versions/catalog_country.h"
#include "planning/catalog_versions/selling_settings.h"
#include "planning/catalog_versions/snapshot_builder.h"
#include "platform/text/nearest_name.h"
#include "platform/text/utf8.h"

namespace chepiao {
namespace {

namespace json = boost::json;

json::value selling_value(selling_setting const& row,
                          sale_limits const& sale,
                          change_rules const& changes) {
  auto const number = row.field.read(sale, changes);
  return row.is_choice() ? json::value(row.choices.at(static_cast<std::size_t>(number)).value)
                         : json::value(number);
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
  auto const invoice = invoice_setting_values(terms);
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
  auto defaults = invoice_setting_values({});
  defaults["country"] = implied_country(content);
  defaults["seller-country"] = default_seller_country(content);
  auto const* const usual = defaults.if_contains(row.name);
  auto out =
      json::object{{"type", row.type}, {"default", usual != nullptr ? *usual : json::value{}}};
  if (row.type == "tax_rates") {
    out["min"] = 0;
    out["max"] = kTaxPermilleMax;
    out["services_lacking_km"] =
        json::value_from(services_lacking_km(invoice_terms_of(content).taxes, *content.schedule));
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
    if (auto const done = put("invoice-terms", std::move(terms)); !done) {
      return draft_refusal{named_as_setting(done.error())};
    }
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
