#include "retail/order_notices/order_words.h"

#include <algorithm>

#include <fmt/format.h>

#include "platform/i18n/local_format.h"
#include "platform/i18n/translator.h"
#include "sales/journeys/leg_title.h"
#include "sales/live_catalog/offset_at.h"

namespace chepiao {
namespace {

// The legs of these tickets as they run now; without tickets, waitlisted_leg().
std::vector<leg_facts> legs_of(order_view const& order,
                               ticket_mask tickets,
                               std::optional<departure_id> departure = {}) {
  auto out = std::vector<leg_facts>{};
  for (auto i = std::size_t{0}; i < order.routes.size(); ++i) {
    if (tickets.has(i)) {
      out.push_back(order.routes[i].current());
    }
  }
  if (order.tickets.empty() && order.waits_for && !order.waits_for->wishes.empty()) {
    out.push_back(waitlisted_leg(order.waits_for->wishes, departure));
  }
  return out;
}

std::string train_and_stations(timetable const& schedule,
                               leg_facts const& leg,
                               outbound::language language) {
  auto const name_of = [&](leg_end const& end) {
    return translator{language}.place(end.station.name, end.station.name_en);
  };
  return fmt::format("{} {} – {}", leg_title(schedule, leg), name_of(leg.from), name_of(leg.to));
}

}  // namespace

std::string journey_of(timetable const& schedule,
                       leg_facts const& leg,
                       outbound::language language) {
  if (leg.numbers.empty()) {
    return numeric_date(leg.departure.day, language);
  }
  return train_and_stations(schedule, leg, language) + ", " +
         numeric_time(leg.from.at, leg.from.utc_offset, language);
}

std::string local_journey(timetable const& schedule,
                          leg_facts const& leg,
                          outbound::language language) {
  if (leg.numbers.empty()) {
    return local_date(leg.departure.day, language);
  }
  return train_and_stations(schedule, leg, language) +
         (language == outbound::language::zh ? "，" : ", ") +
         local_time(leg.from.at, leg.from.utc_offset, language);
}

std::string short_journey(timetable const& schedule,
                          leg_facts const& leg,
                          outbound::language language) {
  if (leg.numbers.empty()) {
    return local_date(leg.departure.day, language);
  }
  return short_time(leg.from.at, leg.from.utc_offset, language) + " " +
         train_and_stations(schedule, leg, language);
}

leg_facts waitlisted_leg(std::span<waiting_wish const> choices,
                         std::optional<departure_id> departure) {
  auto const named = std::ranges::find_if(
      choices, [&](waiting_wish const& each) { return each.departure == departure; });
  auto const& choice = named == choices.end() ? choices.front() : *named;
  return choice.leg.value_or(
      leg_facts{.departure = choice.departure, .numbers = {}, .kind = {}, .from = {}, .to = {}});
}

std::string journey_of(timetable const& schedule,
                       order_view const& order,
                       ticket_mask tickets,
                       outbound::language language,
                       std::optional<departure_id> departure) {
  auto legs = std::vector<std::string>{};
  for (auto const& each : legs_of(order, tickets, departure)) {
    auto leg = journey_of(schedule, each, language);
    if (std::ranges::find(legs, leg) == legs.end()) {  // one for all passengers
      legs.push_back(std::move(leg));
    }
  }
  return fmt::format("{}", fmt::join(legs, "; "));
}

std::string deadline_of(timetable const& schedule, order_view const& order, language in) {
  auto const legs = legs_of(order, ticket_mask::all());
  auto const until = order.expires_at;
  return numeric_time(until,
                      legs.empty() || legs.front().numbers.empty()
                          ? schedule.operator_offset(until)
                          : offset_at(schedule, legs.front().from, until),
                      in);
}

}  // namespace chepiao
