// The fares of a GTFS feed that depend on lines, times or the areas passed. A draft can change
// their amounts. They are named by their conditions, since a feed's ids change with its editions.

#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "catalog/timetable/lines.h"
#include "planning/catalog_drafts/area_collections.h"
#include "planning/catalog_drafts/draft_view.h"
#include "planning/catalog_drafts/fare_tables_collection.h"
#include "planning/catalog_drafts/field_reader.h"
#include "planning/catalog_drafts/refusals.h"

namespace chepiao {
namespace {

using condition_terms = std::set<std::string>;

void add_line_terms(timetable const& schedule,
                    std::vector<std::string> const& routes,
                    condition_terms& out) {
  for (auto const& id : routes) {
    if (auto const route = schedule.routes.find(id); route != schedule.routes.end()) {
      out.insert(std::string{kLinePrefix} + route->second.line);
    } else if (schedule.routes.empty()) {
      out.insert(id);  // a kind, in a catalog of release 0.1.0
    }
  }
}

// Without dates, which move on with each edition.
void add_time_terms(std::string_view end,
                    std::vector<fare_timeframe> const& frames,
                    condition_terms& out) {
  for (auto const& each : frames) {
    auto weekdays = std::string{};
    for (auto day = 0U; day < 7; ++day) {
      if ((each.days.weekdays & (1U << day)) != 0) weekdays += std::to_string(day + 1);
    }
    out.insert(fmt::format("{}:{}-{} {}", end, clock_time_text(each.from_s),
                           clock_time_text(each.until_s), weekdays));
  }
}

std::string condition_of(timetable const& schedule, area_tables const& areas, area_fare const& f) {
  auto terms = condition_terms{};
  if (f.network >= 0) {
    add_line_terms(schedule, areas.networks[static_cast<std::size_t>(f.network)], terms);
  }
  if (f.departs) add_time_terms("departs", areas.timeframes[*f.departs], terms);
  if (f.arrives) add_time_terms("arrives", areas.timeframes[*f.arrives], terms);
  for (auto const area : f.through) {
    terms.insert("via:" + areas.areas[static_cast<std::size_t>(area)].name);
  }
  if (f.network == kUnlistedArea) terms.insert("other:line");
  if (f.from == kUnlistedArea) terms.insert("other:from");
  if (f.to == kUnlistedArea) terms.insert("other:to");
  return fmt::format("{}", fmt::join(terms, ";"));
}

// Gives the fares their keys, in the order of the table. Those with equal conditions are numbered.
class conditional_keys {
 public:
  conditional_keys(timetable const& schedule, tariff const& prices)
      : schedule_{schedule}, prices_{prices} {}

  entity_key next(area_fare const& fare) {
    auto key = area_fare_key(schedule_, prices_, fare);
    key.push_back(condition_of(schedule_, prices_.areas, fare));
    auto const number = ++seen_[key];
    key.push_back(number > 1 ? std::to_string(number) : "");
    return key;
  }

 private:
  timetable const& schedule_;
  tariff const& prices_;
  std::map<entity_key, int> seen_;
};

std::optional<std::size_t> conditional_index(timetable const& schedule,
                                             tariff const& prices,
                                             entity_key const& key) {
  auto keys = conditional_keys{schedule, prices};
  for (auto i = std::size_t{0}; i < prices.areas.fares.size(); ++i) {
    if (auto const& fare = prices.areas.fares[i];
        !is_plain_area_fare(fare) && has_areas_of(prices, fare, key) && keys.next(fare) == key) {
      return i;
    }
  }
  return std::nullopt;
}

class conditional_fare_collection final : public collection {
 public:
  conditional_fare_collection()
      : collection{{.name = "conditional-fares",
                    .key_fields = {"from", "to", "class", "type", "condition", "number"},
                    .optional_keys = 6,
                    .references = {{"areas", "from"}, {"areas", "to"}}}} {}

  void each(base_catalog const& base, visitor const& visit) const override {
    auto keys = conditional_keys{base.schedule(), base.prices()};
    for (auto const& fare : base.prices().areas.fares) {
      if (!is_plain_area_fare(fare)) visit(keys.next(fare), {});
    }
  }

  entity_value read(base_catalog const& base, entity_key const& key) const override {
    auto const index = conditional_index(base.schedule(), base.prices(), key);
    if (!index) return std::nullopt;
    return boost::json::object{{"amount", count(base.prices().areas.fares[*index].amount)}};
  }

  draft_result<boost::json::object> check(draft_view const& view,
                                          entity_key const& key,
                                          field_reader const& in) const override {
    if (!read(view.base(), key)) return refuse(refusal_code::unknown_entity);
    return checked_amount(in);
  }

  draft_result<void> check_removal(draft_view const&, entity_key const&) const override {
    return refuse(refusal_code::method_not_allowed);
  }

  // The prices of another period may lack the fare.
  draft_result<void> put(catalog_editor& out,
                         entity_key const& key,
                         boost::json::object const& value) const override {
    if (auto const index = conditional_index(out.base().schedule(), out.prices(), key)) {
      out.prices().areas.fares[*index].amount = fare_amount_in(value, "amount");
    }
    return {};
  }
};

}  // namespace

void add_conditional_fare_collection(collection_list& all) {
  all.push_back(std::make_unique<conditional_fare_collection>());
}

}  // namespace chepiao
