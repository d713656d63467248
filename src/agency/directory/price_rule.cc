#include "agency/directory/price_rule.h"

#include <algorithm>
#include <array>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "agency/directory/amount.h"
#include "agency/directory/task_names.h"
#include "platform/base/enum_table.h"

namespace chepiao::offices {
namespace {

// In the order of the enum.
constexpr auto kChargings = std::to_array<std::string_view>({"on_success", "always", "free"});

// How near to the user: a part of a part of the operator is nearer than that part.
std::ptrdiff_t nearness(price_rule const& rule) {
  constexpr auto kOfOneUser = std::ptrdiff_t{100};
  if (rule.user != account_id{}) {
    return kOfOneUser;
  }
  return rule.where == scope{} ? 0 : std::ranges::count(rule.where.text(), '/');
}

auto rank(price_rule const& rule) {
  return std::tuple{nearness(rule), rule.office.has_value(), rule.type.has_value(),
                    rule.from.value_or(instant::min()), rule.number};
}

bool fits(price_rule const& rule, price_book::question const& asked) {
  return (rule.user == account_id{} ? rule.where.contains(asked.where) : rule.user == asked.user) &&
         (!rule.office || rule.office == asked.office) && (!rule.type || rule.type == asked.type) &&
         (!rule.from || *rule.from <= asked.at) && (!rule.until || asked.at < *rule.until);
}

agency::fine_units fee_of(price_rule const& rule, std::uint64_t volume) {
  auto fee = agency::fine_units{};
  for (auto const& tier : rule.tiers) {
    if (tier.from <= volume) {
      fee = tier.fee;
    }
  }
  return fee;
}

std::string words_of(std::vector<price_tier> const& tiers) {
  auto out = std::string{};
  for (auto const& tier : tiers) {
    out += fmt::format("{}{} from {}", out.empty() ? "" : "; ", to_text(tier.fee), tier.from);
  }
  return out;
}

}  // namespace

std::string_view name_of(charging charged) {
  return enum_entry(kChargings, charged);
}

std::optional<charging> charging_named(std::string_view name) {
  auto const at = std::ranges::find(kChargings, name);
  return at == kChargings.end() ? std::nullopt
                                : std::optional{static_cast<charging>(at - kChargings.begin())};
}

description described(price_rule const& r) {
  return {{.name = "user", .value = offices::words_of(r.user)},
          {.name = "scope", .value = r.where.text()},
          {.name = "office", .value = r.office ? std::string{r.office->text()} : ""},
          {.name = "type", .value = r.type ? std::string{name_of(*r.type)} : ""},
          {.name = "charged", .value = std::string{name_of(r.charged)}},
          {.name = "fee", .value = words_of(r.tiers)},
          {.name = "from", .value = r.from ? offices::words_of(*r.from) : ""},
          {.name = "until", .value = r.until ? offices::words_of(*r.until) : ""}};
}

price_book::price_book(std::vector<price_rule> rules) : rules_{std::move(rules)} {
  std::ranges::sort(rules_, [](auto const& a, auto const& b) { return rank(a) > rank(b); });
}

std::optional<price> price_book::resolve(question const& asked) const {
  auto const rule =
      std::ranges::find_if(rules_, [&](auto const& each) { return fits(each, asked); });
  if (rule == rules_.end()) {
    return std::nullopt;
  }
  return price{.rule = rule->number, .fee = fee_of(*rule, asked.volume), .charged = rule->charged};
}

price_rule const* price_book::find(std::uint64_t number) const {
  auto const at = std::ranges::find(rules_, number, &price_rule::number);
  return at == rules_.end() ? nullptr : &*at;
}

}  // namespace chepiao::offices
