#include "agency/service/rail_options.h"

#include <algorithm>
#include <string_view>

#include <boost/json.hpp>

#include "agency/service/air_reasons.h"
#include "agency/service/numbers.h"
#include "platform/text/ascii.h"
#include "platform/text/json_members.h"

namespace chepiao::api::cloud {
namespace {

constexpr auto kOfferCodeMax = std::size_t{32};
constexpr auto kPassengerExtrasMax = std::size_t{16};
constexpr auto kSegmentNumberMax = 16U;

result<std::string> normal_offer_code(std::string_view typed, std::string const& path) {
  auto const code = trim(typed, " ");
  auto const is_allowed = [](char c) { return is_alnum(c) || c == '-' || c == '_'; };
  if (code.empty() || code.size() > kOfferCodeMax || !std::ranges::all_of(code, is_allowed)) {
    return refuse_field(field_reason::offer_code_shape, path);
  }
  return upper_case(code);
}

bool has_passenger_options(boost::json::value const& passenger) {
  return passenger.as_object().contains("type") || passenger.as_object().contains("extras");
}

}  // namespace

result<boost::json::value> read_offer_code(boost::json::value const& given,
                                           std::string const& path) {
  auto const typed = given.is_string() ? std::string_view{given.get_string()} : "";
  return boost::json::value(TRY(normal_offer_code(typed, path)));
}

result<boost::json::value> read_segment_number(boost::json::value const& given,
                                               std::string const& path) {
  auto const number = number_in(given.is_string() ? std::string{given.get_string()}
                                                  : boost::json::serialize(given));
  if (!number || *number < 1 || *number > kSegmentNumberMax) {
    return refuse_field(field_reason::segment_number, path);
  }
  return boost::json::value(std::to_string(*number));
}

result<boost::json::value> read_task_flag(boost::json::value const& given,
                                          std::string const& path) {
  if (given.is_bool()) return given;
  if (given != "true" && given != "false") return refuse(refusal_code::invalid_field, path);
  return boost::json::value(given == "true");
}

result<void> read_passenger_options(json_fields const& fields, boost::json::object& into) {
  if (fields.has("type")) {
    auto const typed = TRY(fields.text("type", kOfferCodeMax));
    auto const code = TRY(normal_offer_code(typed, fields.path_of("type")));
    into["type"] = code == "ADT" ? "ADULT" : code == "CHD" ? "CHILD" : code;
  }
  if (!fields.has("extras")) {
    return {};
  }
  auto extras = boost::json::array{};
  for (auto const& each : *TRY(fields.list("extras", 0, kPassengerExtrasMax))) {
    extras.push_back(TRY(read_offer_code(each, path_in(fields.path_of("extras"), extras.size()))));
  }
  if (!extras.empty()) {
    into["extras"] = std::move(extras);
  }
  return {};
}

result<void> put_infants_last(boost::json::array& passengers, std::string const& path) {
  auto const has_seat = [](boost::json::value const& each) {
    return string_at(each.as_object(), "type") != "INF";
  };
  auto const infants = std::stable_partition(passengers.begin(), passengers.end(), has_seat);
  return infants == passengers.begin() ? refuse_field(field_reason::infant_alone, path)
                                       : result<void>{};
}

agency::feature_set features_needed(agency::task_type type, boost::json::object const& normal) {
  if (type == agency::task_type::change_ticket) {
    return agency::feature_set_of(agency::terminal_feature::change_ticket);
  }
  if (normal.contains("refund") && normal.at("refund").as_bool()) {
    return agency::feature_set_of(agency::terminal_feature::refund_pnr);
  }
  auto const has_options =
      normal.contains("product") || normal.contains("promoCode") ||
      std::ranges::any_of(array_at(normal, "passengers"), has_passenger_options);
  return has_options ? agency::feature_set_of(agency::terminal_feature::booking_options)
                     : agency::feature_set{};
}

}  // namespace chepiao::api::cloud
