#include "retail/order_notices/push_message.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "platform/base/order_reference.h"
#include "platform/i18n/local_format.h"
#include "retail/order_notices/order_words.h"
#include "retail/order_notices/ticket_conditions.h"
#include "sales/command/expected_times.h"

namespace chepiao {
namespace {

using outbound::letter_kind;

// Collects each fact's distinct values, since passengers share their trains.
class fact_lists {
 public:
  void add(std::string const& name, std::string value) {
    auto& values = lists_[name];
    if (std::ranges::find(values, value) == values.end()) {
      values.push_back(std::move(value));
    }
  }

  std::map<std::string, std::string> joined() const {
    auto out = std::map<std::string, std::string>{};
    for (auto const& [name, values] : lists_) {
      out[name] = fmt::format("{}", fmt::join(values, "; "));
    }
    return out;
  }

 private:
  std::map<std::string, std::vector<std::string>> lists_;
};

void add_times(fact_lists& facts, ticket_route const& route, outbound::language language) {
  auto const& now = route.current();
  facts.add("departs", numeric_time(expected_departure(route), now.from.utc_offset, language));
  facts.add("arrives", numeric_time(expected_arrival(route), now.to.utc_offset, language));
}

void add_schedule(fact_lists& facts,
                  timetable const& schedule,
                  held_ticket const& ticket,
                  ticket_route const& route,
                  outbound::language language) {
  facts.add("arrives",
            numeric_time(route.current().to.at, route.current().to.utc_offset, language));
  if (route.changed) {
    facts.add("was", journey_of(schedule, route.sold, language));
    facts.add("was_arriving", numeric_time(route.sold.to.at, route.sold.to.utc_offset, language));
  }
  if (ticket.place == ticket_place::seat) {
    facts.add("seats", has_coach_number(schedule, ticket) ? ticket.coach + " " + ticket.label
                                                          : ticket.label);
  }
}

void add_delay(fact_lists& facts, ticket_route const& route, outbound::language language) {
  add_times(facts, route, language);
  auto const delay = std::max(route.status.departure_delay, route.status.arrival_delay);
  if (route.status.early_by > seconds{0}) {
    facts.add("early", std::to_string(route.status.early_by / std::chrono::minutes{1}));
  } else if (delay > seconds{0}) {
    facts.add("delay", std::to_string(std::chrono::ceil<std::chrono::minutes>(delay).count()));
  }
}

void add_train_change(fact_lists& facts,
                      timetable const& schedule,
                      letter_kind kind,
                      order_view const& order,
                      ticket_mask tickets,
                      outbound::language language) {
  for (auto i = std::size_t{0}; i < order.tickets.size(); ++i) {
    auto const& route = order.routes.at(i);
    // An order gets one message for a catalog version, however many of its trains changed.
    auto const is_meant =
        tickets.has(i) || (kind == letter_kind::schedule_changed && route.changed);
    if (!is_meant || order.refunded.has(i)) {
      continue;
    }
    facts.add("journey", journey_of(schedule, route.current(), language));
    if (kind == letter_kind::schedule_changed) {
      add_schedule(facts, schedule, order.tickets[i], route, language);
    } else if (kind == letter_kind::train_delayed || kind == letter_kind::running_again) {
      add_delay(facts, route, language);
    } else if (kind == letter_kind::connection_missed && route.alternative) {
      facts.add("offer", journey_of(schedule, *route.alternative, language));
    }
    if (!route.status.departure_platform.empty()) {
      facts.add("platform", route.status.departure_platform);
    }
    if (kind == letter_kind::platform_changed && !route.status.arrival_platform.empty()) {
      facts.add("arrival_platform", route.status.arrival_platform);
    }
    if (route.fee_free &&
        (kind != letter_kind::not_running || order.status == order_status::ticketed)) {
      facts.add("free_order", to_text(order.order));
    }
  }
}

void add_broken_journey(fact_lists& facts,
                        timetable const& schedule,
                        letter_kind kind,
                        party_journey const& journey,
                        outbound::language language) {
  for (auto i = std::size_t{1}; i < journey.legs.size(); ++i) {
    auto const& leg = journey.legs[i];
    auto const& feeder = journey.legs[i - 1].route;
    if (leg.state == leg_state::missed && kind == letter_kind::connection_missed) {
      // The delay that causes a missed connection has no message of its own.
      if (feeder.status.arrival_delay > seconds{0}) {
        facts.add("late_train", journey_of(schedule, feeder.current(), language));
        add_delay(facts, feeder, language);
      }
    } else if (leg.state == leg_state::missed || leg.state == leg_state::unreachable) {
      facts.add("unreachable", journey_of(schedule, leg.route.current(), language));
    }
  }
}

}  // namespace

outbound::letter push_message(booking_update const& update,
                              timetable const& schedule,
                              recipient const& to) {
  auto const& news = update.news.front();
  auto const& order = update.order(news.order);
  auto facts = fact_lists{};
  facts.add("order", to_text(order.order));
  facts.add("reference", to_text(reference_of(update.first_order().order)));
  if (auto const mode = update.common_mode(schedule)) {
    facts.add(outbound::kModeFact, std::string{name_of(*mode)});
  }
  if (outbound::is_train_change(news.kind)) {
    for (auto const& each : update.news) {
      if (each.kind == news.kind) {
        add_train_change(facts, schedule, each.kind, update.order(each.order), each.tickets,
                         to.speaks);
      }
    }
  } else {
    facts.add("until", deadline_of(schedule, order, to.speaks));
    facts.add("amount", printed_money(news.amount, order.money, to.speaks));
  }
  if (news.kind == letter_kind::seats_held && !order.routes.empty() &&
      order.routes.front().status.departure_shift() != seconds{0}) {
    add_delay(facts, order.routes.front(), to.speaks);
  }
  if (!news.left.empty()) {
    facts.add("left_count", std::to_string(news.left.size()));
  }
  for (auto const& journey : update.booking.journeys) {
    add_broken_journey(facts, schedule, news.kind, journey, to.speaks);
  }
  auto out = outbound::letter{to.address, to.speaks, news.kind, facts.joined(), order.expires_at};
  out.facts.try_emplace("journey",
                        journey_of(schedule, order, news.tickets, to.speaks, news.departure));
  return out;
}

}  // namespace chepiao
