#include "agency/service/air_passengers.h"

#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <utility>

#include <boost/json.hpp>

#include "agency/service/air_reasons.h"
#include "identity/accounts/form.h"
#include "platform/text/ascii.h"
#include "platform/text/half_width.h"

namespace chepiao::api::cloud {
namespace {

constexpr auto kAirPassengersMax = std::size_t{99};  // a group booking

result<std::string_view> air_passenger_type(air_fields const& fields) {
  constexpr auto kTypes = std::to_array<std::array<std::string_view, 3>>(
      {{"ADT", "ADULT", "成人"}, {"CHD", "CHILD", "儿童"}, {"INF", "INFANT", "婴儿"}});
  auto const typed = fields.code("type");
  for (auto const& names : kTypes) {
    if (std::ranges::find(names, typed) != names.end()) return names.front();
  }
  return fields.refuse(field_reason::air_passenger_type, "type");
}

result<std::string> air_ticket_number(air_fields const& fields) {
  if (auto const number = parse_ticket_number(fields.text("ticketNo"))) return *number;
  return fields.refuse(field_reason::ticket_number_shape, "ticketNo");
}

result<boost::json::object> read_air_passenger(air_fields const& fields) {
  TRY(fields.only({"name", "type", "birthday", "idType", "idNo", "idExpiry", "nationality",
                   "gender", "phone", "ticketNo"}));
  auto out = boost::json::object{};
  out["name"] = TRY(normal_name(half_width(fields.text("name")), fields.strict().path_of("name")));
  if (fields.has("type")) out["type"] = TRY(air_passenger_type(fields));
  for (auto const* const name : {"idType", "nationality", "gender", "phone"}) {
    if (fields.has(name)) out[name] = TRY(fields.line(name));
  }
  if (fields.has("idNo")) {
    out["idNo"] = TRY(normal_line(fields.code("idNo"), fields.strict().path_of("idNo")));
  }
  for (auto const* const name : {"birthday", "idExpiry"}) {
    if (fields.has(name)) out[name] = TRY(fields.date(name));
  }
  if (fields.has("ticketNo")) out["ticketNo"] = TRY(air_ticket_number(fields));
  return out;
}

}  // namespace

std::optional<std::string> parse_ticket_number(std::string_view typed) {
  constexpr auto kDigits = std::size_t{13};
  constexpr auto kAirlineDigits = std::size_t{3};
  auto number = half_width(typed);
  std::erase_if(number, [](char c) { return c == '-' || kWhitespace.contains(c); });
  if (number.size() != kDigits || !std::ranges::all_of(number, is_digit)) return std::nullopt;
  number.insert(kAirlineDigits, 1, '-');
  return number;
}

result<boost::json::array> read_air_passengers(air_fields const& parameters) {
  auto out = boost::json::array{};
  for (auto const& each : *TRY(parameters.strict().list("passengers", 1, kAirPassengersMax))) {
    auto path = path_in(parameters.strict().path_of("passengers"), out.size());
    if (!each.is_object()) return refuse(refusal_code::invalid_field, std::move(path));
    out.push_back(TRY(read_air_passenger({each.get_object(), std::move(path)})));
  }
  return out;
}

}  // namespace chepiao::api::cloud
