#include "server/accounting/month_tables.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "platform/base/currency_digits.h"
#include "server/resellers/account_entries.h"

namespace chepiao::api::books {
namespace {

using sheets::kind;

// The rows that `make` gives for the elements of a range, which outlives the result.
auto rows_from(auto const& range, auto make) {
  return [at = range.begin(), end = range.end(), make](sheets::row& out) mutable {
    if (at == end) return false;
    out = make(at->first, at->second);
    ++at;
    return true;
  };
}

sheets::cell rate_cell(tax_rate const& rate) {
  return rate.country.empty() ? sheets::cell{} : sheets::cell{std::int64_t{rate.permille}};
}

}  // namespace

struct month_tables::heading {
  std::string_view code;
  std::string_view zh;
  std::string_view en;
  std::uint8_t width = 0;
  kind is = kind::text;
};

month_tables::month_tables(accounting::book_month const& month,
                           accounting::chart const& chart,
                           month_totals const& totals,
                           std::optional<language> in)
    : month_{month}, chart_{chart}, totals_{totals}, language_{in} {
  for (auto const& [key, sum] : totals.accounts) {
    decimals_ =
        std::max(decimals_, static_cast<std::uint8_t>(minor_digits(std::get<currency>(key))));
  }
}

std::string month_tables::name_of(auto const& definition) const {
  if (!language_) return std::string{definition.code};
  return std::string{language_ == language::zh ? definition.name_zh : definition.name_en};
}

sheets::cell month_tables::amount(minor_units value, currency money) const {
  auto scaled = count(value);
  for (auto digits = int{minor_digits(money)}; digits < decimals_; ++digits) scaled *= 10;
  return scaled;
}

sheets::table month_tables::table_of(std::string_view title_zh,
                                     std::string_view title_en,
                                     std::initializer_list<heading> headings) const {
  auto const is_chinese = language_ == language::zh;
  auto out = sheets::table{.title = std::string{is_chinese ? title_zh : title_en},
                           .period = month_.name(),
                           .speaks = language_.value_or(language::en),
                           .made_at = month_.start_of(month_.last_day)};
  for (auto const& each : headings) {
    auto const title = is_chinese ? each.zh : each.en;
    auto const rate_decimals = each.is == kind::count ? std::uint8_t{1} : std::uint8_t{0};
    out.columns.push_back({.name = std::string{language_ ? title : each.code},
                           .is = each.is,
                           .decimals = each.is == kind::money ? decimals_ : rate_decimals,
                           .width = each.width});
  }
  return out;
}

sheets::table month_tables::posting_table() const {
  return table_of("记账分录", "Postings",
                  {{"entry", "凭证号", "Entry", 16},
                   {"date", "日期", "Date", 11},
                   {"event", "业务", "Event", 20},
                   {"reference", "单据号", "Reference", 14},
                   {"party", "往来单位", "Party", 14},
                   {"account", "科目代码", "Account", 10},
                   {"role", "科目名称", "Account name", 26},
                   {"debit", "借方", "Debit", 0, kind::money},
                   {"credit", "贷方", "Credit", 0, kind::money},
                   {"currency", "币种", "Currency", 9},
                   {"tax_code", "税码", "Tax code", 9},
                   {"tax_country", "纳税地", "Tax country", 11},
                   {"tax_percent", "税率（%）", "Tax rate (%)", 12, kind::count}});
}

sheets::row month_tables::posting_row(std::string number,
                                      accounting::accounting_entry const& entry,
                                      accounting::posting const& of,
                                      turnover sum) const {
  auto const side = [&](minor_units value) {
    return value == minor_units{} ? sheets::cell{} : amount(value, entry.money);
  };
  auto const has_party =
      of.role == accounting::account_role::receivables && entry.party != account_id{};
  return {std::move(number),
          to_text(entry.day),
          name_of(definition_of(entry.kind)),
          entry.reference,
          has_party ? resellers::account_party(entry.party) : "",
          std::string{chart_.number_of(of.role, of.rate)},
          name_of(definition_of(of.role)),
          side(sum.debit),
          side(sum.credit),
          std::string{entry.money.text()},
          chart_.code_of(of.rate),
          of.rate.country,
          rate_cell(of.rate)};
}

sheets::table month_tables::postings(month_entries& entries, std::size_t rows) {
  auto out = posting_table();
  out.next = [this, &entries, rows, written = std::size_t{0}, position = std::size_t{0},
              entry = static_cast<accounting::accounting_entry const*>(nullptr),
              number = std::string{}, month = month_.name()](sheets::row& row) mutable {
    while (entry == nullptr || position == entry->postings.size()) {
      entry = written < rows ? entries.next() : nullptr;
      if (entry == nullptr) return false;
      position = 0;
      number = fmt::format("{}-{:06}", month, ++last_number_);
    }
    auto const& each = entry->postings[position++];
    auto sum = turnover{};
    sum.add(each.amount);
    row = posting_row(number, *entry, each, sum);
    ++written;
    return true;
  };
  return out;
}

sheets::table month_tables::daily_postings() const {
  auto out = posting_table();
  out.title = language_ == language::zh ? "记账分录（按日汇总）" : "Postings, summed by day";
  out.next = rows_from(totals_.days, [this](month_totals::daily_key const& key, turnover sum) {
    return posting_row(fmt::format("{} {}", to_text(key.day), definition_of(key.kind).code),
                       {.day = key.day, .kind = key.kind, .money = key.money},
                       {.role = key.role, .rate = key.rate}, sum);
  });
  return out;
}

sheets::table month_tables::accounts() const {
  auto out = table_of("科目汇总", "Totals by account",
                      {{"account", "科目代码", "Account", 10},
                       {"role", "科目名称", "Account name", 26},
                       {"debit", "借方", "Debit", 0, kind::money},
                       {"credit", "贷方", "Credit", 0, kind::money},
                       {"currency", "币种", "Currency", 9}});
  out.next = rows_from(totals_.accounts, [this](auto const& key, turnover sum) {
    auto const& [money, number, role] = key;
    return sheets::row{number, name_of(definition_of(role)), amount(sum.debit, money),
                       amount(sum.credit, money), std::string{money.text()}};
  });
  return out;
}

sheets::table month_tables::tax() const {
  auto out = table_of("税额汇总", "Tax summary",
                      {{"tax_country", "纳税地", "Tax country", 11},
                       {"tax_percent", "税率（%）", "Tax rate (%)", 12, kind::count},
                       {"tax_code", "税码", "Tax code", 9},
                       {"net", "不含税金额", "Net of tax", 0, kind::money},
                       {"tax", "税额", "Tax", 0, kind::money},
                       {"gross", "价税合计", "With tax", 0, kind::money},
                       {"currency", "币种", "Currency", 9}});
  out.next = rows_from(totals_.tax, [this](auto const& key, tax_line const& sum) {
    auto const& [money, rate] = key;
    return sheets::row{rate.country,
                       rate_cell(rate),
                       chart_.code_of(rate),
                       amount(sum.base, money),
                       amount(sum.tax, money),
                       amount(sum.gross(), money),
                       std::string{money.text()}};
  });
  return out;
}

}  // namespace chepiao::api::books
