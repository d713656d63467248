#include "server/v1/new_order.h"

#include <algorithm>
#include <array>
#include <span>
#include <utility>

#include "catalog/timetable/boarding_day.h"
#include "catalog/timetable/position.h"
#include "identity/accounts/traveller_type.h"
#include "platform/base/enum_table.h"
#include "platform/text/json_text.h"
#include "sales/command/product_refusals.h"
#include "sales/command/refusals.h"
#include "sales/inventory/relay.h"
#include "sales/live_catalog/ride.h"
#include "server/common/json_body.h"
#include "server/common/stretch.h"
#include "server/v1/traveller_body.h"

namespace chepiao::api::v1 {
namespace {

namespace json = boost::json;

constexpr std::size_t kShortBytesMax = 64;
constexpr std::size_t kPlaceBytesMax = 256;
constexpr std::size_t kPassengersReadMax = 64;
constexpr std::size_t kPassengerTextSize = 36;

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
static_assert(kStandingChoices.size() == kEnumCount<standing_choice>);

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

result<extra_request> read_extra(json::value const& value,
                                 std::string const& path,
                                 std::size_t legs) {
  auto const fields = TRY(json_fields::of(value, path));
  TRY(fields.only({"code", "quantity", "legs"}));
  auto out = extra_request{.code = std::string{TRY(fields.text("code", kShortBytesMax))}};
  if (fields.has("quantity")) {
    out.quantity = static_cast<std::uint8_t>(TRY(fields.number("quantity", 1, 9)));
  }
  if (fields.has("legs")) {
    out.legs = 0;
    for (auto const& leg : *TRY(fields.list("legs", 1, kPassengersReadMax))) {
      auto const* const index = leg.if_int64();
      if (index == nullptr || *index < 0 || std::cmp_greater_equal(*index, legs)) {
        return refuse(refusal_code::invalid_field, fields.path_of("legs"));
      }
      out.legs |= std::uint64_t{1} << *index;
    }
  }
  return out;
}

result<passenger_choices> read_choices(json::value const& value,
                                       std::string const& path,
                                       std::size_t legs) {
  constexpr auto kExtrasReadMax = std::size_t{20};
  auto const fields = TRY(json_fields::of(value, path));
  auto out = passenger_choices{.on_lap = fields.has("on_lap") && TRY(fields.flag("on_lap"))};
  if (fields.has("extras")) {
    for (auto const& each : *TRY(fields.list("extras", 0, kExtrasReadMax))) {
      auto extra =
          TRY(read_extra(each, path_in(fields.path_of("extras"), out.extras.size()), legs));
      out.extras.push_back(std::move(extra));
    }
  }
  if (fields.has("pass_id")) {
    out.pass = parse_order_id(TRY(fields.text("pass_id", kShortBytesMax)));
    if (!out.pass) return refuse(refusal_code::unknown_pass, fields.path_of("pass_id"));
  }
  return out;
}

service_day day_of_leg(timetable const& schedule, leg_request const& leg) {
  return boarding_day(*schedule.find(leg.departure.service), leg.departure, leg.from);
}

result<void> check_age(catalog_snapshot const& catalog,
                       traveller const& who,
                       bool on_lap,
                       service_day day,
                       std::string const& path) {
  auto const fits = check_traveller_age(catalog, who, on_lap, day);
  if (!fits) return refuse(fits.error().code, path + '.' + fits.error().field);
  return {};
}

result<void> read_passengers(request_context const& c,
                             new_order& order,
                             std::span<json::value const> list,
                             sale_limits::name_rule names = sale_limits::name_rule::required) {
  for (auto i = std::size_t{0}; i < list.size(); ++i) {
    auto const path = path_in("passengers", i);
    order.travellers.push_back(TRY(read_traveller(c.accounts, c.catalog, list[i], path, names)));
    order.choices.push_back(TRY(read_choices(list[i], path, order.legs.size())));
    for (auto const& leg : order.legs) {
      if (!c.schedule.runs(leg.departure)) continue;
      TRY(check_age(c.catalog, order.travellers.back(), order.choices.back().on_lap,
                    day_of_leg(c.schedule, leg), path));
    }
  }
  return {};
}

passenger_ref passenger_of(known_traveller const& known,
                           traveller const& who,
                           passenger_choices const& choices) {
  return {.passenger = known.passenger,
          .document = known.document_key,
          .type = who.type,
          .on_lap = choices.on_lap,
          .category = who.category,
          .extras = choices.extras,
          .pass = choices.pass};
}

void append_digest_line(std::string& text, passenger_ref const& who) {
  text += '\n';
  append_hex(text, std::to_underlying(who.passenger));
  text += ' ';
  append_hex(text, std::to_underlying(who.document));
  text += ' ';
  append_number(text, std::to_underlying(who.type));
  text += who.on_lap ? " lap" : "";
  if (!who.category.empty()) {
    text += " type ";
    append_quoted(text, who.category);
  }
  for (auto const& extra : who.extras) {
    text += " extra ";
    append_quoted(text, extra.code);
    append_hex(text, extra.legs);
    append_number(text, extra.quantity);
  }
  if (who.pass) {
    text += " pass ";
    append_text(text, *who.pass);
  }
}

}  // namespace

result<new_order> read_new_order(request_context const& c,
                                 json_fields const& fields,
                                 sale_limits::name_rule names) {
  auto const& limits = c.catalog.limits;
  auto const* legs =
      TRY(fields.list("legs", 1, static_cast<std::size_t>(limits.legs_per_order_max)));
  auto const* passengers = TRY(fields.list("passengers", 1, kBodyBytesMax));
  if (passengers->size() > static_cast<std::size_t>(limits.passengers_per_order_max)) {
    return refuse(refusal_code::too_many_passengers, "passengers");
  }
  auto order = new_order{};
  for (auto i = std::size_t{0}; i < legs->size(); ++i) {
    order.legs.push_back(
        TRY(read_leg(c.schedule, (*legs)[i], path_in("legs", i), passengers->size())));
  }
  TRY(read_passengers(c, order, *passengers, names));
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

std::string meaning_of(new_order const& order, std::vector<known_traveller> const& known) {
  auto text = std::string{};
  text.reserve(order.legs_meaning.size() + known.size() * kPassengerTextSize);
  text += order.legs_meaning;
  for (auto i = std::size_t{0}; i < known.size(); ++i) {
    append_digest_line(text, passenger_of(known[i], order.travellers[i], order.choices[i]));
  }
  if (order.accompanies) {
    text += "\nalong ";
    append_text(text, *order.accompanies);
  }
  if (order.promo) {
    text += "\npromo ";
    text += order.promo->code;
  }
  return text;
}

std::string meaning_of(std::vector<passenger_ref> const& party) {
  auto text = std::string{};
  text.reserve(party.size() * kPassengerTextSize);
  for (auto const& who : party) {
    append_digest_line(text, who);
  }
  return text;
}

sales::order_request order_request_of(request_context const& c,
                                      account_id buyer,
                                      new_order order,
                                      std::vector<known_traveller> const& known) {
  auto request = sales::order_request{.order = c.random.next_order_id(c.time.now()),
                                      .account = buyer,
                                      .legs = std::move(order.legs),
                                      .passengers = {},
                                      .accompanies = order.accompanies,
                                      .promo = std::move(order.promo)};
  request.passengers.reserve(known.size());
  for (auto i = std::size_t{0}; i < known.size(); ++i) {
    request.passengers.push_back(passenger_of(known[i], order.travellers[i], order.choices[i]));
  }
  return request;
}

result<leg_request> read_leg(timetable const& schedule,
                             json::value const& value,
                             std::string const& path,
                             std::size_t passengers) {
  auto const fields = TRY(json_fields::of(value, path));
  TRY(fields.only(
      {"departure_id", "from", "to", "class", "seats", "wish", "standing", "relay", "product"}));
  auto const id = TRY(fields.text("departure_id", kShortBytesMax));
  auto const from = TRY(fields.text("from", kPlaceBytesMax));
  auto const to = TRY(fields.text("to", kPlaceBytesMax));
  auto const code = TRY(fields.text("class", kShortBytesMax));
  auto seats = TRY(read_seats(fields, passengers));
  auto leg = TRY(resolve_requested_leg(schedule, {id, from, to, code}, path + '.'));
  leg.seats = std::move(seats);
  TRY(read_places(fields, leg));
  if (fields.has("product")) {
    leg.product = TRY(fields.text("product", kShortBytesMax));
  }
  return leg;
}

result<leg_request> resolve_leg(timetable const& schedule,
                                leg_names const& names,
                                std::string const& prefix) {
  auto const departure = TRY(departure_of(schedule, names.departure, prefix + "departure_id"));
  auto const stops = TRY(stretch_between(schedule, *departure.run, names.from, names.to, prefix));
  auto const class_id = TRY(class_called(schedule, names.place_class, prefix + "class"));
  return leg_request{.departure = departure.id,
                     .from = stops.from,
                     .to = stops.to,
                     .place_class = class_id,
                     .seats = {},
                     .stations = stations_of(*departure.run, stops.from, stops.to)};
}

result<leg_request> resolve_requested_leg(timetable const& schedule,
                                          leg_names const& names,
                                          std::string const& prefix) {
  auto const id = parse_departure_id(names.departure);
  if (id && position(id->service) < schedule.services.size() && !schedule.runs(*id)) {
    return leg_request{.departure = *id, .to = stop_index{1}, .seats = {}};
  }
  return resolve_leg(schedule, names, prefix);
}

std::vector<departure_id> departures_of(std::vector<leg_request> const& legs) {
  return contract::list_of(legs, &leg_request::departure);
}

result<new_order> read_travellers(request_context const& c,
                                  std::vector<leg_request> const& legs,
                                  std::vector<json::value> const& list) {
  auto all = new_order{};
  TRY(read_passengers(c, all, list));
  for (auto const& leg : legs) {
    if (!c.schedule.runs(leg.departure)) continue;
    TRY(check_ages(c.catalog, all, day_of_leg(c.schedule, leg)));
  }
  return all;
}

result<void> check_ages(catalog_snapshot const& catalog, new_order const& all, service_day day) {
  for (auto i = std::size_t{0}; i < all.travellers.size(); ++i) {
    TRY(check_age(catalog, all.travellers[i], all.choices[i].on_lap, day,
                  path_in("passengers", i)));
  }
  return {};
}

async_result<std::vector<passenger_ref>> store_travellers(request_context const& c,
                                                          std::vector<traveller> const& travellers,
                                                          std::vector<passenger_choices> choices) {
  choices.resize(travellers.size());
  auto stored = async_result<std::vector<known_traveller>>::from(
      [&](auto done) { c.accounts.remember(c.caller, travellers, std::move(done)); });
  return std::move(stored).then(
      [travellers, choices](auto const& known) -> result<std::vector<passenger_ref>> {
        auto party = std::vector<passenger_ref>{};
        party.reserve(known.size());
        for (auto i = std::size_t{0}; i < known.size(); ++i) {
          party.push_back(passenger_of(known[i], travellers[i], choices[i]));
        }
        return party;
      });
}

}  // namespace chepiao::api::v1
