#include "server/common/ticket_papers.h"

#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "platform/base/order_reference.h"
#include "platform/text/amount_text.h"
#include "sales/command/expected_times.h"
#include "server/common/leg_facts_text.h"
#include "server/common/order_text.h"
#include "server/common/rail_papers.h"

namespace chepiao::api {
namespace {

// Lengths of the date, and of the hour and minute, in an RFC 3339 time.
constexpr auto kDate = std::size_t{10};
constexpr auto kTime = std::size_t{5};

std::string place_text(held_ticket const& t, paper_language language) {
  auto const zh = language == paper_language::zh;
  switch (t.place) {
    case ticket_place::seat:
      return t.coach + " " + t.label;
    case ticket_place::standing:
      return zh ? "无座" : "standing";
    case ticket_place::lap:
      return zh ? "随成人" : "on a lap";
    case ticket_place::none:
      return zh ? "座位调整中" : "to be seated";
  }
  std::unreachable();
}

// "11:29", and "+1" when that is the day after.
std::string arrival_text(std::string const& left, std::string const& arrived) {
  auto const nights = parse_service_day(arrived.substr(0, kDate)).value_or(service_day{}) -
                      parse_service_day(left.substr(0, kDate)).value_or(service_day{});
  return arrived.substr(kDate + 1, kTime) + (nights > 0 ? fmt::format(" +{}", nights) : "");
}

// 2026-11-23T07:00:00+08:00
std::string local(leg_end const& end, seconds delay = {}) {
  return to_rfc3339(end.at + delay, end.utc_offset);
}

struct printed_station {
  std::string name;        // in the reader's language
  std::string other_name;  // empty if it is the same
};

printed_station printed_names(station_facts const& at, paper_language language) {
  if (at.name_en == at.name) {
    return {.name = at.name, .other_name = {}};
  }
  return language == paper_language::en ? printed_station{at.name_en, at.name}
                                        : printed_station{at.name, at.name_en};
}

// "2026-11-23 07:00 – 11:29"
std::string times_text(leg_facts const& leg, leg_status const& status = {}) {
  auto const leaves = local(leg.from, status.departure_delay);
  auto arrival = leg.to;
  arrival.at = expected_arrival(leg, status);
  return fmt::format("{} {} – {}", leaves.substr(0, kDate), leaves.substr(kDate + 1, kTime),
                     arrival_text(leaves, local(arrival, seconds{})));
}

// What has changed since the sale, a sentence each.
std::vector<std::string> change_notes(ticket_route const& route, paper_language language) {
  auto const zh = language == paper_language::zh;
  auto const& status = route.status;
  auto out = std::vector<std::string>{};
  if (route.changed) {
    out.push_back(fmt::format("{}{} {}",
                              zh ? "时刻已调整。购票时为 " : "Schedule changed. Sold as ",
                              route.sold.numbers.front(), times_text(route.sold)));
  }
  if (status.cancelled) {
    out.emplace_back(zh ? "本次列车已停运" : "This train is cancelled");
  } else if (status.departure_delay > seconds{0} || status.arrival_delay > seconds{0}) {
    out.push_back((zh ? "列车晚点。预计 " : "Delayed. Expected ") +
                  times_text(route.current(), status));
  }
  if (!status.cancelled && !status.departure_platform.empty()) {
    out.push_back((zh ? "站台 " : "Platform ") + status.departure_platform);
  }
  return out;
}

}  // namespace

bool ticket_papers::is_usable(order_view const& order, std::size_t ticket) {
  return ticket < order.tickets.size() && order.status == order_status::ticketed &&
         (order.refunded >> ticket & 1U) == 0;
}

ticket_claims ticket_papers::claims_of(order_view const& order, std::size_t ticket) const {
  auto const& t = order.tickets[ticket];
  auto out =
      ticket_claims{.ticket = {.order = order.order, .index = static_cast<std::uint8_t>(ticket)},
                    .departure = t.departure,
                    .service = {},
                    .from = {},
                    .to = {},
                    .place_class = {},
                    .coach = t.coach,
                    .label = t.label,
                    .passenger = std::to_underlying(t.type)};
  auto const of = std::size_t{std::to_underlying(t.place_class)};
  if (of < schedule.place_classes.size()) {
    out.place_class = schedule.place_classes[of].code;
  }
  if (auto const& leg = order.routes.at(ticket).current(); is_known(leg)) {
    out.departs_at = leg.from.at;
    out.service = leg.numbers.front();
    out.from = leg.from.station.code;
    out.to = leg.to.station.code;
  }
  return out;
}

std::string ticket_papers::barcode(order_view const& order,
                                   std::size_t ticket,
                                   barcode_form form) const {
  auto const claims = claims_of(order, ticket);
  if (form == barcode_form::compact) {
    return seal.seal(claims);
  }
  auto const written = rail_ticket_of(schedule, order, ticket);
  auto out = std::string{};
  for (auto const b : written ? rail.seal(*written, claims) : std::vector<std::byte>{}) {
    out += static_cast<char>(b);
  }
  return out;
}

paper_order ticket_papers::printed(order_view const& order,
                                   paper_language language,
                                   barcode_form form) const {
  auto out = paper_order{.number = to_text(order.order),
                         .operator_name = operator_name,
                         .tickets = {},
                         .is_test = order.is_test,
                         .reference = to_text(reference_of(order.order))};
  for (auto i = std::size_t{0}; i < order.tickets.size(); ++i) {
    auto const& t = order.tickets[i];
    auto const& route = order.routes.at(i);
    auto const& leg = route.current();
    if (!is_usable(order, i) || !is_known(leg)) {
      continue;
    }
    auto const leaves = local(leg.from);
    // A later timetable may have fewer classes.
    auto const index = std::size_t{std::to_underlying(t.place_class)};
    auto const of =
        index < schedule.place_classes.size() ? schedule.place_classes[index] : place_class{};
    auto const who = readable(people, t.passenger);
    auto const origin = printed_names(route.sold.from.station, language);
    auto const destination = printed_names(route.sold.to.station, language);
    out.tickets.push_back(
        {.number = to_text(ticket_id{order.order, static_cast<std::uint8_t>(i)}),
         .service = leg.numbers.front(),
         .from = origin.name,
         .to = destination.name,
         .from_other = origin.other_name,
         .to_other = destination.other_name,
         .date = leaves.substr(0, kDate),
         .departs = leaves.substr(kDate + 1, kTime),
         .arrives = arrival_text(leaves, local(leg.to)),
         .place_class = language == paper_language::zh ? of.name_zh : of.name_en,
         .place = place_text(t, language),
         .passenger = who ? who->name : "",
         .document = who ? who->masked_number : "",
         .price = std::string{order.money.text()} + " " + amount_text(t.price, order.money),
         .barcode = barcode(order, i, form),
         .departs_at = leg.from.at + route.status.departure_delay,
         .arrives_at = expected_arrival(route),
         .changes = change_notes(route, language)});
  }
  return out;
}

}  // namespace chepiao::api
