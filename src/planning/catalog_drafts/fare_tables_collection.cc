#include "planning/catalog_drafts/fare_tables_collection.h"

#include "catalog/fare/fare_names.h"
#include "catalog/timetable/position.h"
#include "planning/catalog_drafts/draft_error.h"
#include "planning/catalog_drafts/field_reader.h"

namespace chepiao {

std::string const& class_code_of(timetable const& schedule, place_class_id id) {
  return schedule.place_classes[position(id)].code;
}

std::string passenger_name_of(passenger_type type) {
  return std::string{passenger_name(type)};
}

draft_result<void> check_passenger_name(std::string const& name) {
  if (!passenger_by_name(name)) {
    return reject_field("type", "type must be adult, child, student or disabled",
                        "type 应为 adult、child、student 或 disabled");
  }
  return {};
}

draft_result<boost::json::object> checked_amount(field_reader const& in) {
  TRY(in.only({"amount"}));
  return boost::json::object{{"amount", TRY(in.number("amount", 1, kFareAmountMax))}};
}

minor_units fare_amount_in(boost::json::object const& value, std::string_view name) {
  return minor_units{value.at(name).as_int64()};
}

}  // namespace chepiao
