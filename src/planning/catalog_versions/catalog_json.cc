#include "planning/catalog_versions/catalog_json.h"

#include <array>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <boost/json.hpp>

#include "platform/base/enum_table.h"
#include "platform/text/hex.h"

namespace chepiao {
namespace {

namespace json = boost::json;

json::array text_list_json(std::vector<std::string> const& texts) {
  auto out = json::array{};
  for (auto const& each : texts) {
    out.emplace_back(each);
  }
  return out;
}

json::value version_or_null(catalog_version number) {
  return number == catalog_version{} ? json::value{} : json::value(std::to_underlying(number));
}

json::object counts_json(impact_counts const& c) {
  return {{"tickets", c.tickets},          {"retimed", c.retimed}, {"fee_free", c.fee_free},
          {"reseated", c.reseated},        {"lost", c.lost},       {"waiting", c.waiting},
          {"waiting_lost", c.waiting_lost}};
}

json::object departure_json(departure_impact const& d) {
  constexpr auto kFates =
      std::to_array<std::string_view>({"runs", "service_removed", "day_removed"});
  auto out = json::object{{"departure_id", to_text(d.departure)},
                          {"train", d.train},
                          {"date", to_text(d.departure.day)},
                          {"fate", enum_entry(kFates, d.becomes)},
                          {"conflict", d.is_conflict()},
                          {"stops_added", text_list_json(d.stops_added)},
                          {"stops_removed", text_list_json(d.stops_removed)},
                          {"largest_shift_seconds", d.largest_shift.count()},
                          {"coaches_changed", d.coaches_changed},
                          {"counts", counts_json(d.counts)}};
  if (!d.new_train.empty()) {
    out["new_train"] = d.new_train;
  }
  if (d.becomes == departure_impact::fate::runs && d.successor != d.departure) {
    out["new_departure_id"] = to_text(d.successor);
  }
  return out;
}

json::object items_json(changed_items const& items) {
  constexpr auto kChanges = std::to_array<std::string_view>({"added", "removed", "changed"});
  auto listed = json::array{};
  for (auto const& each : items.listed) {
    auto item = json::object{{"change", enum_entry(kChanges, each.change)},
                             {"name", each.name},
                             {"key", each.key},
                             {"fields", text_list_json(each.fields)}};
    if (each.amount_before) {
      item["amount_before"] = count(*each.amount_before);
    }
    if (each.amount_after) {
      item["amount_after"] = count(*each.amount_after);
    }
    if (!each.name_en.empty()) {
      item["name_en"] = each.name_en;
    }
    if (each.percent_before) {
      item["percent_before"] = *each.percent_before;
    }
    if (each.percent_after) {
      item["percent_after"] = *each.percent_after;
    }
    listed.push_back(std::move(item));
  }
  return {{"added", items.added},
          {"removed", items.removed},
          {"changed", items.changed},
          {"items", std::move(listed)}};
}

}  // namespace

json::object impact_json(catalog_impact const& impact) {
  auto listed = json::array{};
  for (auto const& each : impact.listed) {
    listed.push_back(departure_json(each));
  }
  return {{"departures", impact.departures},
          {"conflicts", impact.conflicts},
          {"totals", counts_json(impact.totals)},
          {"listed", std::move(listed)}};
}

json::object difference_json(catalog_difference const& d) {
  return {{"network", text_list_json(d.network)},
          {"stations", items_json(d.stations)},
          {"services", items_json(d.services)},
          {"formations", items_json(d.formations)},
          {"fares", items_json(d.fares)},
          {"rules", items_json(d.rules)},
          {"products", items_json(d.products)},
          {"discounts", items_json(d.discounts)},
          {"passenger_types", items_json(d.passenger_types)},
          {"texts", text_list_json(d.texts)}};
}

json::array problems_json(std::span<catalog_problem const> problems) {
  auto out = json::array{};
  for (auto const& each : problems) {
    out.push_back(json::object{{"part", each.part},
                               {"field", each.field},
                               {"code", each.code},
                               {"message", each.message}});
  }
  return out;
}

json::array risks_json(std::span<import_risk const> risks) {
  auto out = json::array{};
  for (auto const& risk : risks) {
    auto changes = json::array{};
    for (auto const& each : risk.listed) {
      changes.push_back(json::object{{"detail", each.en}, {"detail_zh", each.zh}});
    }
    out.push_back(json::object{{"kind", name_of(risk.kind)},
                               {"accepted", risk.is_accepted},
                               {"count", risk.count},
                               {"changes", std::move(changes)}});
  }
  return out;
}

json::object version_json(version_info const& info, catalog_version in_force) {
  auto const& origin = info.origin;
  return {{"number", std::to_underlying(info.number)},
          {"parent", version_or_null(info.parent)},
          {"in_force", info.number == in_force},
          {"digest", to_hex(info.digest)},
          {"created_at", to_rfc3339_utc(info.created_at)},
          {"source", name_of(origin.source)},
          {"author", nullptr},
          {"comment", origin.comment},
          {"on_conflict", name_of(info.on_conflict)},
          {"draft", origin.draft.empty() ? json::value{} : json::value(origin.draft)},
          {"restores", version_or_null(origin.restores)}};
}

json::object outcome_json(activation_outcome const& outcome) {
  auto const& version = outcome.version;
  return {
      {"version", version ? json::value(version_json(*version, version->number)) : json::value{}},
      {"impact", impact_json(outcome.impact)},
      {"problems", problems_json(outcome.problems)},
      {"risks", risks_json(outcome.risks)},
      {"unsellable", unsellable_json(outcome.unsellable)},
      {"overridden", text_list_json(outcome.overridden)}};
}

}  // namespace chepiao
