#include "agency/service/rail_parameters.h"

#include <algorithm>
#include <array>
#include <span>
#include <utility>

#include <boost/json.hpp>

#include "agency/directory/amount.h"
#include "agency/service/air_reasons.h"
#include "agency/service/rail_options.h"
#include "identity/accounts/form.h"
#include "identity/accounts/personal_text.h"
#include "platform/base/service_day.h"
#include "platform/text/ascii.h"
#include "platform/text/half_width.h"
#include "platform/text/json_fields.h"
#include "platform/text/json_members.h"
#include "platform/text/typed_text.h"
#include "platform/text/utf8.h"

namespace chepiao::api::cloud {
namespace {

constexpr auto kTextMax = std::size_t{200};
constexpr auto kPassengersMax = std::size_t{9};

enum class shape : std::uint8_t {
  text,
  station,
  day,
  pnr,
  office,
  passengers,
  amount,
  amount_or_zero,
  code,
  segment,
  contact,
  flag,
  train_types
};

struct parameter {
  std::string_view name;
  shape is = shape::text;
  bool is_needed = true;
};

constexpr auto kFrom = parameter{"from", shape::station};
constexpr auto kTo = parameter{"to", shape::station};
constexpr auto kDate = parameter{"date", shape::day};
constexpr auto kPnr = parameter{"pnr", shape::pnr};
constexpr auto kPassengers = parameter{"passengers", shape::passengers};
constexpr auto kTypesOfTrain = parameter{"trainTypes", shape::train_types, false};
constexpr auto kMaxFare = parameter{"maxFare", shape::amount, false};
// A change or a discounted ticket may be free.
constexpr auto kMostToPay = parameter{"maxFare", shape::amount_or_zero, false};
constexpr auto kProduct = parameter{"product", shape::code, false};
// Which of the user's offices does it.
constexpr auto kOffice = parameter{"office", shape::office, false};

constexpr auto kQuery = std::array{kFrom,
                                   kTo,
                                   kDate,
                                   parameter{"train", shape::text, false},
                                   parameter{"class", shape::text, false},
                                   kTypesOfTrain,
                                   kMaxFare,
                                   kOffice};
constexpr auto kBook = std::array{kFrom,
                                  kTo,
                                  kDate,
                                  parameter{"train"},
                                  parameter{"class"},
                                  kTypesOfTrain,
                                  kPassengers,
                                  parameter{"contact", shape::contact, false},
                                  kProduct,
                                  parameter{"promoCode", shape::code, false},
                                  kOffice};
constexpr auto kChange = std::array{kPnr,
                                    kFrom,
                                    kTo,
                                    kDate,
                                    parameter{"train"},
                                    parameter{"class"},
                                    kProduct,
                                    parameter{"passengers", shape::passengers, false},
                                    parameter{"segment", shape::segment, false},
                                    kMostToPay,
                                    kOffice};
constexpr auto kOfBooking = std::array{kPnr, kOffice};
constexpr auto kCancel = std::array{kPnr, parameter{"refund", shape::flag, false}, kOffice};
constexpr auto kOfPassengers = std::array{kPnr, kPassengers, kOffice};
constexpr auto kTicket = std::array{kPnr, kMostToPay, kOffice};
constexpr auto kAuthorize = std::array{kPnr, parameter{"office", shape::office}};

std::span<parameter const> parameters_of(agency::task_type type) {
  switch (type) {
    case agency::task_type::query_av:
      return kQuery;
    case agency::task_type::book_pnr:
      return kBook;
    case agency::task_type::cancel_passenger:
      return kOfPassengers;
    case agency::task_type::issue_ticket:
      return kTicket;
    case agency::task_type::authorize_pnr:
      return kAuthorize;
    case agency::task_type::change_ticket:
      return kChange;
    case agency::task_type::cancel_pnr:
      return kCancel;
    case agency::task_type::extract_pnr:
    case agency::task_type::extract_ticket_no:
      break;
  }
  return kOfBooking;
}

bool is_station(std::string_view text) {
  return text.size() == 3 && std::ranges::all_of(text, [](char c) { return c >= 'A' && c <= 'Z'; });
}

bool has_type(std::string_view train, std::string_view types) {
  return train.empty() || types.empty() ||
         types.contains(is_digit(train.front()) ? '0' : upper_case(train).front());
}

bool fits(shape wanted, std::string_view text) {
  switch (wanted) {
    case shape::station:
      return is_station(text);
    case shape::day:
      return parse_service_day(text).has_value();
    case shape::pnr:
      return agency::locator::parse_rail(text).has_value();
    case shape::office:
      return agency::office_no::parse(text).has_value();
    case shape::amount:
      return offices::amount_in(text) > agency::fine_units{};
    case shape::amount_or_zero:
      return offices::amount_in(text) >= agency::fine_units{};
    case shape::train_types:
      return std::ranges::all_of(text, [](char c) { return is_upper(c) || c == '0'; });
    case shape::text:
    case shape::passengers:
    case shape::code:
    case shape::segment:
    case shape::contact:
    case shape::flag:
      break;
  }
  return true;
}

result<boost::json::value> read_passenger(agency::task_type type,
                                          boost::json::value const& given,
                                          std::string path) {
  auto const fields = TRY(json_fields::of(given, std::move(path)));
  TRY(type == agency::task_type::book_pnr
          ? fields.only({"name", "idNo", "idType", "type", "extras"})
          : fields.only({"name", "idNo", "idType"}));
  auto const name = TRY(personal_text(fields, "name"));
  auto out = boost::json::object{{"name", TRY(normal_name(name, fields.path_of("name")))}};
  for (auto const* optional : {"idNo", "idType"}) {
    if (fields.has(optional)) {
      // The host ignores case. Changing it here would change the digest of a repeated request.
      auto const typed = TRY(personal_text(fields, optional));
      out[optional] = TRY(normal_line(compact_number(typed), fields.path_of(optional)));
    }
  }
  TRY(read_passenger_options(fields, out));
  return out;
}

result<boost::json::value> read_passengers(agency::task_type type, json_fields const& fields) {
  auto const* const list = TRY(fields.list("passengers", 1, kPassengersMax));
  auto out = boost::json::array{};
  for (auto i = std::size_t{0}; i < list->size(); ++i) {
    out.push_back(TRY(read_passenger(type, (*list)[i], path_in(fields.path_of("passengers"), i))));
  }
  TRY(put_infants_last(out, fields.path_of("passengers")));
  return out;
}

result<void> only_known(std::span<parameter const> known,
                        boost::json::object const& given,
                        json_fields const& fields) {
  for (auto const& each : given) {
    auto const name = std::string_view{each.key()};
    if (name != "kind" && std::ranges::find(known, name, &parameter::name) == known.end()) {
      return refuse(refusal_code::invalid_field, fields.path_of(utf8_prefix(name, 64)));
    }
  }
  return {};
}

void note(task_parameters& order, parameter const& which, std::string_view text) {
  if (which.is == shape::pnr) {
    order.pnr = agency::locator::parse_rail(text);
  } else if (which.is == shape::office && !which.is_needed) {
    order.office = agency::office_no::parse(text);
  } else if (which.is == shape::amount || which.is == shape::amount_or_zero) {
    order.fare_most = offices::amount_in(text);
  }
}

// The normal form of one parameter.
result<boost::json::value> read_rail_parameter(agency::task_type type,
                                               parameter const& which,
                                               boost::json::object const& given,
                                               json_fields const& fields) {
  auto const path = fields.path_of(which.name);
  if (which.is == shape::passengers) return read_passengers(type, fields);
  if (which.is == shape::code) return read_offer_code(given.at(which.name), path);
  if (which.is == shape::segment) return read_segment_number(given.at(which.name), path);
  if (which.is == shape::flag) return read_task_flag(given.at(which.name), path);
  if (which.is == shape::contact) {
    auto const typed = TRY(personal_text(fields, which.name));
    return boost::json::value(TRY(normal_line(half_width(typed), path)));
  }
  auto const text = TRY(fields.text(which.name, kTextMax));
  if (!fits(which.is, text)) return refuse(refusal_code::invalid_field, path);
  return boost::json::value(text);
}

}  // namespace

result<task_parameters> read_rail_parameters(agency::task_type type,
                                             boost::json::object const& given,
                                             std::string const& prefix) {
  auto const fields = json_fields{given, prefix};
  auto const known = parameters_of(type);
  TRY(only_known(known, given, fields));
  auto out = task_parameters{};
  auto written = boost::json::object{};
  for (auto const& each : known) {
    if (!each.is_needed && !fields.has(each.name)) {
      continue;
    }
    written[each.name] = TRY(read_rail_parameter(type, each, given, fields));
    auto const text = string_at(written, each.name);
    note(out, each, text);
    if (each.is == shape::day) {
      out.departures.push_back({.field = fields.path_of(each.name), .date = std::string{text}});
    }
  }
  if (!has_type(string_at(written, "train"), string_at(written, "trainTypes"))) {
    return refuse_field(field_reason::train_of_other_type, fields.path_of("train"));
  }
  out.needs = features_needed(type, written);
  out.text = boost::json::serialize(written);
  return out;
}

}  // namespace chepiao::api::cloud
