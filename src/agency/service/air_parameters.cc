#include "agency/service/air_parameters.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include <boost/json.hpp>

#include "agency/directory/amount.h"
#include "agency/service/air_fields.h"
#include "agency/service/air_passengers.h"
#include "agency/service/air_reasons.h"
#include "agency/service/exact_json.h"
#include "platform/text/ascii.h"
#include "platform/text/half_width.h"
#include "platform/text/json_members.h"

namespace chepiao::api::cloud {
namespace {

namespace json = boost::json;
using agency::task_type;

constexpr auto kSegmentsMax = std::size_t{16};
constexpr auto kAirlineSize = std::size_t{2};

bool is_airline(std::string_view code) {
  return code.size() == kAirlineSize && std::ranges::all_of(code, is_alnum) &&
         std::ranges::any_of(code, is_letter);
}

// One to four digits, and the suffix letter that some extra flights have.
bool is_flight_digits(std::string_view text) {
  constexpr auto kDigitsMax = std::size_t{4};
  text.remove_suffix(!text.empty() && is_letter(text.back()) ? 1 : 0);
  return !text.empty() && text.size() <= kDigitsMax && std::ranges::all_of(text, is_digit);
}

result<std::string> read_airport(air_fields const& fields, std::string_view name) {
  auto code = fields.code(name);
  if (code.size() != 3 || !std::ranges::all_of(code, is_upper)) {
    return fields.refuse(field_reason::airport_shape, name);
  }
  return code;
}

result<void> read_flight(air_fields const& fields, bool needs_flight, json::object& into) {
  auto const airline = fields.code("airline");
  if (fields.has("airline")) {
    if (!is_airline(airline)) return fields.refuse(field_reason::airline_shape, "airline");
    into["airline"] = airline;
  }
  if (!needs_flight && !fields.has("flight")) {
    return {};
  }
  auto flight = fields.code("flight");
  flight.erase(0, flight.starts_with('*') ? 1 : 0);  // availability screens mark code shares so
  if (is_flight_digits(flight)) {
    flight.insert(0, airline);
  }
  auto const carrier = flight.substr(0, kAirlineSize);
  if (!is_airline(carrier) || !is_flight_digits(std::string_view{flight}.substr(kAirlineSize))) {
    return fields.refuse(field_reason::flight_shape, "flight");
  }
  if (!airline.empty() && airline != carrier) {
    return fields.refuse(field_reason::airline_differs, "airline");
  }
  into["airline"] = carrier;
  into["flight"] = flight;
  return {};
}

result<json::object> read_segment(air_fields const& fields, bool needs_flight) {
  auto const from = TRY(read_airport(fields, "from"));
  auto const to = TRY(read_airport(fields, "to"));
  if (from == to) return fields.refuse(field_reason::same_airport, "to");
  auto out = json::object{};
  out["from"] = from;
  out["to"] = to;
  out["date"] = TRY(fields.date("date"));
  TRY(read_flight(fields, needs_flight, out));
  if (fields.has("cabin")) {
    // A booking class such as Y or W1; a cabin's name stays as it was typed.
    auto const cabin = TRY(fields.line("cabin"));
    out["cabin"] = cabin.size() <= 2 ? upper_case(cabin) : cabin;
  }
  return out;
}

result<json::array> read_segments(air_fields const& fields, bool needs_flight) {
  auto out = json::array{};
  if (!fields.has("segments")) {
    out.push_back(TRY(read_segment(fields, needs_flight)));
    return out;
  }
  for (auto const* const name : {"from", "to", "date", "airline", "flight", "cabin"}) {
    if (fields.has(name)) return fields.refuse(field_reason::beside_segments, name);
  }
  for (auto const& each : *TRY(fields.strict().list("segments", 1, kSegmentsMax))) {
    auto path = path_in(fields.strict().path_of("segments"), out.size());
    if (!each.is_object()) return refuse(refusal_code::invalid_field, std::move(path));
    auto const segment = air_fields{each.get_object(), std::move(path)};
    TRY(segment.only({"from", "to", "date", "airline", "flight", "cabin"}));
    out.push_back(TRY(read_segment(segment, needs_flight)));
  }
  return out;
}

result<void> only_air_parameters(task_type type, air_fields const& fields) {
  switch (type) {
    case task_type::query_av:
      return fields.only({"kind", "office", "extra", "from", "to", "date", "airline", "flight",
                          "cabin", "segments", "maxFare"});
    case task_type::book_pnr:
      return fields.only({"kind", "office", "extra", "from", "to", "date", "airline", "flight",
                          "cabin", "segments", "passengers", "contact"});
    case task_type::cancel_passenger:
      return fields.only({"kind", "office", "extra", "pnr", "passengers"});
    case task_type::issue_ticket:
      return fields.only({"kind", "office", "extra", "pnr", "maxFare"});
    case task_type::extract_pnr:
    case task_type::cancel_pnr:
    case task_type::extract_ticket_no:
    case task_type::authorize_pnr:
    case task_type::change_ticket:
      break;
  }
  return fields.only({"kind", "office", "extra", "pnr"});
}

result<void> read_air_journey(task_type type, air_fields const& fields, json::object& into) {
  auto const is_booking = type == task_type::book_pnr;
  into["segments"] = TRY(read_segments(fields, is_booking));
  if (!is_booking) {
    return {};
  }
  auto passengers = TRY(read_air_passengers(fields));
  for (auto& each : passengers) {
    each.get_object().emplace("type", "ADT");
  }
  into["passengers"] = std::move(passengers);
  if (fields.has("contact")) into["contact"] = TRY(fields.line("contact"));
  return {};
}

result<void> read_air_booking(task_type type,
                              air_fields const& fields,
                              task_parameters& out,
                              json::object& into) {
  auto const pnr = fields.code("pnr");
  out.pnr = agency::locator::parse(pnr);
  if (!out.pnr) return fields.refuse(field_reason::air_pnr_shape, "pnr");
  into["pnr"] = pnr;
  if (type == task_type::cancel_passenger) {
    into["passengers"] = TRY(read_air_passengers(fields));
  }
  return {};
}

result<void> read_air_fare_limit(air_fields const& fields,
                                 task_parameters& out,
                                 json::object& into) {
  if (!fields.has("maxFare")) return {};
  auto const limit = offices::amount_in(half_width(fields.text("maxFare")));
  if (!limit || *limit < agency::fine_units{}) {
    return refuse(refusal_code::invalid_field, fields.strict().path_of("maxFare"));
  }
  out.fare_most = limit;
  into["maxFare"] = offices::to_text(*limit);
  return {};
}

void list_air_dates(air_fields const& fields, json::object const& normal, task_parameters& out) {
  auto const& names = fields.strict();
  for (auto const& each : array_at(normal, "segments")) {
    out.departures.push_back(
        {.field = fields.has("segments")
                      ? path_in(names.path_of("segments"), out.departures.size()) + ".date"
                      : names.path_of("date"),
         .date = std::string{string_at(each.get_object(), "date")},
         .airport = std::string{string_at(each.get_object(), "from")}});
  }
  for (auto const& each : array_at(normal, "passengers")) {
    out.birthdays.push_back(
        {.field = path_in(names.path_of("passengers"), out.birthdays.size()) + ".birthday",
         .date = std::string{string_at(each.get_object(), "birthday")}});
  }
}

// An office that is authorized may be of any reservation system: PEK099, BJSCA0123, 7AB2.
bool is_foreign_office(std::string_view code) {
  constexpr auto kSizeMax = std::size_t{10};
  return code.size() >= 3 && code.size() <= kSizeMax && std::ranges::all_of(code, is_alnum);
}

result<void> read_air_office(task_type type,
                             air_fields const& fields,
                             task_parameters& out,
                             json::object& into) {
  auto const is_authorized = type == task_type::authorize_pnr;
  if (!is_authorized && !fields.has("office")) {
    return {};
  }
  auto const code = fields.code("office");
  out.office = is_authorized ? std::nullopt : agency::office_no::parse(code);
  if (is_authorized ? !is_foreign_office(code) : !out.office) {
    return refuse(refusal_code::invalid_field, fields.strict().path_of("office"));
  }
  into["office"] = code;
  return {};
}

// A number beyond the range of a double is read as infinite, and could not be shown as it was sent.
bool has_only_finite_numbers(json::value const& value) {
  if (auto const* const members = value.if_object()) {
    return std::ranges::all_of(
        *members, [](auto const& each) { return has_only_finite_numbers(each.value()); });
  }
  if (auto const* const items = value.if_array()) {
    return std::ranges::all_of(*items, has_only_finite_numbers);
  }
  return !value.is_double() || std::isfinite(value.get_double());
}

// The depth is what a schedule's body leaves for it, so that every way in accepts the same.
bool is_extra(std::string_view text) {
  constexpr auto kBytesMax = std::size_t{32} * 1024;
  auto options = json::parse_options{};
  options.max_depth = 5;
  if (text.size() > kBytesMax) return false;
  auto failed = boost::system::error_code{};
  auto const parsed = json::parse(text, failed, {}, options);
  auto const has_unique_keys = !member_text(with_member("{}", "extra", text), "extra").empty();
  return parsed.is_object() && has_only_finite_numbers(parsed) && has_unique_keys;
}

}  // namespace

result<task_parameters> read_air_parameters(task_type type,
                                            json::object const& given,
                                            std::string_view extra,
                                            std::string const& prefix) {
  auto const fields = air_fields{given, prefix};
  TRY(only_air_parameters(type, fields));
  auto out = task_parameters{};
  auto normal = json::object{};
  normal["kind"] = "air";
  if (type == task_type::query_av || type == task_type::book_pnr) {
    TRY(read_air_journey(type, fields, normal));
  } else {
    TRY(read_air_booking(type, fields, out, normal));
  }
  TRY(read_air_fare_limit(fields, out, normal));
  TRY(read_air_office(type, fields, out, normal));
  list_air_dates(fields, normal, out);
  out.text = json::serialize(normal);
  if (fields.has("extra")) {
    if (!is_extra(extra)) return fields.refuse(field_reason::extra_shape, "extra");
    out.text = with_member(std::move(out.text), "extra", extra);
  }
  return out;
}

}  // namespace chepiao::api::cloud
