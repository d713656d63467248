#include "planning/catalog_drafts/area_collections.h"

#include <algorithm>
#include <set>

#include "catalog/fare/fare_names.h"
#include "catalog/timetable/position.h"
#include "planning/catalog_drafts/draft_error.h"
#include "planning/catalog_drafts/draft_view.h"
#include "planning/catalog_drafts/fare_tables_collection.h"
#include "planning/catalog_drafts/field_reader.h"
#include "planning/catalog_drafts/refusals.h"

namespace chepiao {
namespace {

std::int32_t index_of_area(tariff const& t, std::string const& name) {
  auto const& all = t.areas.areas;
  return name.empty() ? kAnyArea
                      : static_cast<std::int32_t>(std::ranges::find(all, name, &fare_area::name) -
                                                  all.begin());
}

std::string_view name_of_area(tariff const& prices, std::int32_t index) {
  return index < 0 ? std::string_view{} : prices.areas.areas[static_cast<std::size_t>(index)].name;
}

class area_collection final : public tariff_list_collection<fare_area> {
 public:
  area_collection()
      : tariff_list_collection{
            {.name = "areas", .key_fields = {"name"}, .references = {{"stations", "stations"}}}} {}

  draft_result<boost::json::object> check(draft_view const&,
                                          entity_key const&,
                                          field_reader const& in) const override {
    TRY(in.only({"stations"}));
    auto codes = TRY(in.texts("stations", 1, 100'000));
    std::ranges::sort(codes);
    codes.erase(std::ranges::unique(codes).begin(), codes.end());
    return boost::json::object{{"stations", texts_json(codes)}};
  }

  draft_result<void> check_removal(draft_view const& view, entity_key const& key) const override {
    auto const& prices = view.base().prices();
    auto const area = index_of_area(prices, key[0]);
    for (auto const& f : prices.areas.fares) {
      if (!is_plain_area_fare(f) &&
          (f.from == area || f.to == area || std::ranges::count(f.through, area) > 0)) {
        return reject(refusal_code::entity_in_use,
                      "areas/" + key[0] + " is used by fares of the imported feed",
                      "areas/" + key[0] + " 仍被导入的票价使用");
      }
    }
    return {};
  }

  void remove(catalog_editor& out, entity_key const& key) const override {
    auto const area = index_of_area(out.prices(), key[0]);
    auto& tables = out.prices().areas;
    tables.areas.erase(tables.areas.begin() + area);
    auto const renumber = [area](std::int32_t& index) { index -= index > area ? 1 : 0; };
    for (auto& fare : tables.fares) {
      renumber(fare.from);
      renumber(fare.to);
      std::ranges::for_each(fare.through, renumber);
    }
  }

 private:
  std::vector<fare_area> const& rows(tariff const& t) const override { return t.areas.areas; }
  std::vector<fare_area>& rows(tariff& t) const override { return t.areas.areas; }

  entity_key key_of(timetable const&, tariff const&, fare_area const& row) const override {
    return {row.name};
  }

  boost::json::object value_of(timetable const& t, fare_area const& row) const override {
    auto codes = std::set<std::string>{};
    for (auto const id : row.stations) {
      codes.insert(t.stations[position(id)].code);
    }
    return {{"stations", texts_json({codes.begin(), codes.end()})}};
  }

  draft_result<fare_area> row_of(catalog_editor& out,
                                 entity_key const& key,
                                 boost::json::object const& value) const override {
    auto made = fare_area{key[0], {}};
    for (auto const& code : texts_in(value, "stations")) {
      made.stations.push_back(out.id_of_station(code));
    }
    std::ranges::sort(made.stations);
    return made;
  }
};

class area_fare_collection final : public tariff_list_collection<area_fare> {
 public:
  area_fare_collection()
      : tariff_list_collection{
            {.name = "area-fares",
             .key_fields = {"from", "to", "class", "type"},
             .optional_keys = 4,
             .references = {{"areas", "from"}, {"areas", "to"}, {"classes", "class"}}}} {}

  draft_result<boost::json::object> check(draft_view const& view,
                                          entity_key const& key,
                                          field_reader const& in) const override {
    if (!key[3].empty() && !view.find("passenger-types", {key[3]})) {
      TRY(check_passenger_name(key[3]));
    }
    return checked_amount(in);
  }

 private:
  std::vector<area_fare> const& rows(tariff const& t) const override { return t.areas.fares; }
  std::vector<area_fare>& rows(tariff& t) const override { return t.areas.fares; }

  bool may_have_key(tariff const& prices,
                    area_fare const& row,
                    entity_key const& key) const override {
    return has_areas_of(prices, row, key);
  }

  entity_key key_of(timetable const& t, tariff const& prices, area_fare const& row) const override {
    return is_plain_area_fare(row) ? area_fare_key(t, prices, row) : entity_key{};
  }

  boost::json::object value_of(timetable const&, area_fare const& row) const override {
    return {{"amount", count(row.amount)}};
  }

  draft_result<area_fare> row_of(catalog_editor& out,
                                 entity_key const& key,
                                 boost::json::object const& value) const override {
    auto const& all = out.prices().areas.fares;
    auto const old = std::ranges::find_if(all, has_key(out, key));
    auto made = old == all.end() ? area_fare{} : *old;  // with a feed's priority and leg group
    made.from = index_of_area(out.prices(), key[0]);
    made.to = index_of_area(out.prices(), key[1]);
    made.place_class = key[2].empty() ? std::nullopt : std::optional{TRY(out.id_of_class(key[2]))};
    made.passenger = passenger_by_name(key[3]);
    made.category = made.passenger ? "" : key[3];
    made.amount = fare_amount_in(value, "amount");
    return made;
  }
};

}  // namespace

bool is_plain_area_fare(area_fare const& f) {
  return f.from != kUnlistedArea && f.to != kUnlistedArea && f.network == kAnyArea && !f.departs &&
         !f.arrives && f.through.empty();
}

entity_key area_fare_key(timetable const& t, tariff const& prices, area_fare const& f) {
  return {std::string{name_of_area(prices, f.from)}, std::string{name_of_area(prices, f.to)},
          f.place_class ? class_code_of(t, *f.place_class) : "",
          f.passenger ? passenger_name_of(*f.passenger) : f.category};
}

bool has_areas_of(tariff const& prices, area_fare const& f, entity_key const& key) {
  return name_of_area(prices, f.from) == key[0] && name_of_area(prices, f.to) == key[1];
}

void add_area_collections(collection_list& all) {
  all.push_back(std::make_unique<area_collection>());
  all.push_back(std::make_unique<area_fare_collection>());
  add_conditional_fare_collection(all);
}

std::size_t count_conditional_fares(tariff const& prices) {
  return static_cast<std::size_t>(
      std::ranges::count(prices.areas.fares, false, is_plain_area_fare));
}

}  // namespace chepiao
