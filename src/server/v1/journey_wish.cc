#include "server/v1/journey_wish.h"

#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <utility>

#include <boost/json/parse.hpp>

#include "catalog/timetable/local_dates.h"
#include "platform/base/enum_table.h"
#include "platform/text/append_all.h"
#include "platform/text/json_text.h"
#include "platform/text/scan.h"
#include "sales/command/product_refusals.h"
#include "sales/command/refusals.h"
#include "sales/offer/fares.h"
#include "server/common/place_lookup.h"
#include "server/common/query.h"
#include "server/endpoint/place_suggestions.h"
#include "server/v1/new_order.h"

namespace chepiao::api::v1 {
namespace {

constexpr auto kOrders = std::to_array<std::pair<std::string_view, journey_order>>({
    {"departure", journey_order::departure},
    {"arrival", journey_order::arrival},
    {"duration", journey_order::duration},
    {"price", journey_order::price},
    {"changes", journey_order::changes},
});
static_assert(covers_enum(kOrders));

constexpr auto kYesNo =
    std::to_array<std::pair<std::string_view, bool>>({{"true", true}, {"false", false}});

bool is_option(std::string_view parameter) {
  static constexpr auto kOptions = std::to_array<std::string_view>(
      {"changes", "sort", "only_available", "passengers", "depart_after", "arrive_by", "not_before",
       "child_prices", "channel", "party", "outward"});
  return std::ranges::find(kOptions, parameter) != kOptions.end();
}

result<std::vector<station_id>> stations_at(timetable const& schedule,
                                            http::request const& request,
                                            std::string_view name) {
  return stations_named(schedule, TRY(query_text(request, name)), std::string{name});
}

template <typename Words, typename Value>
result<Value> one_of(http::request const& request,
                     std::string_view name,
                     Words const& words,
                     Value otherwise) {
  auto const text = request.query_value(name);
  if (!text) {
    return otherwise;
  }
  for (auto const& [word, value] : words) {
    if (word == *text) {
      return value;
    }
  }
  return refuse(refusal_code::invalid_field, std::string{name});
}

// HH:MM.
result<std::optional<std::chrono::minutes>> query_time_of_day(http::request const& request,
                                                              std::string_view name) {
  auto const text = request.query_value(name);
  if (!text) {
    return std::nullopt;
  }
  if (text->size() == 5 && (*text)[2] == ':') {
    auto const hour = parse_integer<unsigned>(text->substr(0, 2));
    auto const minute = parse_integer<unsigned>(text->substr(3));
    if (hour && minute && *hour < 24 && *minute < 60) {
      return std::chrono::hours{*hour} + std::chrono::minutes{*minute};
    }
  }
  return refuse(refusal_code::invalid_field, std::string{name});
}

result<instant> query_not_before(http::request const& request) {
  auto const text = request.query_value("not_before");
  auto const parsed = text ? parse_rfc3339(*text) : instant{};
  if (!parsed) {
    return refuse(refusal_code::invalid_field, "not_before");
  }
  return *parsed;
}

result<std::vector<chosen_leg>> read_outward(public_context const& c, std::string_view text) {
  auto error = boost::system::error_code{};
  auto const parsed = boost::json::parse(text, error);
  auto const* const legs = parsed.if_array();
  if (legs == nullptr || legs->empty() ||
      std::cmp_greater_equal(legs->size(), c.catalog.limits.legs_per_order_max)) {
    return refuse(refusal_code::invalid_field, "outward");
  }
  auto out = std::vector<chosen_leg>{};
  for (auto const& each : *legs) {
    auto const path = path_in("outward", out.size());
    auto const leg = TRY(read_leg(c.schedule, each, path, 0));
    if (!c.schedule.runs(leg.departure)) {
      return refuse(refusal_code::unknown_departure, path + ".departure_id");
    }
    auto const* const fare = find_fare(c.catalog.products, leg.product);
    if (fare == nullptr) return refuse(refusal_code::unknown_product, "outward");
    out.push_back({leg.departure, {leg.from, leg.to}, leg.place_class, fare});
  }
  return out;
}

}  // namespace

result<journey_places> read_journey_places(public_context const& c, instant now) {
  auto from = TRY(stations_at(c.schedule, c.request, "from"));
  auto to = TRY(stations_at(c.schedule, c.request, "to"));
  auto const day = TRY(query_day(c.request, "date"));
  if (day < first_search_date(c.schedule, now)) {
    return refuse(refusal_code::past_date, "date");
  }
  if (day - c.schedule.today(now) >= c.catalog.limits.presale_days) {
    return refuse(refusal_code::not_on_sale, "date");
  }
  return journey_places{.from = std::move(from), .to = std::move(to), .day = day};
}

result<journey_wish> read_wish(public_context const& c, instant now) {
  auto out = journey_wish{};
  out.changes_max = TRY(
      query_number(c.request, "changes", {.least = 0, .most = kJourneyChangesMax, .otherwise = 0}));
  out.order = TRY(one_of(c.request, "sort", kOrders, journey_order::departure));
  out.only_available = TRY(one_of(c.request, "only_available", kYesNo, false));
  out.child_prices = TRY(one_of(c.request, "child_prices", kYesNo, false));
  auto const channel = channel_called(c.request.query_value("channel").value_or("web"));
  if (!channel) return refuse(refusal_code::invalid_field, "channel");
  out.channel = *channel;
  auto const most =
      static_cast<std::size_t>(std::max(c.catalog.limits.passengers_per_order_max, 1));
  out.passengers = static_cast<std::uint16_t>(
      TRY(query_number(c.request, "passengers", {.least = 1, .most = most, .otherwise = 1})));
  if (auto const party = c.request.query_value("party")) {
    auto const described = TRY(parse_party(*party, c.catalog.products));
    out.party = TRY(checked_party::of(c.version.rules, out.channel, described));
    out.passengers = static_cast<std::uint16_t>(seats_needed(out.party->buying().members));
  }
  out.depart_after = TRY(query_time_of_day(c.request, "depart_after"));
  out.arrive_by = TRY(query_time_of_day(c.request, "arrive_by"));
  if (out.depart_after && out.arrive_by) {
    return refuse(refusal_code::invalid_field, "arrive_by");
  }
  out.not_before = TRY(query_not_before(c.request));
  if (auto const outward = c.request.query_value("outward")) {
    if (!out.party) return refuse(refusal_code::invalid_field, "party");
    out.outward = TRY(read_outward(c, *outward));
    auto const route = TRY(outward_route({c.version.rules, {out.channel, now}}, c.inventory.seats(),
                                         out.party->buying(), out.outward));
    out.not_before = std::max(out.not_before, route.legs.back().scheduled.arrives);
  }
  out.places = TRY(read_journey_places(c, now));
  return out;
}

api_error search_error(public_context const& c, refusal const& why) {
  return with_suggestions(c.schedule, why, c.request.query_value(why.field).value_or(""));
}

bool wishes_more(http::request const& request) {
  return std::ranges::any_of(request.query, [](auto const& each) { return is_option(each.first); });
}

std::string criteria_key(http::request const& request) {
  auto out = std::string{};
  out.reserve(96);
  for (auto const& [name, value] : request.query) {
    if (name == "depart_after" || name == "not_before") continue;
    if (name == "from" || name == "to" || is_option(name)) {
      out += name;
      append_number(out, value.size());
      out += ':';
      out += value;
    }
  }
  return out;
}

std::string earliest_times_key(public_context const& c, journey_wish const& criteria) {
  auto out = std::string{"after"};
  if (criteria.depart_after) append_number(out, criteria.depart_after->count());
  out += ' ';
  auto const first = first_leaving_date(c, criteria, criteria.places.day);
  if (criteria.not_before >= station_day{c.schedule, criteria.places.from, first}.begin()) {
    append_number(out, criteria.not_before.time_since_epoch().count());
  }
  return out;
}

std::string outward_key(public_context const& c, journey_wish const& criteria) {
  auto out = std::string{};
  for (auto const& each : criteria.outward) {
    append_all(out, "v", c.inventory.seats().version(each.departure), " ");
  }
  return out;
}

service_day first_leaving_date(public_context const& c,
                               journey_wish const& criteria,
                               service_day day) {
  auto const longest = std::chrono::ceil<std::chrono::days>(c.version.plan.rules().duration_max);
  return criteria.arrive_by ? day + -static_cast<int>(longest.count()) : day;
}

}  // namespace chepiao::api::v1
