#include "server/v1/new_order.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <optional>
#include <utility>

#include "identity/accounts/document.h"
#include "sales/command/refusals.h"
#include "sales/inventory/relay.h"
#include "sales/live_catalog/ride.h"
#include "server/common/json_body.h"
#include "server/common/stretch.h"
#include "server/v1/promo_claim.h"
#include "server/v1/traveller_body.h"

namespace chepiao::api::v1 {
namespace {

namespace json = boost::json;

constexpr std::size_t kShortBytesMax = 64;
constexpr std::size_t kPlaceBytesMax = 256;
constexpr std::size_t kPassengersReadMax = 64;  // beyond: not even counted as too many

template <typename Enum>
struct word {
  std::string_view text;
  Enum value;
};

template <typename Words>
auto one_of(json_fields const& fields, std::string_view name, Words const& words)
    -> result<decltype(words[0].value)> {
  auto const text = TRY(fields.text(name, kShortBytesMax));
  for (auto const& each : words) {
    if (each.text == text) {
      return each.value;
    }
  }
  return refuse(refusal_code::invalid_field, fields.path_of(name));
}

result<std::vector<named_seat>> read_seats(json_fields const& leg, std::size_t passengers) {
  auto seats = std::vector<named_seat>{};
  if (!leg.has("seats")) {
    return seats;
  }
  auto const* list = TRY(leg.list("seats", 0, kPassengersReadMax));
  if (list->size() > passengers) {
    return refuse(refusal_code::invalid_field, leg.path_of("seats"));
  }
  for (auto i = std::size_t{0}; i < list->size(); ++i) {
    auto const fields = TRY(json_fields::of((*list)[i], path_in(leg.path_of("seats"), i)));
    TRY(fields.only({"coach", "seat"}));
    auto const coach = TRY(fields.text("coach", kShortBytesMax));
    auto const label = TRY(fields.text("seat", kShortBytesMax));
    seats.push_back({.coach = std::string{coach}, .label = std::string{label}});
  }
  return seats;
}

constexpr auto kStandingChoices = std::to_array<word<standing_choice>>({
    {"never", standing_choice::never},
    {"if_no_seat", standing_choice::if_no_seat},
    {"only", standing_choice::only},
});

// Which places on the leg would do.
result<void> read_places(json_fields const& fields, leg_request& leg) {
  if (fields.has("wish")) {
    auto const wish = parse_seat_wish(TRY(fields.text("wish", kPlaceBytesMax)));
    if (!wish) return refuse(refusal_code::invalid_field, fields.path_of("wish"));
    leg.wish = *wish;
  }
  if (fields.has("standing")) {
    leg.standing = TRY(one_of(fields, "standing", kStandingChoices));
  }
  if (fields.has("relay")) {
    leg.relay_parts_max = static_cast<std::uint8_t>(
        TRY(fields.number("relay", 1, static_cast<std::int64_t>(kRelayPartsMax))));
  }
  auto const free_choice = leg.wish.is_empty() && leg.standing == standing_choice::never;
  if (!leg.seats.empty() && !(free_choice && leg.relay_parts_max == 1)) {
    return refuse(refusal_code::invalid_field, fields.path_of("seats"));
  }
  return {};
}

result<bool> read_on_lap(json::value const& value, std::string const& path) {
  auto const fields = TRY(json_fields::of(value, path));
  return fields.has("on_lap") ? fields.flag("on_lap") : false;
}

// The day on which the last of the journeys begins.
std::chrono::sys_days last_day(timetable const& schedule, std::vector<leg_request> const& legs) {
  constexpr auto kSecondsPerDay = 86'400;
  auto last = std::int32_t{0};
  for (auto const& leg : legs) {
    auto const& run = *schedule.find(leg.departure.service);
    auto const& at = run.calls[std::to_underlying(leg.from)];
    auto const departs_s = at.departs_s != kNoTime ? at.departs_s : at.arrives_s;
    last = std::max(last, leg.departure.day.days + departs_s / kSecondsPerDay);
  }
  return std::chrono::sys_days{std::chrono::days{last}};
}

// Whoever has another document than a resident's card shows the age on the way.
result<void> check_age(traveller const& who,
                       bool on_lap,
                       std::chrono::sys_days day,
                       std::string const& path) {
  constexpr auto kLapUnder = 6;
  constexpr auto kChildUnder = 14;
  auto const born = birth_date_in(who.document, who.document_number);
  if (!born || who.type != passenger_type::child) {
    return {};
  }
  auto const age = age_on(*born, day);
  if (age >= kChildUnder) return refuse(refusal_code::age_does_not_fit, path + ".type");
  if (on_lap && age >= kLapUnder) return refuse(refusal_code::age_does_not_fit, path + ".on_lap");
  return {};
}

result<void> read_passengers(new_order& order,
                             timetable const& schedule,
                             sale_limits const& limits,
                             identity const& people,
                             json::array const& list) {
  auto const day = last_day(schedule, order.legs);
  for (auto i = std::size_t{0}; i < list.size(); ++i) {
    auto const path = path_in("passengers", i);
    order.travellers.push_back(
        TRY(read_traveller(people, limits.identity_documents, list[i], path)));
    order.on_lap.push_back(TRY(read_on_lap(list[i], path)));
    TRY(check_age(order.travellers.back(), order.on_lap.back(), day, path));
  }
  return {};
}

}  // namespace

result<leg_request> read_leg(timetable const& schedule,
                             json_fields const& fields,
                             std::string const& prefix,
                             std::size_t passengers) {
  auto const id = TRY(fields.text("departure_id", kShortBytesMax));
  auto const from = TRY(fields.text("from", kPlaceBytesMax));
  auto const to = TRY(fields.text("to", kPlaceBytesMax));
  auto const code = TRY(fields.text("class", kShortBytesMax));
  auto seats = TRY(read_seats(fields, passengers));
  auto const departure = TRY(departure_of(schedule, id, fields.path_of("departure_id")));
  auto const stretch = TRY(stretch_between(schedule, *departure.run, from, to, prefix));
  auto const place_class = TRY(class_called(schedule, code, fields.path_of("class")));
  auto leg = leg_request{.departure = departure.id,
                         .from = stretch.from,
                         .to = stretch.to,
                         .place_class = place_class,
                         .seats = std::move(seats),
                         .stations = stations_of(*departure.run, stretch.from, stretch.to)};
  TRY(read_places(fields, leg));
  return leg;
}

result<void> check_ages(std::vector<traveller> const& travellers, service_day day) {
  for (auto i = std::size_t{0}; i < travellers.size(); ++i) {
    TRY(check_age(travellers[i], false, std::chrono::sys_days{std::chrono::days{day.days}},
                  path_in("passengers", i)));
  }
  return {};
}

result<std::vector<traveller>> read_travellers(timetable const& schedule,
                                               sale_limits const& limits,
                                               identity const& people,
                                               std::vector<leg_request> journeys,
                                               json::array const& list) {
  auto all = new_order{};
  all.legs = std::move(journeys);
  TRY(read_passengers(all, schedule, limits, people, list));
  for (auto i = std::size_t{0}; i < all.on_lap.size(); ++i) {
    if (all.on_lap[i]) {
      return refuse(refusal_code::invalid_field, path_in("passengers", i) + ".on_lap");
    }
  }
  return std::move(all.travellers);
}

result<new_order> read_new_order(timetable const& schedule,
                                 sale_limits const& limits,
                                 identity const& people,
                                 http::request const& request) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"legs", "passengers", "accompanies", "quote", "promo_code"}));
  auto order = TRY(read_new_order(schedule, limits, people, fields));
  order.promo_code = TRY(read_promo_code(body));
  return order;
}

result<new_order> read_new_order(timetable const& schedule,
                                 sale_limits const& limits,
                                 identity const& people,
                                 json_fields const& fields) {
  auto const* legs =
      TRY(fields.list("legs", 1, static_cast<std::size_t>(limits.legs_per_order_max)));
  auto const* passengers = TRY(fields.list("passengers", 1, kPassengersReadMax));
  if (passengers->size() > static_cast<std::size_t>(limits.passengers_per_order_max)) {
    return refuse(refusal_code::too_many_passengers, "passengers");
  }
  auto order = new_order{};
  for (auto i = std::size_t{0}; i < legs->size(); ++i) {
    auto const path = path_in("legs", i);
    auto const leg = TRY(json_fields::of((*legs)[i], path));
    TRY(leg.only({"departure_id", "from", "to", "class", "seats", "wish", "standing", "relay"}));
    order.legs.push_back(TRY(read_leg(schedule, leg, path + ".", passengers->size())));
  }
  TRY(read_passengers(order, schedule, limits, people, *passengers));
  if (fields.has("accompanies")) {
    order.accompanies = parse_order_id(TRY(fields.text("accompanies", kShortBytesMax)));
    if (!order.accompanies) return refuse(refusal_code::unknown_order, "accompanies");
  }
  if (fields.has("quote")) {
    order.quote = std::string{TRY(fields.text("quote", kPlaceBytesMax))};
  }
  order.legs_meaning = canonical_text(*legs);
  return order;
}

}  // namespace chepiao::api::v1
