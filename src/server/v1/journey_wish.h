#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/result.h"
#include "platform/base/service_day.h"
#include "platform/http_server/server.h"
#include "server/common/outward_journey.h"
#include "server/common/party_text.h"
#include "server/endpoint/context.h"

// What a search for journeys asks for.

namespace chepiao::api::v1 {

struct journey_places {
  std::vector<station_id> from;
  std::vector<station_id> to;
  service_day day;
};

enum class journey_order : std::uint8_t { departure, arrival, duration, price, changes };

struct journey_wish {
  journey_places places;
  std::size_t changes_max = 0;
  journey_order order = journey_order::departure;
  bool only_available = false;
  std::uint16_t passengers = 1;  // how many seats together must be left to count as available
  // Local times of day at the stations. With arrive_by, places.day is the date of arrival.
  std::optional<std::chrono::minutes> depart_after;
  std::optional<std::chrono::minutes> arrive_by;
  instant not_before{};
  bool child_prices = false;
  sales_channel channel = sales_channel::web;    // whose fares and quotas apply
  std::shared_ptr<checked_party const> party{};  // may be null
  std::vector<chosen_leg> outward{};             // of the party, which its totals include
};

// Most that anybody may ask for.
constexpr std::size_t kJourneyChangesMax = 4;
// More are tried only where these lead nowhere.
constexpr std::size_t kUsualChangesMax = 2;

// Refusals: invalid_field, unknown_station, ambiguous_station, past_date, not_on_sale; those of
// checked_party and outward_route.
result<journey_places> read_journey_places(public_context const&, instant now);
result<journey_wish> read_wish(public_context const&, instant now);

// The refusal of a search, with suggestions for a place that did not resolve.
api_error search_error(public_context const&, refusal const&);

// Does it ask for more than what leaves from one place for another on a day?
bool wishes_more(http::request const&);

// A cache key of all criteria but the date, `depart_after` and `not_before`, as they are spelled: a
// hit needs no look-up of places.
std::string criteria_key(http::request const&);

// The key's part for those two times. It leaves out a `not_before` that excludes no journey of the
// day, so that the returns after different outward journeys share an entry.
std::string earliest_times_key(public_context const&, journey_wish const&);

// The key's part for what has been sold of the outward journey, on which the totals depend.
std::string outward_key(public_context const&, journey_wish const&);

// The first date on which a journey that is listed for this day may leave.
service_day first_leaving_date(public_context const&, journey_wish const&, service_day);

}  // namespace chepiao::api::v1
