#include "planning/catalog_versions/product_difference.h"

#include <algorithm>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "catalog/fare/passenger_types.h"
#include "catalog/fare/products.h"
#include "catalog/feed/import_report.h"
#include "planning/catalog_versions/field_check.h"

namespace chepiao {
namespace {

// The figures that a list of changes shows of an item.
struct item_figures {
  std::optional<std::int32_t> percent{};
  std::optional<minor_units> amount{};
};

changed_item named_item(changed_item::kind change,
                        coded_name const& name,
                        item_figures const& before,
                        item_figures const& after) {
  return {.change = change,
          .name = name.name_zh,
          .key = name.code,
          .amount_before = before.amount,
          .amount_after = after.amount,
          .name_en = name.name_en,
          .percent_before = before.percent,
          .percent_after = after.percent};
}

template <typename Item>
Item const* with_code(std::span<Item const> items, std::string const& code) {
  auto const found =
      std::ranges::find_if(items, [&](Item const& each) { return each.name.code == code; });
  return found == items.end() ? nullptr : &*found;
}

// Compares items that have a coded_name, and lists them in their own order.
template <typename Items, typename Figures, typename Compare>
changed_items compare_named(Items const& before,
                            Items const& after,
                            Figures figures,
                            Compare compare) {
  using enum changed_item::kind;
  auto out = changed_items{};
  for (auto const& item : before) {
    if (with_code(std::span{after}, item.name.code) == nullptr) {
      out.add(named_item(removed, item.name, figures(item), {}));
    }
  }
  for (auto const& item : after) {
    if (auto const* const old = with_code(std::span{before}, item.name.code); old == nullptr) {
      out.add(named_item(added, item.name, {}, figures(item)));
    } else if (auto fields = compare(*old, item); !fields.empty()) {
      auto made = named_item(changed, item.name, figures(*old), figures(item));
      made.fields = std::move(fields);
      out.add(std::move(made));
    }
  }
  return out;
}

// A text that cannot be read is reported as a problem, and compared as if it were empty.
product_book compared_products(catalog_bundle const& bundle) {
  try {
    return product_book::parse(bundle.products, "products.toml");
  } catch (unusable_feed const&) {
    return {};
  }
}

// Without the implicit standard fare, which the operator neither adds nor removes.
std::span<product const> own_products(product_book const& book) {
  return std::span{book.products}.subspan(book.has_own_default ? 0 : 1);
}

item_figures product_figures(product const& each) {
  auto const has_share = each.kind == product_kind::fare || each.percent != 0;
  return {.percent = has_share ? std::optional{each.percent} : std::nullopt,
          .amount = !has_share || each.amount != minor_units{} ? std::optional{each.amount}
                                                               : std::nullopt};
}

// Among the products that the other book has too, so that a new one moves none.
std::ptrdiff_t shared_rank(product const& which,
                           product_book const& own,
                           product_book const& other) {
  return std::count_if(own_products(own).data(), &which, [&](product const& each) {
    return with_code(own_products(other), each.name.code) != nullptr;
  });
}

field_list product_fields(product const& a,
                          product_book const& from,
                          product const& b,
                          product_book const& to,
                          bool is_same_currency) {
  auto const& x = a.conditions;
  auto const& y = b.conditions;
  return differing(
      {{"price", a.percent == b.percent && a.amount == b.amount},
       {"currency", is_same_currency || b.amount == minor_units{}},
       {"name", a.name == b.name},
       {"description",
        a.description_zh == b.description_zh && a.description_en == b.description_en},
       {"category", a.kind == b.kind && a.category == b.category},
       {"on_sale", a.is_on_sale == b.is_on_sale},
       {"default", (&a == &from.default_fare()) == (&b == &to.default_fare())},
       {"capacity", a.capacity == b.capacity && a.per_ticket_max == b.per_ticket_max},
       {"seats", a.seats == b.seats},
       {"discounts", a.takes_discounts == b.takes_discounts},
       {"validity", a.pass.rides == b.pass.rides && a.pass.valid_days == b.pass.valid_days},
       {"reservation", a.pass.boards_without_reservation == b.pass.boards_without_reservation},
       {"refund", a.pass.refund_fee_percent == b.pass.refund_fee_percent},
       {"applies_to",
        x.rides == y.rides && x.areas == y.areas && x.passenger_types == y.passenger_types},
       {"channels", x.channels == y.channels},
       {"days", x.days_ahead_min == y.days_ahead_min && x.sold == y.sold && x.travel == y.travel},
       {"order", shared_rank(a, from, to) == shared_rank(b, to, from)}});
}

struct named_discount {
  coded_name name;
  std::int32_t percent = 0;
};

std::vector<named_discount> named_discounts(product_book const& book) {
  auto out = std::vector<named_discount>{};
  if (book.return_percent > 0) {
    out.push_back({{"return", "往返优惠", "Return discount"}, book.return_percent});
  }
  for (auto const& [least, percent] : book.groups) {
    out.push_back({{std::to_string(least), fmt::format("{} 人及以上团体优惠", least),
                    fmt::format("Discount for groups of {} or more", least)},
                   percent});
  }
  return out;
}

}  // namespace

changed_items product_difference(catalog_bundle const& from, catalog_bundle const& to) {
  auto const before = compared_products(from);
  auto const after = compared_products(to);
  return compare_named(own_products(before), own_products(after), product_figures,
                       [&](product const& a, product const& b) {
                         return product_fields(a, before, b, after,
                                               from.schedule->money == to.schedule->money);
                       });
}

std::vector<product> unconverted_products(catalog_bundle const& from, catalog_bundle const& to) {
  if (from.schedule->money == to.schedule->money) {
    return {};
  }
  auto const before = compared_products(from);
  auto out = compared_products(to).products;
  std::erase_if(out, [&](product const& each) {
    auto const* const old = before.find(each.name.code, each.kind);
    return old == nullptr || old->amount != each.amount || each.amount == minor_units{};
  });
  return out;
}

changed_items discount_difference(catalog_bundle const& from, catalog_bundle const& to) {
  return compare_named(
      named_discounts(compared_products(from)), named_discounts(compared_products(to)),
      [](named_discount const& each) { return item_figures{.percent = each.percent}; },
      [](named_discount const& a, named_discount const& b) {
        return differing({{"price", a.percent == b.percent}});
      });
}

changed_items passenger_type_difference(catalog_bundle const& from, catalog_bundle const& to) {
  return compare_named(
      offered_passenger_types(*from.prices), offered_passenger_types(*to.prices),
      [](passenger_category const& each) { return item_figures{.percent = each.percent}; },
      [](passenger_category const& a, passenger_category const& b) {
        return differing({{"price", a.percent == b.percent},
                          {"name", a.name == b.name},
                          {"ages", a.age_min == b.age_min && a.age_max == b.age_max},
                          {"proof", a.proof_zh == b.proof_zh && a.proof_en == b.proof_en},
                          {"companion", a.needs_companion == b.needs_companion},
                          {"trips", a.trips_per_year == b.trips_per_year}});
      });
}

}  // namespace chepiao
