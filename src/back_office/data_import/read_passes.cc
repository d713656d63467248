// The table of passes. An imported pass is what is left of the old one: its remaining rides and
// days, and their share of its price.

#include <algorithm>
#include <unordered_set>
#include <utility>

#include "back_office/data_import/importers.h"
#include "catalog/fare/rounding.h"
#include "sales/command/import_refusals.h"
#include "sales/command/product_refusals.h"
#include "sales/live_catalog/catalog_snapshot.h"

namespace chepiao::data_import {
namespace {

constexpr auto kPassDaysMax = 10 * 366;

// 0 for a pass without a limit.
std::optional<std::uint16_t> read_rides(import_table& row, product const& pass) {
  if (pass.pass.rides == 0) {
    if (row.text("rides_left").empty()) return 0;
    return row.report(refusal_code::value_invalid, "rides_left");
  }
  auto const typed = row.required("rides_left");
  if (!typed) return std::nullopt;
  auto const left = parse_whole(*typed);
  if (!left || *left < 0 || *left > pass.pass.rides) {
    return row.report(refusal_code::value_invalid, "rides_left");
  }
  if (*left == 0) return row.report(refusal_code::pass_over, "rides_left");
  return static_cast<std::uint16_t>(*left);
}

std::optional<hold_opening_pass> read_pass(import_services const& with, import_table& row) {
  auto const& schedule = with.catalog.schedule();
  auto const name = row.required("product");
  auto const price = row.amount("price", schedule.money);
  auto const first = row.date("first_day");
  if (price == minor_units{}) row.report(refusal_code::amount_invalid, "price");
  if (!name) return std::nullopt;
  auto const* const pass = product_called(with.catalog.products, product_kind::pass, *name);
  if (pass == nullptr) return row.report(refusal_code::unknown_product, "product");
  auto const rides = read_rides(row, *pass);
  if (!price || !first || !rides) return std::nullopt;

  auto const last =
      row.text("last_day").empty() ? *first + (pass->pass.valid_days - 1) : row.date("last_day");
  if (!last) return std::nullopt;
  auto const today = schedule.today(with.now);
  if (*last < *first || *last - today > kPassDaysMax) {
    return row.report(refusal_code::value_invalid, "last_day");
  }
  if (*last < today) return row.report(refusal_code::pass_over, "last_day");
  auto const from = std::max(*first, today);
  auto const value = *rides > 0 ? rounded_share(*price, *rides, pass->pass.rides, {})
                                : rounded_share(*price, *last - from + 1, *last - *first + 1, {});
  return hold_opening_pass{.order = {},
                           .product = pass->name.code,
                           .first_day = from,
                           .last_day = *last,
                           .rides = *rides,
                           .value = std::max(value, minor_units{1})};
}

}  // namespace

std::vector<planned_order> read_passes(import_services const& with,
                                       import_table& row,
                                       import_result& out) {
  auto orders = std::vector<planned_order>{};
  auto seen = std::unordered_set<std::string>{};
  while (row.next()) {
    auto reference = row.reference("reference");
    if (!reference) continue;
    if (!seen.insert(normal_reference(*reference)).second) {
      row.report(refusal_code::row_repeated, "reference");
    } else if (is_order_imported(with, import_kind::passes, *reference)) {
      ++out.existing;
      continue;
    }
    auto pass = read_pass(with, row);
    auto holder = row.passenger(with);
    auto contact = row.contact();
    if (row.has_problem()) continue;
    row.add_to_sample(
        {.reference = *reference,
         .name = holder.value().name,
         .value = pass.value().value,
         .pass = sample_row::validity{pass->product, pass->first_day, pass->last_day}});
    orders.push_back({.reference = *std::move(reference),
                      .contact = std::move(contact),
                      .party = {std::move(holder).value()},
                      .pass = std::move(pass),
                      .lines = {row.line()}});
  }
  return orders;
}

}  // namespace chepiao::data_import
