#include "back_office/data_import/import_table.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "back_office/data_import/import_columns.h"
#include "catalog/fare/fare_names.h"
#include "catalog/feed/cell_text.h"
#include "identity/accounts/document.h"
#include "identity/accounts/email_address.h"
#include "identity/accounts/phone_number.h"
#include "platform/base/currency_digits.h"
#include "platform/base/enum_table.h"
#include "platform/i18n/local_format.h"
#include "platform/i18n/operator_wording.h"
#include "platform/text/ascii.h"
#include "platform/text/half_width.h"
#include "platform/text/text_fold.h"
#include "platform/text/typed_text.h"
#include "platform/text/utf8.h"
#include "sales/command/import_refusals.h"
#include "sales/live_catalog/catalog_snapshot.h"
#include "sales/offer/passenger_rules.h"

namespace chepiao::data_import {
namespace {

constexpr auto kReferenceBytesMax = std::size_t{64};
constexpr auto kShownValueMax = std::size_t{80};
constexpr auto kIgnoredColumnsMax = std::size_t{50};
constexpr auto kAmountMax = std::int64_t{100'000'000'000};

// All are optional to the reader, so that every missing one can be named.
table_columns reader_columns(import_kind kind) {
  auto out = table_columns{};
  for (auto const& each : columns_of(kind)) {
    std::ranges::copy(headings_of(each), std::back_inserter(out.optional));
  }
  return out;
}

std::optional<std::size_t> position_in(std::vector<std::string> const& header,
                                       column const& wanted) {
  for (auto const heading : headings_of(wanted)) {
    for (auto i = std::size_t{0}; i < header.size(); ++i) {
      if (is_called(header[i], {heading})) return i;
    }
  }
  return std::nullopt;
}

// Whether people write this beside an amount of the currency.
bool is_currency_mark(std::string_view mark, currency money) {
  auto const zero = half_width(local_money({}, money, language::en));
  return is_called(mark, {money.text(), trim(zero, "0. ")}) ||
         (money.text() == "EUR" && is_called(mark, {"Euro", "欧元"})) ||
         (money.text() == "CNY" && is_called(mark, {"￥", "元", "RMB"}));
}

// "23,80" of "23,80 €" or "EUR 23,80". Any other text around the number stays.
std::string_view without_currency(std::string_view text, currency money) {
  constexpr auto kOfNumbers = std::string_view{"0123456789.,-"};
  auto const begin = text.find_first_of(kOfNumbers);
  if (begin == std::string_view::npos) return text;
  auto const end = text.find_last_of(kOfNumbers) + 1;
  auto const fits = [&](std::string_view mark) {
    return mark.empty() || is_currency_mark(mark, money);
  };
  return fits(text.substr(0, begin)) && fits(text.substr(end)) ? text.substr(begin, end - begin)
                                                               : text;
}

// "1.000" is one to parse_scaled(), and a thousand to whoever writes a decimal comma.
bool may_group_by_point(std::string_view number) {
  return number.size() > 4 && number.find_first_not_of("0123456789") == number.size() - 4 &&
         number[number.size() - 4] == '.';
}

// "05.03.27", as German spreadsheets write a date. Nothing that is imported is of another century.
std::string with_century(std::string_view date) {
  auto out = std::string{date};
  if (std::ranges::count(date, '.') == 2 && date.size() > 3 && date[date.size() - 3] == '.' &&
      date.find('.') <= 2) {
    out.insert(date.size() - 2, "20");
  }
  return out;
}

// By its tag or its name.
std::optional<language> language_called(std::string_view text) {
  if (is_called(text, {"Chinese", "Chinesisch", "中文", "汉语"})) return language::zh;
  if (is_called(text, {"English", "Englisch", "英文", "英语"})) return language::en;
  if (is_called(text, {"German", "Deutsch", "德语"})) return language::de;
  if (is_called(text, {"French", "Français", "Französisch", "法语"})) return language::fr;
  if (is_called(text, {"Spanish", "Español", "Spanisch", "西班牙语"})) return language::es;
  return parse_language(lower_case(text.substr(0, text.find_first_of("-_"))));
}

bool resolve_passenger_type(tariff const& prices, std::string_view text, traveller& who) {
  auto code = text.empty() ? std::string{passenger_name(passenger_type::adult)} : lower_case(text);
  for (auto const& each : prices.categories) {
    if (is_called(text, {each.name.code, each.name.name_zh, each.name.name_en}))
      code = each.name.code;
  }
  auto const built_in = passenger_by_name(code);
  who.type = built_in.value_or(passenger_type::adult);
  who.category = built_in ? std::string{} : code;
  auto resolved = passenger_ref{.type = who.type, .category = who.category};
  return resolve_type(prices, resolved);
}

}  // namespace

bool is_called(std::string_view text, std::initializer_list<std::string_view> names) {
  auto const wanted = folded(text);
  return !wanted.empty() &&
         std::ranges::any_of(names, [&](std::string_view name) { return folded(name) == wanted; });
}

product const* product_called(product_book const& all, product_kind kind, std::string_view text) {
  if (auto const* const by_code = all.find(text, kind)) return by_code;
  auto const found = std::ranges::find_if(all.products, [&](product const& each) {
    return each.kind == kind &&
           is_called(text, {each.name.code, each.name.name_zh, each.name.name_en});
  });
  return found == all.products.end() ? nullptr : &*found;
}

import_table::import_table(import_kind kind, std::string_view file, import_result& out)
    : source_{file},
      reader_{source_, "import", reader_columns(kind), report_, {.limits = {.rows = kRowsMax}}},
      result_{out} {
  if (reader_.empty()) {
    out.report({.code = refusal_code::no_rows});
    return;
  }
  auto const& header = reader_.header();
  for (auto const& each : columns_of(kind)) {
    if (auto const at = position_in(header, each)) {
      positions_.emplace(each.name, *at);
    } else if (each.is_required) {
      out.report({reader_.line(), refusal_code::column_missing, std::string{each.name}});
    }
  }
  // Without its required columns, the header may be a row of data.
  if (out.problem_count > 0) return;
  for (auto const& name : header) {
    auto const is_read = [&](auto const& each) { return header[each.second] == name; };
    if (!name.empty() && std::ranges::none_of(positions_, is_read) &&
        out.ignored_columns.size() < kIgnoredColumnsMax) {
      out.ignored_columns.emplace_back(shortened(name, kShownValueMax));
    }
  }
}

bool import_table::next() {
  for (auto row = reader_.next(); row != table_row::end; row = reader_.next()) {
    ++result_.rows;
    has_problem_ = false;
    auto const is_undecoded = [&](std::string const& name) {
      return reader_[reader_.column(name)].contains("\uFFFD");
    };
    if (row == table_row::malformed) {
      result_.report({line(), refusal_code::row_malformed});
    } else if (std::ranges::any_of(reader_.header(), is_undecoded)) {
      result_.report({line(), refusal_code::file_unreadable});
    } else {
      return true;
    }
  }
  if (result_.rows == 0) result_.report({.code = refusal_code::no_rows});
  return false;
}

std::nullopt_t import_table::report(refusal_id code, std::string_view name) {
  has_problem_ = true;
  auto const is_secret = name == "code" || name == "document_number";
  result_.report({line(), code, std::string{name},
                  is_secret ? std::string{} : shortened(text(name), kShownValueMax)});
  return std::nullopt;
}

void import_table::add_to_sample(sample_row read) {
  read.line = line();
  if (result_.sample.size() < kSampleRowsMax) result_.sample.push_back(std::move(read));
}

std::string_view import_table::text(std::string_view name) const {
  auto const at = positions_.find(name);
  return at == positions_.end() ? std::string_view{} : unguarded_cell(reader_[at->second]);
}

std::optional<std::string_view> import_table::required(std::string_view name) {
  if (text(name).empty()) return report(refusal_code::value_missing, name);
  return text(name);
}

std::optional<std::string> import_table::reference(std::string_view name) {
  auto const typed = required(name);
  if (!typed) return std::nullopt;
  auto out = visible_text(*typed);
  // A spreadsheet turns a long number into "1.23457E+15", and its last digits are lost.
  auto const is_rounded = out.contains("E+") && parse_decimal(out).has_value();
  if (normal_reference(out).empty() || out.size() > kReferenceBytesMax || is_rounded ||
      blank_controls(out) != out) {
    return report(refusal_code::value_invalid, name);
  }
  return out;
}

std::optional<service_day> import_table::date(std::string_view name) {
  auto const typed = required(name);
  if (!typed) return std::nullopt;
  auto const day = parse_date(with_century(*typed));
  if (!day) return report(refusal_code::date_invalid, name);
  return *day;
}

std::optional<minor_units> import_table::amount(std::string_view name, currency money) {
  auto const typed = required(name);
  if (!typed) return std::nullopt;
  auto const plain = half_width(*typed);
  auto const number = without_currency(plain, money);
  auto const is_ambiguous = minor_digits(money) < 3 && may_group_by_point(number);
  auto const units = parse_scaled(number, minor_digits(money), reader_.commas());
  if (!units || is_ambiguous || *units < 0 || *units > kAmountMax) {
    return report(refusal_code::amount_invalid, name);
  }
  return minor_units{*units};
}

guest_contact import_table::contact() {
  auto const normal = [&](std::string_view name, auto normalize) {
    if (text(name).empty()) return std::string{};
    auto value = normalize(text(name));
    if (!value) report(refusal_code::value_invalid, name);
    return std::move(value).value_or("");
  };
  auto out = guest_contact{.email = normal("email", [](auto typed) { return normal_email(typed); }),
                           .phone = normal("phone", [](auto typed) { return normal_phone(typed); }),
                           .language = default_language()};
  if (auto const tag = text("language"); !tag.empty()) {
    auto const known = language_called(tag);
    if (!known) report(refusal_code::value_invalid, "language");
    out.language = known.value_or(out.language);
  }
  return out;
}

std::optional<traveller> import_table::passenger(import_services const& with) {
  auto const name = required("name");
  if (!name) return std::nullopt;
  auto who = traveller{.name = std::string{*name},
                       .document = document_type::none,
                       .document_number = std::string{text("document_number")}};
  if (!resolve_passenger_type(with.catalog.prices(), text("passenger_type"), who)) {
    return report(refusal_code::value_invalid, "passenger_type");
  }
  if (!who.document_number.empty()) {
    if (!required("document_type")) return std::nullopt;
    for (auto const each : kEnumValues<document_type>) {
      if (is_called(text("document_type"), {document_type_name(each)})) who.document = each;
    }
    if (who.document == document_type::none) {
      return report(refusal_code::value_invalid, "document_type");
    }
  }
  if (auto const valid = with.accounts.validate(who, ""); !valid) {
    return report(refusal_code::value_invalid, valid.error().field);
  }
  return who;
}

}  // namespace chepiao::data_import
