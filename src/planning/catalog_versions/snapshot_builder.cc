#include "planning/catalog_versions/snapshot_builder.h"

#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <utility>

#include "catalog/fare/fare_names.h"
#include "catalog/fare/passenger_types.h"
#include "catalog/routing/change_table.h"
#include "catalog/timetable/position.h"
#include "catalog/timetable/sale_times.h"
#include "planning/catalog_versions/catalog_country.h"
#include "planning/catalog_versions/catalog_overrides.h"
#include "planning/catalog_versions/selling_settings.h"
#include "platform/text/encoding.h"
#include "sales/quota/demand_forecast.h"

namespace chepiao {
namespace {

template <typename Read>
auto read_table_text(timetable const& schedule,
                     std::string const& text,
                     char const* name,
                     Read read) {
  auto source = text_source{text};
  auto unused = import_report{};
  return read(schedule, side_table_input{source, name, unused, std::string{kUtf8}});
}

struct parsed_texts {
  std::vector<catalog_problem> problems;
  // Making policies of these can take seconds, so that is left to the caller.
  std::optional<quota_book> quotas;
  std::vector<forecast_row> forecasts;
};

// Fills in the snapshot's limits and transfer times from the texts of its content.
parsed_texts parse_texts(catalog_snapshot& out) {
  auto const& content = out.content;
  auto parsed = parsed_texts{};
  auto& problems = parsed.problems;
  out.country = country_of(content);
  auto const parse = [&problems](char const* part, std::string const& text, auto const& read) {
    try {
      if (!text.empty()) {
        read();
      }
    } catch (unusable_feed const& e) {
      problems.push_back(problem_in_text(part, e.code(), e.what()));
    } catch (std::runtime_error const& e) {
      problems.push_back(problem_in_text(part, std::string{"bad_"} + part, e.what()));
    }
  };
  parse("quotas", content.quotas,
        [&] { parsed.quotas = quota_book::parse(content.quotas, "quotas.toml"); });
  parse("forecasts", content.forecasts,
        [&] { parsed.forecasts = parse_forecasts(content.forecasts); });
  parse("transfer_times", content.transfer_times, [&] {
    out.changes.rows = read_table_text(out.schedule(), content.transfer_times, "transfer_times.csv",
                                       read_change_table);
  });
  parse("sale_times", content.sale_times, [&] {
    out.limits.sale_times =
        read_table_text(out.schedule(), content.sale_times, "sale_times.csv", read_sale_times);
  });
  parse("invoice_terms", content.invoice_terms,
        [&] { out.taxes = invoice_terms_of(content).taxes; });
  parse("products", content.products, [&] {
    out.products = product_book::parse(content.products, "products.toml");
    out.products.bind(out.schedule(), out.prices());
  });
  parse("preset", content.preset, [&] {
    selling_settings::of(read_preset(content.preset)).apply_to(out.limits, out.changes);
  });
  selling_settings::parse(content.settings, problems).apply_to(out.limits, out.changes);
  return parsed;
}

// Nobody could buy such a product.
void check_passenger_types(catalog_snapshot const& catalog, std::vector<catalog_problem>& out) {
  for (auto const& each : catalog.products.products) {
    for (auto const& type : each.conditions.passenger_types) {
      if (!passenger_by_name(type) && find_category(catalog.prices(), type) == nullptr) {
        out.push_back({.part = "products",
                       .field = each.name.code + ".passenger_types",
                       .code = "bad_products",
                       .message = "products.toml: passenger_types of " + each.name.code + " has " +
                                  type + ", which passengers.csv does not define"});
        break;
      }
    }
  }
}

void override_texts(catalog_bundle& content, catalog_overrides const& overrides) {
  content.quotas = overrides.quotas.value_or(content.quotas);
  content.invoice_terms = overrides.invoice_terms.value_or(content.invoice_terms);
  if (overrides.transfer_times) {
    content.transfer_times.clear();
  }
  if (overrides.sale_times) {
    content.sale_times.clear();
  }
}

void override_values(catalog_snapshot& out, catalog_overrides const& overrides) {
  auto const& schedule = out.schedule();
  overrides.settings.apply_to(out.limits, out.changes);
  if (overrides.transfer_times) {
    for (auto const& row : *overrides.transfer_times) {
      auto const from = schedule.station_by_code(row.from);
      auto const to = schedule.station_by_code(row.to);
      if (from && to) {
        out.changes.rows.push_back({.from = *from, .to = *to, .least = row.least});
      }
    }
  }
  if (overrides.sale_times) {
    out.limits.sale_times.resize(schedule.stations.size());
    for (auto const& [code, time] : *overrides.sale_times) {
      if (auto const at = schedule.station_by_code(code)) {
        out.limits.sale_times[position(*at)] = time;
      }
    }
  }
}

}  // namespace

std::vector<catalog_problem> text_problems(catalog_bundle const& content) {
  auto parsed = catalog_snapshot{.content = content};
  auto problems = parse_texts(parsed).problems;
  check_passenger_types(parsed, problems);
  return problems;
}

shared_catalog build_snapshot(catalog_bundle content,
                              catalog_version version,
                              digest256 const& digest,
                              catalog_overrides const& overrides) {
  override_texts(content, overrides);
  auto out = catalog_snapshot{.version = version, .digest = digest, .content = std::move(content)};
  auto parsed = parse_texts(out);
  if (!parsed.problems.empty()) {
    throw unusable_feed{parsed.problems.front().code, parsed.problems.front().message};
  }
  if (parsed.quotas) {
    out.quotas = std::make_shared<quota_policies const>(*std::move(parsed.quotas), out.schedule(),
                                                        out.prices(), parsed.forecasts);
  }
  override_values(out, overrides);
  return std::make_shared<catalog_snapshot const>(std::move(out));
}

shared_catalog build_preview(catalog_bundle content, catalog_overrides const& overrides) {
  content.forecasts.clear();
  return build_snapshot(std::move(content), {}, {}, overrides);
}

invoice_terms invoice_terms_of(catalog_bundle const& content) {
  auto terms = content.invoice_terms.empty()
                   ? invoice_terms{.seller = {.name = content.schedule->name}, .taxes = {}}
                   : invoice_terms::parse(content.invoice_terms, "invoices.toml");
  if (!stated_seller_country(content))
    terms.seller.country = terms.taxes.home = country_of(content);
  return terms;
}

}  // namespace chepiao
