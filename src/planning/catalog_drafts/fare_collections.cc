#include <algorithm>
#include <array>
#include <ranges>
#include <utility>

#include "catalog/fare/fare_names.h"
#include "catalog/timetable/position.h"
#include "planning/catalog_drafts/area_collections.h"
#include "planning/catalog_drafts/catalog_editor.h"
#include "planning/catalog_drafts/collection.h"
#include "planning/catalog_drafts/draft_error.h"
#include "planning/catalog_drafts/draft_view.h"
#include "planning/catalog_drafts/fare_rules_document.h"
#include "planning/catalog_drafts/fare_tables_collection.h"
#include "planning/catalog_drafts/field_reader.h"
#include "planning/catalog_drafts/passenger_type_collection.h"
#include "platform/base/currency_digits.h"

// The tables of a tariff. Amounts are in minor units.

namespace chepiao {
namespace {

class fare_settings_document final : public collection {
 public:
  fare_settings_document() : collection{{.name = "fare-settings"}} {}

  entity_value read(base_catalog const& base, entity_key const&) const override {
    return boost::json::object{{"assumed", base.has_assumed_prices()},
                               {"rounding_step", base.prices().rounding_step}};
  }

  draft_result<boost::json::object> check(draft_view const&,
                                          entity_key const&,
                                          field_reader const& in) const override {
    TRY(in.only(
        {"assumed", "rounding_step", "currency", "currency_exponent"}));  // two are only shown
    return boost::json::object{{"assumed", TRY(in.flag("assumed", false))},
                               {"rounding_step", TRY(in.number("rounding_step", 1, 1'000'000))}};
  }

  draft_result<void> put(catalog_editor& out,
                         entity_key const&,
                         boost::json::object const& value) const override {
    out.prices().assumed = value.at("assumed").as_bool();
    out.prices().rounding_step = value.at("rounding_step").to_number<std::int32_t>();
    return {};
  }

  void describe(draft_view const& view,
                entity_key const&,
                boost::json::object& out) const override {
    auto const code = text_in(view.find("network", {}).value(), "currency");
    auto money = currency{};
    std::ranges::copy(code.substr(0, money.code.size()), money.code.begin());
    out["currency"] = code;
    out["currency_exponent"] = minor_digits(money);
    out["conditional_fares"] = count_conditional_fares(view.base().prices());
  }
};

// There may be millions of pairs, so they are found by their order in the base.
class pair_fare_collection final : public collection {
 public:
  pair_fare_collection()
      : collection{
            {.name = "fares",
             .key_fields = {"from", "to", "class", "kind"},
             .optional_keys = 1,
             .references = {{"stations", "from"}, {"stations", "to"}, {"classes", "class"}}}} {}

  void each(base_catalog const& base, visitor const& visit) const override {
    auto const& t = base.schedule();
    for (auto const& pair : base.prices().pairs) {
      auto const& from = t.stations[position(pair.from)];
      auto const& to = t.stations[position(pair.to)];
      visit({from.code, to.code, class_code_of(t, pair.place_class), pair.kind},
            from.name + ' ' + to.name);
    }
  }

  entity_value read(base_catalog const& base, entity_key const& key) const override {
    auto const found = indices_of(base, key);
    return found.empty()
               ? entity_value{}
               : boost::json::object{{"amount", count(base.prices().pairs[found.front()].amount)}};
  }

  draft_result<boost::json::object> check(draft_view const&,
                                          entity_key const&,
                                          field_reader const& in) const override {
    return checked_amount(in);
  }

  draft_result<void> put(catalog_editor& out,
                         entity_key const& key,
                         boost::json::object const& value) const override {
    remove(out, key);
    auto const class_id = TRY(out.id_of_class(key[2]));
    out.prices().pairs.push_back({.kind = key[3],
                                  .from = out.id_of_station(key[0]),
                                  .to = out.id_of_station(key[1]),
                                  .place_class = class_id,
                                  .amount = fare_amount_in(value, "amount")});
    return {};
  }

  void remove(catalog_editor& out, entity_key const& key) const override {
    for (auto const index : indices_of(out.base(), key)) {
      out.remove_pair(index);
    }
  }

 private:
  static std::ranges::iota_view<std::size_t, std::size_t> indices_of(base_catalog const& base,
                                                                     entity_key const& key) {
    auto const from = base.schedule().station_by_code(key[0]);
    auto const to = base.schedule().station_by_code(key[1]);
    auto const place_class = base.schedule().class_by_code(key[2]);
    if (!from || !to || !place_class) {
      return {};
    }
    auto const& pairs = base.prices().pairs;
    auto const wanted = pair_fare{key[3], *from, *to, *place_class};
    auto const found = std::ranges::equal_range(pairs, pair_key(wanted), {}, pair_key);
    return std::views::iota(static_cast<std::size_t>(found.begin() - pairs.begin()),
                            static_cast<std::size_t>(found.end() - pairs.begin()));
  }
};

class rate_collection final : public tariff_list_collection<distance_rate> {
 public:
  rate_collection()
      : tariff_list_collection{{.name = "rates",
                                .key_fields = {"class", "kind"},
                                .optional_keys = 1,
                                .references = {{"classes", "class"}}}} {}

  draft_result<boost::json::object> check(draft_view const&,
                                          entity_key const&,
                                          field_reader const& in) const override {
    TRY(in.only({"minor_per_1000_km", "minimum"}));
    return boost::json::object{
        {"minor_per_1000_km", TRY(in.number("minor_per_1000_km", 1, kFareAmountMax))},
        {"minimum", TRY(in.number("minimum", 0, kFareAmountMax, 0))}};
  }

 private:
  std::vector<distance_rate> const& rows(tariff const& t) const override { return t.rates; }
  std::vector<distance_rate>& rows(tariff& t) const override { return t.rates; }

  entity_key key_of(timetable const& t, tariff const&, distance_rate const& row) const override {
    return {class_code_of(t, row.place_class), row.kind};
  }

  boost::json::object value_of(timetable const&, distance_rate const& row) const override {
    return {{"minor_per_1000_km", row.minor_per_1000_km}, {"minimum", count(row.minimum)}};
  }

  draft_result<distance_rate> row_of(catalog_editor& out,
                                     entity_key const& key,
                                     boost::json::object const& value) const override {
    auto const class_id = TRY(out.id_of_class(key[0]));
    return distance_rate{key[1], class_id, value.at("minor_per_1000_km").as_int64(),
                         fare_amount_in(value, "minimum")};
  }
};

class discount_collection final : public tariff_list_collection<passenger_rate> {
 public:
  discount_collection() : tariff_list_collection{{.name = "discounts", .key_fields = {"type"}}} {}

  draft_result<boost::json::object> check(draft_view const&,
                                          entity_key const& key,
                                          field_reader const& in) const override {
    TRY(check_passenger_name(key[0]));
    TRY(in.only({"percent"}));
    return boost::json::object{{"percent", TRY(in.number("percent", 0, 100))}};
  }

 private:
  std::vector<passenger_rate> const& rows(tariff const& t) const override { return t.passengers; }
  std::vector<passenger_rate>& rows(tariff& t) const override { return t.passengers; }

  entity_key key_of(timetable const&, tariff const&, passenger_rate const& row) const override {
    return {passenger_name_of(row.type)};
  }

  boost::json::object value_of(timetable const&, passenger_rate const& row) const override {
    return {{"percent", row.percent}};
  }

  draft_result<passenger_rate> row_of(catalog_editor&,
                                      entity_key const& key,
                                      boost::json::object const& value) const override {
    return passenger_rate{passenger_by_name(key[0]).value(),
                          value.at("percent").to_number<std::int32_t>()};
  }
};

class band_collection final : public tariff_list_collection<band_table> {
 public:
  band_collection()
      : tariff_list_collection{{.name = "bands",
                                .key_fields = {"class", "kind", "berth"},
                                .optional_keys = 2,
                                .references = {{"classes", "class"}}}} {}

  draft_result<boost::json::object> check(draft_view const&,
                                          entity_key const& key,
                                          field_reader const& in) const override {
    if (!key[2].empty() && !berth_by_name(key[2])) {
      return reject_field("berth", "berth must be lower, middle or upper",
                          "berth 应为 lower、middle 或 upper");
    }
    TRY(in.only({"rows"}));
    return json_of(TRY(read_bands(in)));
  }

 private:
  static draft_result<fare_parts> read_parts(field_reader const& row) {
    auto parts = fare_parts{};
    if (!row.has("parts")) {
      parts[fare_part::seat] = minor_units{TRY(row.number("amount", 1, kFareAmountMax))};
      return parts;
    }
    auto const in = TRY(row.nested("parts"));
    TRY(in.only({kFarePartNames[0], kFarePartNames[1], kFarePartNames[2], kFarePartNames[3],
                 kFarePartNames[4]}));
    for (auto i = std::size_t{0}; i < kFareParts; ++i) {
      parts.amounts.at(i) = minor_units{TRY(in.number(kFarePartNames.at(i), 0, kFareAmountMax, 0))};
    }
    auto const total = count(parts.total());
    if (total == 0 || total > kFareAmountMax ||
        TRY(row.number("amount", 1, kFareAmountMax, total)) != total) {
      return row.fail("parts", "must add up to amount", "之和应等于 amount");
    }
    return parts;
  }

  static draft_result<std::vector<fare_band>> read_bands(field_reader const& in) {
    constexpr auto kKmMax = 1'000'000;
    auto out = std::vector<fare_band>{};
    for (auto const& row : TRY(in.objects("rows", 1, 10'000))) {
      TRY(row.only({"km_from", "km_to", "amount", "parts"}));
      auto const from = TRY(row.number("km_from", out.empty() ? 0 : out.back().km_to + 1, kKmMax));
      out.push_back({static_cast<std::int32_t>(from),
                     static_cast<std::int32_t>(TRY(row.number("km_to", from, kKmMax))),
                     TRY(read_parts(row))});
    }
    return out;
  }

  static boost::json::object json_of(std::vector<fare_band> const& bands) {
    auto list = boost::json::array{};
    for (auto const& band : bands) {
      auto parts = boost::json::value{};
      if (band.parts.total() != band.parts[fare_part::seat]) {
        auto& named = parts.emplace_object();
        for (auto i = std::size_t{0}; i < kFareParts; ++i) {
          named[kFarePartNames.at(i)] = count(band.parts.amounts.at(i));
        }
      }
      list.emplace_back(boost::json::object{{"km_from", band.km_from},
                                            {"km_to", band.km_to},
                                            {"amount", count(band.parts.total())},
                                            {"parts", std::move(parts)}});
    }
    return {{"rows", std::move(list)}};
  }

  std::vector<band_table> const& rows(tariff const& t) const override { return t.bands; }
  std::vector<band_table>& rows(tariff& t) const override { return t.bands; }

  entity_key key_of(timetable const& t, tariff const&, band_table const& row) const override {
    auto berth = std::string{};
    for (auto const* const name : {"lower", "middle", "upper"}) {
      berth = berth_by_name(name) == row.berth ? name : berth;
    }
    return {class_code_of(t, row.place_class), row.kind, berth};
  }

  boost::json::object value_of(timetable const&, band_table const& row) const override {
    return json_of(row.rows);
  }

  draft_result<band_table> row_of(catalog_editor& out,
                                  entity_key const& key,
                                  boost::json::object const& value) const override {
    auto bands = TRY(read_bands(field_reader{value}));
    auto const class_id = TRY(out.id_of_class(key[0]));
    return band_table{key[1], class_id, berth_by_name(key[2]), std::move(bands)};
  }
};

}  // namespace

void add_fare_collections(collection_list& all) {
  all.push_back(std::make_unique<fare_settings_document>());
  all.push_back(std::make_unique<pair_fare_collection>());
  all.push_back(std::make_unique<rate_collection>());
  all.push_back(std::make_unique<discount_collection>());
  all.push_back(make_passenger_type_collection());
  add_area_collections(all);
  all.push_back(std::make_unique<band_collection>());
  all.push_back(make_fare_rules_document());
}

}  // namespace chepiao
