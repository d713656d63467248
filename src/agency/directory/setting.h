#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "agency/dispatch/dispatcher.h"
#include "agency/dispatch/ids.h"
#include "agency/dispatch/task.h"
#include "identity/accounts/scope.h"
#include "platform/base/enum_table.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/money.h"

namespace chepiao::offices {

// What an operator can set. The order is that of setting_table(); files hold the keys.
enum class setting : std::uint8_t {
  strategy,
  attempts,
  deadline,
  taken_within,
  lease,
  silent_after,
  verifications,
  remembered,
  poll_interval,
  requests_per_minute,
  signing_window,
  md5_allowed,
  old_secret_hours,
  low_balance,
  approval_needed,
  simple_timeout,
  bill_fares,
  outside_pnrs_allowed,
  ledger_currency,
};
inline constexpr auto kSettings = kEnumCount<setting>;

struct setting_row {
  enum class kind : std::uint8_t {
    number,
    yes_or_no,  // "true", "false"
    choice,     // one of `choices`
    amount,     // "100.0000"
    currency,   // "EUR"; the value holds its three letters
  };
  setting what{};
  std::string_view key;  // "tasks.strategy"; what stands before the point is its group
  kind type{};
  bool is_for_parts = false;  // a part of the operator may have a value of its own
  std::int64_t standard = 0;  // of a choice its place, of an amount fine units
  std::int64_t least = 0;
  std::int64_t most = 0;
  std::string_view unit{};  // "s", "ms", "h"; may be empty
  std::span<std::string_view const> choices{};
  std::string_view help_zh;
  std::string_view help_en;
};

std::span<setting_row const> setting_table();
setting_row const& row_of(setting);
std::optional<setting> setting_named(std::string_view key);
// As people write it, and back; nothing when it is not of that kind or out of bounds.
std::string text_of(setting, std::int64_t value);
std::optional<std::int64_t> value_in(setting, std::string_view text);

struct set_value {
  std::int64_t value = 0;
  account_id by{};  // who changed it last
  instant at{};
};

// What is set, at one moment. The nearest part of the operator above has its way; where nothing is
// set, the standard value holds.
struct setting_book {
  std::array<std::map<std::string, set_value, std::less<>>, kSettings> values;  // by scope

  struct standing {
    std::int64_t value = 0;
    std::optional<scope> from{};  // where it was set; nothing: nowhere
    std::optional<set_value> set{};
  };
  standing find(setting, scope const& = {}) const;
  std::int64_t value(setting what, scope const& where = {}) const {
    return find(what, where).value;
  }
  bool is_on(setting what, scope const& where = {}) const { return value(what, where) != 0; }
  agency::fine_units amount(setting what, scope const& where = {}) const {
    return agency::fine_units{value(what, where)};
  }

  // Nothing until money has moved or somebody has set it.
  std::optional<currency> recorded_currency() const;
  agency::strategy strategy_at(scope const&) const;
  // What the dispatcher goes by; it is told of changes.
  agency::dispatch_rules dispatch_rules() const;
};

}  // namespace chepiao::offices
