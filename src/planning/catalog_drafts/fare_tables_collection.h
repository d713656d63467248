#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "planning/catalog_drafts/catalog_editor.h"
#include "planning/catalog_drafts/collection.h"
#include "planning/catalog_drafts/draft_error.h"

// What the collections of a tariff's tables share. Amounts are in minor units.

namespace chepiao {

inline constexpr auto kFareAmountMax = std::int64_t{1'000'000'000};

std::string const& class_code_of(timetable const&, place_class_id);
std::string passenger_name_of(passenger_type);
draft_result<void> check_passenger_name(std::string const&);

// No journey is free: elsewhere an amount of 0 means that there is no price.
draft_result<boost::json::object> checked_amount(field_reader const&);
minor_units fare_amount_in(boost::json::object const& value, std::string_view name);

// A short list of the tariff, searched row by row.
template <typename Row>
class tariff_list_collection : public collection {
 public:
  using collection::collection;

  void each(base_catalog const& base, visitor const& visit) const final {
    for (auto const& row : rows(base.prices())) {
      if (auto key = key_of(base.schedule(), base.prices(), row); !key.empty()) {
        visit(std::move(key), {});
      }
    }
  }

  entity_value read(base_catalog const& base, entity_key const& key) const final {
    for (auto const& row : rows(base.prices())) {
      if (may_have_key(base.prices(), row, key) &&
          key_of(base.schedule(), base.prices(), row) == key) {
        return value_of(base.schedule(), row);
      }
    }
    return std::nullopt;
  }

  draft_result<void> put(catalog_editor& out,
                         entity_key const& key,
                         boost::json::object const& value) const final {
    auto made = TRY(row_of(out, key, value));
    auto& all = rows(out.prices());
    auto const first = std::ranges::find_if(all, has_key(out, key));
    if (first == all.end()) {
      all.push_back(std::move(made));
    } else {
      *first = std::move(made);
      all.erase(std::remove_if(first + 1, all.end(), has_key(out, key)), all.end());
    }
    return {};
  }

  void remove(catalog_editor& out, entity_key const& key) const override {
    std::erase_if(rows(out.prices()), has_key(out, key));
  }

 protected:
  auto has_key(catalog_editor& out, entity_key const& key) const {
    return [this, &out, &key](Row const& row) {
      return may_have_key(out.prices(), row, key) &&
             key_of(out.edited_schedule(), out.prices(), row) == key;
    };
  }

 private:
  // A quick test for a list that may be long, since key_of() allocates.
  virtual bool may_have_key(tariff const&, Row const&, entity_key const&) const { return true; }
  virtual std::vector<Row> const& rows(tariff const&) const = 0;
  virtual std::vector<Row>& rows(tariff&) const = 0;
  // Empty for a row that the API does not show.
  virtual entity_key key_of(timetable const&, tariff const&, Row const&) const = 0;
  virtual boost::json::object value_of(timetable const&, Row const&) const = 0;
  virtual draft_result<Row> row_of(catalog_editor&,
                                   entity_key const&,
                                   boost::json::object const&) const = 0;
};

}  // namespace chepiao
