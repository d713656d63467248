#include "planning/catalog_drafts/merged_import.h"

#include <algorithm>
#include <memory>
#include <string>
#include <utility>

#include "catalog/bundle_import/kept_fares.h"
#include "catalog/fare/fare_periods.h"
#include "catalog/fare/native_tariff.h"
#include "catalog/timetable/night_services.h"
#include "planning/catalog_drafts/base_catalog.h"
#include "planning/catalog_drafts/collection.h"
#include "planning/catalog_drafts/entity_json.h"
#include "planning/catalog_drafts/hidden_fares.h"
#include "planning/catalog_drafts/merged_entities.h"
#include "planning/catalog_drafts/price_timeline.h"
#include "planning/catalog_drafts/renamed_entities.h"

namespace chepiao {
namespace {

// Earlier releases recorded nothing. But a feed's fares replaced all other prices, so those that
// stand beside them came later.
void add_unrecorded_prices(base_catalog const& base, source_values& values) {
  if (!base.bundle.source.empty() || base.prices().areas.fares.empty() ||
      std::ranges::none_of(base.schedule().services, is_running_from_gtfs)) {
    return;
  }
  for (auto const* const name : {"fares", "rates", "bands"}) {
    collection_named(name).each(base, [&](entity_key key, std::string_view) {
      values.try_emplace({name, std::move(key)});
    });
  }
}

bool is_price_file(std::string const& name) {
  return std::ranges::any_of(all_collections(), [&](auto const& of) {
    return is_price_table(of->is.name) && source_file_of(of->is.name) == name;
  });
}

class import_merger {
 public:
  import_merger(import_request const& request,
                catalog_bundle const& in_force,
                imported_bundle& made)
      : request_{request},
        in_force_{in_force},
        made_{made},
        today_{in_force.schedule->today(request.now)} {}

  void merge() {
    auto const& old = *in_force_.prices;
    auto const has_new_prices = std::ranges::any_of(made_.supplied, is_price_file);
    auto const keeps_periods = in_force_.schedule->money == made_.bundle.schedule->money &&
                               (!has_new_prices || (!old.assumed && has_prices(old)));
    auto const is_dated = has_new_prices && (made_.first_day > today_ || made_.later_edition_from);
    if (keeps_periods &&
        (is_dated || !old.earlier.empty() || !made_.bundle.prices->earlier.empty())) {
      merge_periods(has_new_prices);
      return;
    }
    made_.bundle = merged_entities(made_.bundle, merge_of(in_force_, true), made_.report);
  }

 private:
  // The source's prices are for the days of its timetable. Each period in them is merged by itself.
  void merge_periods(bool has_new_prices) {
    auto before = price_timeline{in_force_};
    std::erase_if(before.periods, [&](fare_period const& each) { return each.last_day < today_; });
    before.forget_replaced_prices(today_);
    auto const source = made_.bundle.prices;
    for (auto const& each : source->earlier) {
      if (each.last_day >= today_) before.split(each.last_day + 1);
    }
    auto const first =
        has_new_prices && made_.first_day > today_ ? before.split(made_.first_day) : 0;
    auto const later = has_new_prices ? made_.later_edition_from : std::nullopt;
    auto const end = later && *later > today_ ? before.split(*later) : before.periods.size();
    auto const first_scheduled = static_cast<std::size_t>(
        std::ranges::find(before.periods, true, &fare_period::is_own) - before.periods.begin() + 1);
    auto after = before;
    // The latest goes first, with all that prices may refer to.
    for (auto i = before.periods.size(); i-- > 0;) {
      auto const is_covered = has_new_prices && first <= i && i < end;
      after.periods[i].tables =
          tables_after(before.periods[i], is_covered ? source.get() : nullptr);
      auto const next = after.catalog_in(i, made_.bundle);
      auto with = merge_of(before.catalog_in(i, in_force_), is_covered);
      if (i < before.latest()) {
        with.last_day = before.periods[i].last_day;
        std::erase_if(with.records,
                      [](auto const& each) { return !is_price_table(each.first.first); });
      }
      if (is_covered && request_.keeps_edits()) {
        for (auto j = std::max(i, first_scheduled); j < end; ++j) {
          hold_until_scheduled(with, before.catalog_in(j, in_force_), next);
        }
      }
      auto merged = merged_entities(next, with, made_.report);
      after.set(i, merged);
      after.periods[i].is_own = before.periods[i].is_own && request_.keeps_edits();
      if (i == before.latest()) made_.bundle = std::move(merged);
    }
    made_.bundle = after.stored_in(made_.bundle, today_);
    if (first > 0 &&
        !have_same_price_tables(*after.periods[first - 1].tables, *after.periods[first].tables)) {
      made_.report.note(
          {"", 0, "fares_dated", "the new prices apply from " + to_text(made_.first_day)});
    }
  }

  // A period's tables in the new timetable, but for those that the source has for it.
  std::shared_ptr<tariff const> tables_after(fare_period const& period,
                                             tariff const* source) const {
    if (source != nullptr) {
      auto const dated =
          std::ranges::lower_bound(source->earlier, period.last_day, {}, &fare_period::last_day);
      if (dated != source->earlier.end()) return dated->tables;
    }
    auto tables = *period.tables;
    follow_routes(tables, *in_force_.schedule, *made_.bundle.schedule);
    auto const take = [&](auto table, std::string_view file) {
      if (source != nullptr && made_.supplied.contains(file)) tables.*table = source->*table;
    };
    take(&tariff::pairs, "fares.csv");
    take(&tariff::rates, "rates.csv");
    take(&tariff::bands, "bands.csv");
    take(&tariff::areas, "area_fares.csv");
    return price_tables_of(tables);
  }

  // A feed cannot date its fares. One that brings the price of a scheduled change must not start it
  // early, nor take it out of the operator's hands.
  static void hold_until_scheduled(entity_merge& with,
                                   catalog_bundle scheduled,
                                   catalog_bundle imported) {
    auto const renamed = renamed_entities{scheduled, imported};
    auto const planned = base_catalog{std::move(scheduled)};
    auto const current = base_catalog{with.in_force};
    auto const next = base_catalog{std::move(imported)};
    for (auto const& [name, record] : planned.source()) {
      if (!is_price_table(name.first)) continue;
      auto const& of = collection_named(name.first);
      auto const value = of.read(planned, name.second);
      auto const is_own = json_text_of(value) != record.json || !record.replaced.empty();
      if (!is_own) continue;
      auto const key = renamed(of, name.second);
      auto kept = of.read(current, name.second);
      if (value == of.read(next, key)) {
        with.records.try_emplace(name, source_value{json_text_of(kept)});
        with.held.emplace(name, std::move(kept));
      } else if (name.first == "fares" && value && !kept) {
        // The feed has this ride's price as an area fare, which may cover other rides too.
        auto const was = fare_hidden_by(current.bundle, name.second);
        auto const now = fare_hidden_by(next.bundle, key);
        if (was && now && was != now && value->at("amount") == count(*now)) {
          kept = value;
          (*kept)["amount"] = count(*was);
          with.records.try_emplace(name);
          with.held.emplace(name, std::move(kept));
        }
      }
    }
  }

  entity_merge merge_of(catalog_bundle in_force, bool has_source_prices) const {
    auto out = entity_merge{
        .in_force = std::move(in_force), .records = {}, .supplied = {}, .today = today_};
    if (request_.keeps_edits()) {
      auto const base = base_catalog{out.in_force};
      out.records = base.source();
      if (request_.format == feed_format::gtfs) add_unrecorded_prices(base, out.records);
    }
    if (made_.is_same_source) {
      out.supplied = made_.supplied;
      if (request_.format == feed_format::native)
        out.supplied.insert({"stations.csv", "routes.csv"});
      if (!has_source_prices) std::erase_if(out.supplied, is_price_file);
    }
    return out;
  }

  import_request const& request_;
  catalog_bundle const& in_force_;
  imported_bundle& made_;
  service_day today_;
};

}  // namespace

imported_bundle merged_import(import_request const& request,
                              catalog_bundle const* base,
                              import_progress const& progress) {
  auto made = import_bundle(request, base, progress);
  if (base != nullptr && !request.replaces_all) {
    import_merger{request, *base, made}.merge();
  }
  return made;
}

}  // namespace chepiao
