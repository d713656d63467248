#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "agency/directory/change.h"
#include "agency/dispatch/ids.h"
#include "agency/dispatch/task.h"
#include "identity/accounts/scope.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"

namespace chepiao::offices {

enum class charging : std::uint8_t {
  on_success,  // captured when the task is done
  always,      // also when it fails
  free,
};

// So much a task, from that place in a month on.
struct price_tier {
  std::uint64_t from = 0;  // tasks of the user before this one, in the calendar month
  agency::fine_units fee{};
  friend bool operator==(price_tier const&, price_tier const&) = default;
};

// What a task costs that all of this is true of.
struct price_rule {
  std::uint64_t number = 0;  // from 1; 0 asks for a new one
  account_id user{};         // 0: everybody of `where`
  scope where{};             // users who belong there; of a rule for one user "/"
  std::optional<agency::office_no> office{};
  std::optional<agency::task_type> type{};
  charging charged{};
  std::vector<price_tier> tiers{};  // rising, the first from 0; none of what is free
  std::optional<instant> from{};
  std::optional<instant> until{};
  friend bool operator==(price_rule const&, price_rule const&) = default;
};

description described(price_rule const&);
std::string_view name_of(charging);  // "on_success"
std::optional<charging> charging_named(std::string_view);

// What a task is accepted at.
struct price {
  std::uint64_t rule = 0;
  agency::fine_units fee{};
  charging charged{};
  friend bool operator==(price const&, price const&) = default;
};

// All rules at one moment. Of those that fit a task one counts, the first by this order:
//   1. one for the user, before one for a part of the operator; of those the nearest to the user
//   2. one for the office, before one for all
//   3. one for the type of task, before one for all
//   4. the one that began last
//   5. the one that was made last
class price_book {
 public:
  price_book() = default;
  explicit price_book(std::vector<price_rule>);

  struct question {
    account_id user{};
    scope where{};  // to which the user belongs
    agency::task_type type{};
    // None: not known yet, and rules for an office do not fit.
    std::optional<agency::office_no> office{};
    instant at{};
    std::uint64_t volume = 0;  // tasks of the user in this month so far
  };
  // Nothing when no rule fits: such a task has no price, which is not to say that it is free.
  std::optional<price> resolve(question const&) const;

  price_rule const* find(std::uint64_t number) const;
  std::vector<price_rule> const& rules() const { return rules_; }  // in the order above

 private:
  std::vector<price_rule> rules_;
};

}  // namespace chepiao::offices
