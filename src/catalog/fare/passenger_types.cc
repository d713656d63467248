#include "catalog/fare/passenger_types.h"

#include <algorithm>
#include <array>

#include "catalog/fare/fare_names.h"
#include "platform/base/enum_table.h"
#include "platform/text/ascii.h"

namespace chepiao {
namespace {

constexpr auto kOfferCodeMax = std::size_t{32};

struct built_in_type {
  passenger_type type;
  char const* name_zh;
  char const* name_en;
};
constexpr auto kBuiltInTypes = std::to_array<built_in_type>({
    {passenger_type::adult, "成人", "Adult"},
    {passenger_type::child, "儿童", "Child"},
    {passenger_type::student, "学生", "Student"},
    {passenger_type::disabled, "残疾军人", "Disabled veteran"},
});
static_assert(covers_enum(kBuiltInTypes, &built_in_type::type));

bool has_own_price(tariff const& prices, passenger_type type) {
  return std::ranges::count(prices.passengers, type, &passenger_rate::type) > 0 ||
         std::ranges::count(prices.rules, type, &passenger_rule::type) > 0 ||
         std::ranges::any_of(prices.areas.fares,
                             [&](area_fare const& fare) { return fare.passenger == type; });
}

}  // namespace

bool is_offer_code(std::string_view code) {
  return !code.empty() && code.size() <= kOfferCodeMax && std::ranges::all_of(code, [](char c) {
    return is_lower(c) || is_digit(c) || c == '-' || c == '_';
  });
}

coded_name with_both_names(coded_name name) {
  if (name.name_en.empty()) {
    name.name_en = name.name_zh;
  }
  if (name.name_en.empty() && !name.code.empty()) {
    name.name_en = name.code;
    std::ranges::replace(name.name_en, '_', ' ');
    name.name_en.front() = to_upper(name.name_en.front());
  }
  if (name.name_zh.empty()) {
    name.name_zh = name.name_en;
  }
  return name;
}

coded_name built_in_name(passenger_type type) {
  auto const& row = enum_entry(kBuiltInTypes, type);
  return {std::string{passenger_name(type)}, row.name_zh, row.name_en};
}

std::optional<category_problem> check_category(passenger_category const& type) {
  constexpr auto kAgeMax = 150;
  constexpr auto kTripsPerYearMax = 1000;
  constexpr auto kTypeNameBytesMax = std::size_t{120};
  constexpr auto kTypeProofBytesMax = std::size_t{400};
  auto const is_within = [](std::optional<std::int32_t> value, int max) {
    return 0 <= value.value_or(0) && value.value_or(0) <= max;
  };
  struct rule {
    bool holds;
    category_problem otherwise;
  };
  auto const rules = std::to_array<rule>({
      {is_offer_code(type.name.code),
       {"type", "must be 1 to 32 lower-case letters, digits, hyphens or underscores",
        "应为 1 到 32 个小写字母、数字、连字符或下划线"}},
      {type.name.name_zh.size() <= kTypeNameBytesMax, {"name_zh", "is too long", "过长"}},
      {type.name.name_en.size() <= kTypeNameBytesMax, {"name_en", "is too long", "过长"}},
      {type.proof_zh.size() <= kTypeProofBytesMax, {"proof_zh", "is too long", "过长"}},
      {type.proof_en.size() <= kTypeProofBytesMax, {"proof_en", "is too long", "过长"}},
      {is_within(type.percent, 100), {"percent", "must be from 0 to 100", "应在 0 到 100 之间"}},
      {is_within(type.age_min, kAgeMax),
       {"age_min", "must be from 0 to 150", "应在 0 到 150 之间"}},
      {is_within(type.age_max, kAgeMax),
       {"age_max", "must be from 0 to 150", "应在 0 到 150 之间"}},
      {type.age_min.value_or(0) <= type.age_max.value_or(kAgeMax),
       {"age_max", "must not be below age_min", "不能小于最小年龄"}},
      {is_within(type.trips_per_year, kTripsPerYearMax),
       {"trips_per_year", "must be from 0 to 1000", "应在 0 到 1000 之间"}},
      {type.name.code != passenger_name(passenger_type::adult) ||
           !type.needs_companion.value_or(false),
       {"needs_companion", "cannot be set for adults, who are the companions",
        "不能用于成人，陪同者就是成人"}},
  });
  auto const* const broken = std::ranges::find(rules, false, &rule::holds);
  return broken == rules.end() ? std::nullopt : std::optional{broken->otherwise};
}

passenger_category const* find_category(tariff const& prices, std::string_view code) {
  auto const found = std::ranges::find_if(
      prices.categories, [&](passenger_category const& each) { return each.name.code == code; });
  return found == prices.categories.end() ? nullptr : &*found;
}

std::vector<std::string> own_type_codes(tariff const& prices) {
  auto out = std::vector<std::string>{};
  for (auto const& each : prices.categories) {
    if (!passenger_by_name(each.name.code)) out.push_back(each.name.code);
  }
  return out;
}

bool is_type_offered(tariff const& prices, std::string_view code) {
  auto const built_in = passenger_by_name(code);
  return find_category(prices, code) != nullptr ||
         (built_in && (*built_in == passenger_type::adult || prices.categories.empty() ||
                       has_own_price(prices, *built_in)));
}

std::vector<passenger_category> offered_passenger_types(tariff const& prices) {
  auto out = std::vector<passenger_category>{};
  for (auto const& each : kBuiltInTypes) {
    auto const code = passenger_name(each.type);
    auto const* const described = find_category(prices, code);
    if (!is_type_offered(prices, code)) {
      continue;
    }
    auto& type = out.emplace_back(
        described != nullptr ? *described : passenger_category{.name = built_in_name(each.type)});
    auto const rate = std::ranges::find(prices.passengers, each.type, &passenger_rate::type);
    type.percent = rate != prices.passengers.end() ? rate->percent : 100;
  }
  for (auto const& each : prices.categories) {
    if (!passenger_by_name(each.name.code)) {
      out.push_back(each);
    }
  }
  return out;
}

}  // namespace chepiao
