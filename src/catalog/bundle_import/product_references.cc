#include "catalog/bundle_import/product_references.h"

#include <algorithm>
#include <optional>
#include <set>
#include <vector>

#include <fmt/format.h>

#include "catalog/fare/passenger_types.h"
#include "catalog/fare/products.h"
#include "catalog/fare/seat_names.h"
#include "catalog/feed/catalog_toml.h"
#include "catalog/timetable/known_names.h"
#include "platform/text/nearest_name.h"

namespace chepiao {
namespace {

using product_codes = std::vector<std::string>;

std::optional<product_book> readable_products(catalog_bundle const& bundle) {
  try {
    return product_book::parse(bundle.products, "products.toml");
  } catch (unusable_feed const&) {
    return std::nullopt;
  }
}

// The codes that one condition of a product may list.
struct condition_codes {
  std::string_view key;
  char const* reason;
  std::set<std::string> defined{};
  std::set<std::string> in_use{};
};

class condition_checker {
 public:
  condition_checker(catalog_bundle const& bundle,
                    std::span<std::string const> defined_classes,
                    import_report& report)
      : report_{report} {
    auto const& schedule = *bundle.schedule;
    for (auto const& each : schedule.stations) {
      stations_.defined.insert(each.code);
    }
    classes_.defined.insert(defined_classes.begin(), defined_classes.end());
    for (auto const& each : schedule.place_classes) {
      classes_.defined.insert(each.code);
    }
    for (auto const& run : schedule.services) {
      add_uses(schedule, run);
    }
    for (auto const& area : bundle.prices->areas.areas) {
      areas_.defined.insert(area.name);
      if (!area.stations.empty()) {
        areas_.in_use.insert(area.name);
      }
    }
    for (auto const& type : offered_passenger_types(*bundle.prices)) {
      types_.defined.insert(type.name.code);
    }
    types_.in_use = types_.defined;
  }

  void check(product const& what, sale_conditions const& in_force) const {
    auto const& next = what.conditions;
    check_list(what, stations_, next.rides.stations, in_force.rides.stations);
    check_list(what, classes_, next.rides.classes, in_force.rides.classes);
    check_list(what, areas_, next.areas, in_force.areas);
    check_list(what, types_, next.passenger_types, in_force.passenger_types);
  }

 private:
  void add_uses(timetable const& schedule, service const& run) {
    if (run.calls.empty()) {
      return;
    }
    for (auto const& stop : run.calls) {
      stations_.in_use.insert(schedule.find(stop.at)->code);
    }
    for (auto const& seats : schedule.formation_of(run).classes) {
      classes_.in_use.insert(schedule.place_classes[std::to_underlying(seats.place_class)].code);
    }
  }

  void check_list(product const& what,
                  condition_codes const& known,
                  product_codes const& listed,
                  product_codes const& in_force) const {
    for (auto const& code : listed) {
      if (known.in_use.contains(code)) {
        continue;
      }
      auto const subject = fmt::format("{} of {} has {}", known.key, what.name.code, code);
      if (!known.defined.contains(code) && std::ranges::count(in_force, code) == 0) {
        throw unusable_feed{"bad_products",
                            fmt::format("products.toml: {}, which does not exist{}", subject,
                                        did_you_mean(code, known.defined))};
      }
      report_.note({"products.toml", 0, known.reason, subject + ", for which nothing is sold"});
    }
  }

  import_report& report_;
  condition_codes stations_{"stations", "unknown_station"};
  condition_codes classes_{"classes", "unknown_class"};
  condition_codes areas_{"areas", "unknown_area"};
  condition_codes types_{"passenger_types", "unknown_passenger_type"};
};

product_codes taxed_products(catalog_bundle const& bundle) {
  try {
    auto const file = catalog_toml("invoices.toml", "bad_invoice_terms");
    auto const table = file.parse(bundle.invoice_terms);
    auto const top = toml_reader{file, table, "top"};
    auto out = product_codes{};
    for (auto const& rate : top.subtables("tax")) {
      std::ranges::copy(rate.texts("products"), std::back_inserter(out));
    }
    return out;
  } catch (unusable_feed const&) {
    return {};
  }
}

// Only notes, because rule sets and tax rates outlive their products.
void note_unknown_products(catalog_bundle const& bundle,
                           product_book const& book,
                           service_day today,
                           import_report& report) {
  auto all = product_codes{};
  auto with_rules = product_codes{};
  for (auto const& each : book.products) {
    all.push_back(each.name.code);
    auto const is_defined = each.name.code != kStandardFare || book.has_own_default;
    if (is_defined && (each.kind == product_kind::fare || each.kind == product_kind::pass)) {
      with_rules.push_back(each.name.code);
    }
  }
  auto const note = [&](char const* file, std::string const& what, product_codes const& listed,
                        product_codes const& known) {
    for (auto const& code : listed) {
      if (std::ranges::count(known, code) == 0) {
        report.note({file, 0, "unknown_product",
                     fmt::format("{} has the code {}{}", what, code,
                                 worth_suggesting(report) ? did_you_mean(code, known) : "")});
      }
    }
  };
  for (auto const& set : bundle.rules->sets) {
    if (today <= set.sold.until) {
      note("rules.toml", fmt::format("products of set {}: no fare or pass", set.name),
           set.selector.products, with_rules);
    }
  }
  note("invoices.toml", "products of a tax rate: no product", taxed_products(bundle), all);
}

}  // namespace

void keep_product_areas(tariff& next, catalog_bundle const& in_force) {
  auto const book = readable_products(in_force).value_or(product_book{});
  for (auto const& area : in_force.prices->areas.areas) {
    auto const names_it = [&](product const& each) {
      return std::ranges::count(each.conditions.areas, area.name) > 0;
    };
    if (std::ranges::any_of(book.products, names_it) &&
        std::ranges::count(next.areas.areas, area.name, &fare_area::name) == 0) {
      next.areas.areas.push_back(area);
    }
  }
  next.build_index();
}

void check_product_references(catalog_bundle const& next,
                              catalog_bundle const* in_force,
                              std::span<std::string const> defined_classes,
                              service_day today,
                              import_report& report) {
  auto const book = readable_products(next);
  if (!book) {
    return;
  }
  note_unknown_products(next, *book, today, report);
  if (book->is_plain()) {
    return;
  }
  auto const before = in_force != nullptr ? readable_products(*in_force) : std::nullopt;
  auto const checker = condition_checker{next, defined_classes, report};
  for (auto const& each : book->products) {
    auto const* const old = before ? before->find(each.name.code, each.kind) : nullptr;
    checker.check(each, old != nullptr ? old->conditions : sale_conditions{});
    for (auto const& name : each.seats) {
      if (has_seat_called(*next.schedule, name)) continue;
      report.note({"products.toml", 0, "unknown_seat",
                   fmt::format("seats of {} has {}, which no vehicle has", each.name.code, name)});
    }
  }
}

}  // namespace chepiao
