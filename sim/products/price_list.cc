#include "sim/products/price_list.h"

#include <algorithm>
#include <array>
#include <memory>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace chepiao::sim::products {
namespace {

constexpr auto kHourS = 3600;
constexpr auto kCodes =
    std::array{"flex", "saver", "semi", "bicycle", "luggage", "seat", "rides", "period", "gift"};

int draw_int(dice& random, std::uint64_t from, std::uint64_t to) {
  return static_cast<int>(random.between(from, to));
}

std::optional<int> draw_capacity(dice& random, std::uint64_t chance) {
  return random.percent(chance) ? std::optional{draw_int(random, 1, 4)} : std::nullopt;
}

product_plan draw_product(std::string const& code, dice& random) {
  if (code == "flex") {
    return {.percent = draw_int(random, 100, 130), .amount = cents{100} * draw_int(random, 0, 2)};
  }
  if (code == "saver" || code == "semi") {
    return {.percent = draw_int(random, 40, 95),
            .capacity = draw_capacity(random, code == "saver" ? 85 : 25),
            .days_ahead_min = random.percent(30) ? 1 : 0,
            .takes_discounts = random.percent(70),
            .is_counter_only = code == "semi" && random.percent(25)};
  }
  if (code == "rides" || code == "period") {
    return {.kind = product_kind::pass,
            .amount = draw_int(random, 3000, 12'000),
            .rides = code == "rides" ? draw_int(random, 1, 4) : 0,
            .valid_days = draw_int(random, 1, 4),
            .refund_fee_percent = 10 * draw_int(random, 0, 2),
            .is_second_class_only = random.percent(40),
            .omits_last_station = random.percent(40)};
  }
  if (code == kGiftCard) {
    return {.kind = product_kind::gift_card, .amount = draw_int(random, 500, 5000)};
  }
  return {.kind = product_kind::extra,
          .percent = code == "luggage" ? draw_int(random, 0, 20) : 0,
          .amount = draw_int(random, 50, 900),
          .capacity = draw_capacity(random, code == "bicycle"  ? 95
                                            : code == kSeatFee ? 0
                                                               : 20),
          .per_ticket_max = code == kSeatFee ? 1 : draw_int(random, 1, 2)};
}

void redraw_products(price_list& list, dice& random, std::uint64_t chance) {
  for (auto const* const code : kCodes) {
    if (!random.percent(chance)) {
      continue;
    }
    list.products[code] = draw_product(code, random);
    if (code != list.default_fare && random.percent(12)) {
      list.products.erase(code);
    }
  }
  if (random.percent(chance)) {
    list.railway.minor_per_segment = cents{10} * draw_int(random, 60, 150);
    list.senior_percent = draw_int(random, 50, 90);
    list.return_percent = random.percent(80) ? draw_int(random, 5, 25) : 0;
    list.group_percents.clear();
    auto size = draw_int(random, 2, 3);
    for (auto left = random.below(3), percent = random.between(5, 15); left > 0; --left) {
      list.group_percents[size++] = static_cast<int>(percent);
      percent += random.between(3, 10);
    }
  }
}

catalog::service_plan shuttle(std::uint32_t id, int late_minutes) {
  auto out = catalog::service_plan{
      .number = fmt::format("G{}", id + 1), .stops = {}, .days = {true, true, true}};
  auto at_s = (9 + 3 * static_cast<int>(id)) * kHourS + 60 * late_minutes;
  for (auto i = std::uint32_t{0}; i <= kSegments; ++i, at_s += kHourS / 2) {
    out.stops.push_back({.station = station_id{id < kServices / 2 ? i : kSegments - i},
                         .arrives_s = at_s - 120,
                         .departs_s = at_s});
  }
  return out;
}

std::string rule_set_text(int id, std::string const& product) {
  auto const fees = fees_of(product);
  auto const refund = fmt::format(R"([set.refund]
rounding = {{ step = 1, mode = "down" }}
tiers = [{{ at_least = "0h", percent = {} }}])",
                                  fees.refund);
  return fmt::format(R"(
[[set]]
id = {0}
name = "set {0}"
valid_from = 2020-01-01
{1}
{2}
[set.change]
times = "any"
rounding = {{ step = 1, mode = "down" }}
after_departure = "refused"
cheaper = "by_refund_tiers"
boarding_station = "free"
destination = "free"
tiers = [{{ base = "old", percent = {3} }}]
)",
                     id, product.empty() ? "" : fmt::format("products = [\"{}\"]", product),
                     fees.refund == 100 ? "" : refund, fees.change);
}

rulebook const& product_rules() {
  static auto const kRules = [] {
    auto text = std::string{};
    auto id = 0;
    for (auto const* const code : {"flex", "saver", "semi", "rides", "period", ""}) {
      text += rule_set_text(++id, code);
    }
    return rulebook::parse(text, "rules.toml");
  }();
  return kRules;
}

product product_of(std::string const& code, product_plan const& planned) {
  auto out = product{.name = {code, code, code},
                     .kind = planned.kind,
                     .percent = planned.percent,
                     .amount = minor_units{planned.amount},
                     .takes_discounts = planned.takes_discounts,
                     .category = code == kSeatFee    ? extra_category::seat_choice
                                 : code == "bicycle" ? extra_category::bicycle
                                                     : extra_category{},
                     .per_ticket_max = static_cast<std::uint8_t>(planned.per_ticket_max),
                     .pass = {static_cast<std::uint16_t>(planned.rides), planned.valid_days,
                              static_cast<std::uint8_t>(planned.refund_fee_percent)}};
  out.conditions.days_ahead_min = planned.days_ahead_min;
  if (planned.capacity) {
    out.capacity = static_cast<std::uint16_t>(*planned.capacity);
  }
  if (planned.is_second_class_only) {
    out.conditions.rides.classes = {"second"};
  }
  if (planned.omits_last_station) {
    out.conditions.rides.stations = {"S0", "S1", "S2"};
  }
  if (planned.is_counter_only) {
    out.conditions.channels = {"counter"};
  }
  return out;
}

product_book book_of(price_list const& list) {
  auto out = product_book{.has_own_default = !list.default_fare.empty(),
                          .return_percent = list.return_percent};
  if (out.has_own_default) {
    out.products.clear();
  }
  for (auto const& [code, planned] : list.products) {
    out.default_index = code == list.default_fare ? out.products.size() : out.default_index;
    out.products.push_back(product_of(code, planned));
  }
  for (auto const& [passengers, percent] : list.group_percents) {
    out.groups.push_back({passengers, percent});
  }
  return out;
}

}  // namespace

promo_plan const& promo_called(std::string_view code) {
  return *std::ranges::find(kPromos, code, &promo_plan::code);
}

product_plan const* price_list::find(std::string const& code) const {
  auto const found = products.find(code);
  return found == products.end() ? nullptr : &found->second;
}

cents price_list::fare(std::string const& product,
                       passenger_type type,
                       std::string const& category,
                       int segments) const {
  auto const percent = type == passenger_type::child ? kChildPercent
                       : category == "senior"        ? senior_percent
                                                     : 100;
  auto const standard = railway.minor_per_segment * segments * percent / 100;
  auto const* const planned = find(product);
  return planned == nullptr ? standard : standard * planned->percent / 100 + planned->amount;
}

int price_list::group_percent(int passengers) const {
  auto const above = group_percents.upper_bound(passengers);
  return above == group_percents.begin() ? 0 : std::prev(above)->second;
}

fee_terms fees_of(std::string const& product) {
  return product.empty()      ? fee_terms{.refund = 20, .change = 10}
         : product == "saver" ? fee_terms{.refund = 100, .change = 10}
         : product == "semi"  ? fee_terms{.refund = 50, .change = 0}
                              : fee_terms{};
}

price_list first_price_list(dice& random) {
  auto out = price_list{};
  out.railway.station_names = {"A", "B", "C", "D"};
  out.railway.formations = {{"long", {{{"01", 7, 0}, {"02", 4, 0}}}},
                            {"short", {{{"01", 4, 0}, {"02", 2, 0}}}},
                            {"renumbered", {{{"01", 7, 2}, {"03", 4, 0}}}}};
  out.railway.fee_free_shift = seconds{kHourS / 2};
  for (auto id = std::uint32_t{0}; id < kServices; ++id) {
    out.railway.services.push_back(shuttle(id, 0));
  }
  out.default_fare = random.percent(50) ? "flex" : "";
  redraw_products(out, random, 100);
  return out;
}

price_list next_price_list(price_list list, dice& random) {
  redraw_products(list, random, 30);
  if (random.percent(40)) {
    auto const id = static_cast<std::uint32_t>(random.below(kServices));
    list.railway.services[id] = shuttle(id, 20 * draw_int(random, 0, 3));
    if (random.percent(40)) {
      list.railway.services[id].formation = static_cast<std::uint32_t>(random.below(3));
    }
  }
  return list;
}

shared_catalog snapshot_of(price_list const& list, catalog_version version, std::size_t serial) {
  auto out = *catalog::snapshot_of(list.railway, version, serial);
  auto prices = std::make_shared<tariff>(out.prices());
  prices->categories.push_back(
      {.name = {"senior", "senior", "senior"}, .percent = list.senior_percent});
  auto rules = std::make_shared<rulebook>(product_rules());
  rules->bind(out.schedule());
  out.content.prices = std::move(prices);
  out.content.rules = std::move(rules);
  out.products = book_of(list);
  return std::make_shared<catalog_snapshot const>(std::move(out));
}

std::string to_text(price_list const& list) {
  auto out = catalog::to_text(list.railway);
  out += fmt::format("    default '{}', senior {} %, return {} %, groups {}\n", list.default_fare,
                     list.senior_percent, list.return_percent, list.group_percents);
  for (auto const& [code, p] : list.products) {
    out += fmt::format("    {}: {} % + {}, capacity {}, {} days ahead, discounts {}, {} rides\n",
                       code, p.percent, p.amount, p.capacity.value_or(-1), p.days_ahead_min,
                       p.takes_discounts, p.rides);
  }
  return out;
}

}  // namespace chepiao::sim::products
