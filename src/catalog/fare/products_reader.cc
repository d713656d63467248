// Reads products.toml. Each error begins with the key at fault, so that a draft can name its field.

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "catalog/fare/passenger_types.h"
#include "catalog/fare/products.h"
#include "catalog/fare/toml_values.h"
#include "catalog/feed/catalog_toml.h"
#include "catalog/timetable/display_name.h"

namespace chepiao {
namespace {

constexpr auto kProductsMax = std::size_t{200};
constexpr auto kFareProductsMax = std::size_t{12};  // every search lists them for every class
constexpr auto kGroupDiscountsMax = std::size_t{10};
constexpr auto kProductListMax = std::size_t{2000};
constexpr auto kExtraSeatsMax = std::size_t{32};  // every hold looks for them
constexpr auto kProductNameBytesMax = std::size_t{120};
constexpr auto kProductTextBytesMax = std::size_t{1000};
constexpr auto kProductAmountMax = std::int64_t{10'000'000'000};
constexpr auto kProductPercentMax = 1000;
constexpr auto kGroupSizeMax = 64;
constexpr auto kProductDaysMax = 3 * 366;

std::string product_text(toml_reader const& e, std::string_view key, std::size_t bytes_max) {
  auto text = display_name(e.text(key));
  if (text.size() > bytes_max) {
    e.fail(fmt::format("{} is longer than {} bytes", key, bytes_max));
  }
  return text;
}

std::vector<std::string> product_list(toml_reader const& e, std::string_view key) {
  auto list = e.texts(key);
  if (list.size() > kProductListMax) {
    e.fail(fmt::format("{} has more than {} entries", key, kProductListMax));
  }
  return list;
}

coded_name read_product_name(toml_reader const& e) {
  auto out = coded_name{.code = e.required_text("code"),
                        .name_zh = product_text(e, "name_zh", kProductNameBytesMax),
                        .name_en = product_text(e, "name_en", kProductNameBytesMax)};
  if (!is_offer_code(out.code)) {
    e.fail("code must be 1 to 32 lower-case letters, digits, hyphens or underscores");
  }
  return with_both_names(std::move(out));
}

day_range read_day_range(toml_reader const& e, std::string_view from, std::string_view until) {
  auto const out = day_range{.from = read_day(e, from).value_or(kAllDays.from),
                             .until = read_day(e, until).value_or(kAllDays.until)};
  if (out.until < out.from) {
    e.fail(fmt::format("{} lies before the first day", until));
  }
  return out;
}

sale_conditions read_sale_conditions(toml_reader const& e) {
  auto out = sale_conditions{
      .rides = {.kinds = product_list(e, "kinds"),
                .numbers = product_list(e, "numbers"),
                .classes = product_list(e, "classes"),
                .stations = product_list(e, "stations")},
      .areas = product_list(e, "areas"),
      .passenger_types = product_list(e, "passenger_types"),
      .channels = product_list(e, "channels"),
      .days_ahead_min = static_cast<std::int32_t>(e.number("days_ahead_min", 0, 366, 0)),
      .sold = read_day_range(e, "sold_from", "sold_until"),
      .travel = read_day_range(e, "travel_from", "travel_until")};
  std::ranges::sort(out.rides.stations);
  for (auto const& channel : out.channels) {
    if (channel != "web" && channel != "counter" && channel != "agency") {
      e.fail("channels may list web, counter and agency");
    }
  }
  if (out.rides.stations.size() == 1 && out.areas.empty()) {
    e.fail("stations must list at least two, because a ride begins and ends among them");
  }
  if (e.has("sold_from") && e.has("travel_until") &&
      out.travel.until < out.sold.from + out.days_ahead_min) {
    e.fail("travel_until lies before the first day that could be bought");
  }
  return out;
}

// An empty list says nothing: forms send them.
bool is_stated(toml_reader const& e, std::string_view key) {
  auto const* const list = e.table()[key].as_array();
  return e.has(key) && (list == nullptr || !list->empty());
}

void forbid_keys(toml_reader const& e,
                 std::initializer_list<std::string_view> keys,
                 std::string_view why) {
  for (auto const key : keys) {
    if (is_stated(e, key)) {
      e.fail(fmt::format("{} {}", key, why));
    }
  }
}

void check_keys_of_kind(toml_reader const& e, product_kind kind) {
  if (kind != product_kind::fare) {
    forbid_keys(e, {"default", "discounts"}, "is only for a fare");
  }
  if (kind != product_kind::extra) {
    forbid_keys(e, {"category", "per_ticket_max", "seats"}, "is only for an extra");
  }
  if (kind != product_kind::pass) {
    forbid_keys(e, {"rides", "valid_days", "refund_fee_percent", "without_reservation"},
                "is only for a pass");
  }
  if (kind == product_kind::pass || kind == product_kind::gift_card) {
    forbid_keys(e, {"percent", "capacity"}, "is only for a fare or an extra");
  }
  if (kind == product_kind::gift_card) {
    forbid_keys(e,
                {"kinds", "numbers", "classes", "stations", "areas", "passenger_types",
                 "days_ahead_min", "travel_from", "travel_until"},
                "is not for a gift card, which pays for anything");
  }
}

void read_extra(toml_reader const& e, product& out) {
  using enum extra_category;
  auto const named = [](extra_category each) { return std::pair{category_name(each), each}; };
  out.category =
      e.one_of<extra_category>("category", {named(other), named(luggage), named(bicycle),
                                            named(pet), named(wheelchair), named(seat_choice)});
  out.per_ticket_max = static_cast<std::uint8_t>(e.number("per_ticket_max", 1, 9, 1));
  out.seats = product_list(e, "seats");
  if (out.seats.size() > kExtraSeatsMax) {
    e.fail(fmt::format("seats has more than {} entries", kExtraSeatsMax));
  }
  if (out.category == seat_choice) {
    forbid_keys(e, {"capacity", "seats"}, "is not for the choice of a seat");
  }
  if (out.capacity && out.per_ticket_max > std::max<int>(*out.capacity, 1)) {
    e.fail("per_ticket_max is more than there is room for");
  }
}

product read_product(toml_reader const& e) {
  e.allow_keys({"code",
                "kind",
                "name_zh",
                "name_en",
                "description_zh",
                "description_en",
                "default",
                "on_sale",
                "percent",
                "amount",
                "capacity",
                "discounts",
                "category",
                "per_ticket_max",
                "seats",
                "rides",
                "valid_days",
                "refund_fee_percent",
                "kinds",
                "numbers",
                "classes",
                "stations",
                "areas",
                "passenger_types",
                "channels",
                "days_ahead_min",
                "sold_from",
                "sold_until",
                "travel_from",
                "travel_until",
                "without_reservation"});
  using enum product_kind;
  auto const named = [](product_kind each) { return std::pair{kind_name(each), each}; };
  auto const kind =
      e.one_of<product_kind>("kind", {named(fare), named(extra), named(pass), named(gift_card)});
  check_keys_of_kind(e, kind);
  auto out = product{.name = read_product_name(e),
                     .kind = kind,
                     .description_zh = product_text(e, "description_zh", kProductTextBytesMax),
                     .description_en = product_text(e, "description_en", kProductTextBytesMax),
                     .is_on_sale = e.get("on_sale", true),
                     .percent = static_cast<std::int32_t>(
                         e.number("percent", 0, kProductPercentMax, kind == fare ? 100 : 0)),
                     .amount = minor_units{e.number("amount", 0, kProductAmountMax, 0)},
                     .conditions = read_sale_conditions(e),
                     .takes_discounts = e.get("discounts", true)};
  if (e.has("capacity")) {
    out.capacity = static_cast<std::uint16_t>(e.required_number("capacity", 0, 10'000));
  }
  if (kind == extra) {
    read_extra(e, out);
  }
  if (kind == pass) {
    out.pass = {
        .rides = static_cast<std::uint16_t>(e.number("rides", 1, 1000, 0)),
        .valid_days =
            static_cast<std::int32_t>(e.required_number("valid_days", 1, kProductDaysMax)),
        .refund_fee_percent = static_cast<std::uint8_t>(e.number("refund_fee_percent", 0, 100, 0)),
        .boards_without_reservation = e.get("without_reservation", false)};
  }
  if ((kind == pass || kind == gift_card) && out.amount == minor_units{}) {
    e.fail("amount must be more than 0");
  }
  return out;
}

void check_default_fare(toml_reader const& e, product const& fare, product_book const& so_far) {
  if (so_far.has_own_default) {
    e.fail(fmt::format("default is set for {} already", so_far.default_fare().name.code));
  }
  if (!fare.is_on_sale) {
    e.fail("on_sale cannot be false for the fare that is sold when an order names none");
  }
  auto const why = std::string_view{"cannot limit the fare that is sold when an order names none"};
  forbid_keys(e,
              {"capacity", "kinds", "numbers", "classes", "stations", "areas", "passenger_types",
               "channels", "sold_from", "sold_until", "travel_from", "travel_until"},
              why);
  if (fare.conditions.days_ahead_min > 0) {
    e.fail(fmt::format("days_ahead_min {}", why));
  }
}

void add_product(toml_reader const& e, product_book& out) {
  auto next = read_product(e);
  auto const is_default = e.get("default", false);
  if (std::ranges::any_of(out.products,
                          [&](product const& each) { return each.name.code == next.name.code; })) {
    e.fail(fmt::format("code {} is used twice", next.name.code));
  }
  if (next.name.code == kStandardFare && !is_default) {
    e.fail("code standard is only for the fare that is sold when an order names none");
  }
  if (is_default) {
    check_default_fare(e, next, out);
    out.has_own_default = true;
    out.default_index = out.products.size();
  }
  out.products.push_back(std::move(next));
  if (out.products.size() > kProductsMax ||
      std::cmp_greater(std::ranges::count(out.products, product_kind::fare, &product::kind),
                       kFareProductsMax)) {
    e.fail(fmt::format("code {} is one too many: there may be {} products, {} of them fares",
                       out.products.back().name.code, kProductsMax, kFareProductsMax));
  }
}

void read_discounts(toml_reader const& e, product_book& out) {
  e.allow_keys({"return_percent", "group"});
  out.return_percent = static_cast<std::int32_t>(e.number("return_percent", 0, 100, 0));
  for (auto const& group : e.subtables("group")) {
    group.allow_keys({"passengers_min", "percent"});
    auto const next = group_discount{
        .passengers_min =
            static_cast<std::int32_t>(group.required_number("passengers_min", 2, kGroupSizeMax)),
        .percent = static_cast<std::int32_t>(group.required_number("percent", 1, 100))};
    if (out.groups.size() == kGroupDiscountsMax ||
        (!out.groups.empty() && next.passengers_min <= out.groups.back().passengers_min)) {
      group.fail("passengers_min must rise from one group to the next, for at most 10 groups");
    }
    if (!out.groups.empty() && next.percent <= out.groups.back().percent) {
      group.fail("percent must be higher for a larger group");
    }
    out.groups.push_back(next);
  }
}

}  // namespace

product_book product_book::parse(std::string_view toml, std::string const& name) {
  auto const file = catalog_toml(name, "bad_products");
  auto const table = file.parse(toml);
  auto const top = toml_reader{file, table, "top"};
  top.allow_keys({"product", "discounts"});
  auto out = product_book{.products = {}};
  for (auto const& each : top.subtables("product")) {
    add_product(each, out);
  }
  if (!out.has_own_default) {
    out.products.insert(out.products.begin(), standard_fare());
  }
  if (auto const discounts = top.subtable("discounts")) {
    read_discounts(*discounts, out);
  }
  return out;
}

}  // namespace chepiao
