#include "catalog/import/gtfs_currency.h"

#include <optional>
#include <string>

#include <fmt/format.h>

#include "catalog/import/gtfs_value.h"
#include "catalog/timetable/zone_currency.h"

namespace chepiao {
namespace {

constexpr std::uint64_t kCurrencyRowsMax = 1'000'000;

std::optional<currency> first_currency(gtfs_input& input,
                                       std::string_view table_name,
                                       std::string_view column_name) {
  auto money = std::optional<currency>{};
  input.peek(table_name, kCurrencyRowsMax, [&](gtfs_table& table) {
    auto const column = table.optional(column_name);
    while (column && !money && table.next()) {
      money = parse_gtfs_currency(table[column]);
    }
  });
  return money;
}

}  // namespace

currency gtfs_currency(gtfs_input& input,
                       std::string_view zone,
                       timetable const* previous,
                       import_options const& options) {
  auto const& sold = options.sold;
  auto named = first_currency(input, "fare_attributes.txt", "currency_type");
  if (!named) {
    named = first_currency(input, "fare_products.txt", "currency");
  }
  if (!named && options.keeps_setup()) {
    return previous->money;
  }
  auto const money = named ? *named : currency_of_zone(zone);
  auto const note = [&](std::string reason, std::string detail) {
    input.report().note({input.file_of("agency.txt"), 0, std::move(reason), std::move(detail)});
  };
  if (previous != nullptr && !sold.departures.empty() && money != previous->money) {
    // A change of ticket would set a price in one currency against a credit in the other.
    if (!named || sold.at_assumed_fares) {
      note("currency_kept",
           fmt::format("the currency stays {} because tickets are sold in it; the feed's {} {}",
                       previous->money.text(), named ? "fares are in" : "time zone suggests",
                       money.text()));
      return previous->money;
    }
    note("currency_changed", fmt::format("the fares are in {}, but tickets have been sold in {}",
                                         money.text(), previous->money.text()));
  } else if (!named) {
    note("currency_assumed", fmt::format("no fare names a currency; {} is assumed from the time "
                                         "zone {}",
                                         money.text(), zone));
  }
  return money;
}

}  // namespace chepiao
