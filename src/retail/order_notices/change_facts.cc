#include "retail/order_notices/change_facts.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "retail/order_notices/order_words.h"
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

void add_times(fact_lists& facts, ticket_route const& route) {
  auto const& now = route.current();
  facts.add("departs", clock_of(now.from.at + route.status.departure_delay, now.from.utc_offset));
  facts.add("arrives", clock_of(expected_arrival(route), now.to.utc_offset));
}

void add_schedule(fact_lists& facts,
                  held_ticket const& ticket,
                  ticket_route const& route,
                  outbound::language language) {
  facts.add("arrives", clock_of(route.current().to.at, route.current().to.utc_offset));
  if (route.changed) {
    facts.add("was", journey_of(route.sold, language));
    facts.add("was_arriving", clock_of(route.sold.to.at, route.sold.to.utc_offset));
  }
  if (ticket.place == ticket_place::seat) {
    facts.add("seats", ticket.coach + " " + ticket.label);
  }
}

void add_delay(fact_lists& facts, ticket_route const& route) {
  add_times(facts, route);
  auto const delay = std::max(route.status.departure_delay, route.status.arrival_delay);
  if (delay > seconds{0}) {
    facts.add("delay", std::to_string(std::chrono::ceil<std::chrono::minutes>(delay).count()));
  }
}

}  // namespace

std::map<std::string, std::string> delay_facts(stored_order const& order) {
  auto facts = fact_lists{};
  for (auto const& route : order.routes) {
    if (route.status.departure_delay > seconds{0}) {
      add_delay(facts, route);
    }
  }
  return facts.joined();
}

std::map<std::string, std::string> change_facts(letter_kind kind,
                                                stored_order const& order,
                                                std::uint64_t tickets,
                                                outbound::language language) {
  if (order.status != order_status::reserved && order.status != order_status::ticketed) {
    return {};
  }
  auto facts = fact_lists{};
  for (auto i = std::size_t{0}; i < order.tickets.size(); ++i) {
    auto const& route = order.routes.at(i);
    // An order gets one message for a catalog version, however many of its trains changed.
    auto const is_meant =
        (tickets >> i & 1U) != 0 || (kind == letter_kind::schedule_changed && route.changed);
    if ((order.refunded >> i & 1U) != 0) {
      continue;
    }
    if (!is_meant) {
      // The delay that causes a missed connection has no message of its own.
      if (kind == letter_kind::connection_missed && route.status.arrival_delay > seconds{0}) {
        facts.add("late_train", journey_of(route.current(), language));
        add_delay(facts, route);
      }
      continue;
    }
    facts.add("journey", journey_of(route.current(), language));
    if (kind == letter_kind::schedule_changed) {
      add_schedule(facts, order.tickets[i], route, language);
    } else if (kind == letter_kind::train_delayed || kind == letter_kind::running_again) {
      add_delay(facts, route);
    } else if (kind == letter_kind::connection_missed && route.alternative) {
      facts.add("offer", journey_of(*route.alternative, language));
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
  auto out = facts.joined();
  if (!out.contains("journey")) {
    out.clear();
  }
  return out;
}

}  // namespace chepiao
