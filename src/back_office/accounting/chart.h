#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "back_office/accounting/entry.h"
#include "platform/db/sql.h"

namespace chepiao::accounting {

struct account_definition {
  account_role role;
  std::string_view code;  // in the API and in exports
  std::string_view type;  // asset, liability, equity, revenue or expense
  std::string_view default_number;
  std::string_view name_zh;
  std::string_view name_en;
};

struct entry_definition {
  entry_kind kind;
  std::string_view code;
  std::string_view name_zh;
  std::string_view name_en;
};

account_definition const& definition_of(account_role);
entry_definition const& definition_of(entry_kind);
std::optional<account_role> role_named(std::string_view code);

// The operator's account numbers and tax codes. What it lacks has its default.
struct chart {
  struct tax_code {
    std::string code{};
    std::string tax_account{};
    std::string revenue_account{};
  };
  std::map<account_role, std::string> numbers{};
  std::map<tax_rate, tax_code> tax_codes{};

  std::string_view number_of(account_role, tax_rate const& = {}) const;
  std::string code_of(tax_rate const&) const;  // by default "DE19"; empty without a country
};

// In back_office.db: that of a closed month, or with an empty `month` the current one.
chart read_chart(sql::connection&, std::string_view month = "");
void write_chart(sql::connection&, chart const&, std::string_view month = "");

}  // namespace chepiao::accounting
