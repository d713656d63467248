#include "sim/catalog/random_journey.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <map>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "sim/demand.h"

namespace chepiao::sim::catalog {
namespace {

class journey_source {
 public:
  journey_source(model const& expected, instant now, dice& random)
      : sales_{expected.state()}, plan_{expected.in_force()}, now_{now}, random_{random} {}

  std::optional<drawn_command> sale() {
    auto const roll = random_.below(100);
    if (roll < 16) {
      return hold();
    }
    if (auto payment = roll < 50 ? draw_payment(sales_, plan_, random_) : std::nullopt) {
      return payment;
    }
    auto const chosen = choose_legs();
    return !chosen ? hold() : roll < 88 ? change(*chosen) : refund(*chosen);
  }

  std::optional<drawn_command> disruption() {
    auto const* const order = pick_order(sales_, random_, [&](modelled_order const& o) {
      return std::ranges::any_of(
          o.tickets, [&](modelled_ticket const& t) { return t.is_live && t.latest.to.at > now_; });
    });
    if (order == nullptr) {
      return std::nullopt;
    }
    auto const& t = any_of(order->second.tickets);
    auto const& run = sales_.runs[t.run];
    auto const index = static_cast<stop_index>(random_.below(run.train.stops.size()));
    auto const stop = stop_ref{run.train.station(index), index};
    auto const where = fmt::format("{} at S{}", run.id, std::to_underlying(stop.station));
    auto const roll = random_.below(100);
    if (roll < 75) {
      // The usual connection has 12 minutes, and needs 5.
      static constexpr auto kMinutes = std::array{0, 0, 7, 8, 15, 30, 59, 60, 130, 400};
      auto const delay = seconds{60 * any_of(kMinutes)};
      if (roll < 58 && run.status.skipped.empty()) {
        return drawn_command{report_running{run.id, {{stop, delay, delay}}},
                             fmt::format("delay {} by {} s", where, delay.count())};
      }
      auto const skips = run.status.skipped.empty();
      return drawn_command{report_running{run.id, {{.stop = stop, .is_skipped = skips}}},
                           fmt::format("{} {}", skips ? "skip" : "serve", where)};
    }
    auto others = std::vector<departure_id>{};
    for (auto left = random_.below(3); left > 0; --left) {
      auto const direct = route(t.sold.from.station.id, t.sold.to.station.id,
                                t.latest.from.at - std::chrono::hours{3}, 1, {});
      if (!direct.empty() && direct.front().departure != run.id) {
        others.push_back(direct.front().departure);
      }
    }
    auto const moves = fmt::format("moving to [{}]", fmt::join(others, ","));
    if (roll < 90) {
      return drawn_command{cancel_departure{run.id, others},
                           fmt::format("cancel {}, {}", run.id, moves)};
    }
    auto const& name = any_of(plan_.formations).name;
    return drawn_command{restock_departure{run.id, name, others},
                         fmt::format("restock {} with {}, {}", run.id, name, moves)};
  }

 private:
  // Consecutive legs of one passenger's journey.
  struct chosen_legs {
    order_id booking;
    booking_trips party;  // that passenger first
    std::size_t begin = 0;
    std::size_t end = 0;
  };

  template <typename List>
  auto any_of(List const& list) -> decltype(list[0]) {
    return list[random_.below(list.size())];
  }
  station_id any_station() {
    return static_cast<station_id>(random_.below(plan_.station_names.size()));
  }
  instant hours_after(instant at, std::uint64_t most) {
    return at + seconds{3600 * random_.below(most + 1)};
  }
  instant arrival_of(leg_request const& leg) const {
    return time_on(leg.departure.day,
                   plan_.running(leg.departure)->stops[std::to_underlying(leg.to)].arrives_s);
  }

  // One of the next trains that get nearer to `to`. Stations are numbered along the line.
  std::optional<leg_request> next_leg(station_id from, station_id to, instant after) {
    auto found = std::multimap<instant, leg_request>{};
    for (auto n = std::uint32_t{0}; n < plan_.services.size(); ++n) {
      auto const& train = plan_.services[n];
      auto const boards = train.stop_at(from);
      if (!boards) {
        continue;
      }
      auto leg = leg_request{.departure = {}, .from = *boards, .seats = {}};
      auto reached = from;
      for (auto i = std::size_t{std::to_underlying(*boards)}; i < train.stops.size(); ++i) {
        auto const at = train.stops[i].station;
        if (train.alights(i) && std::min(reached, to) <= at && at <= std::max(reached, to)) {
          reached = at;
          leg.to = static_cast<stop_index>(i);
        }
      }
      leg.stations = station_pair{from, reached};
      for (auto day = 0; day < kDays && reached != from; ++day) {
        leg.departure = {.service = service_id{n}, .day = first_day() + day};
        auto const departs =
            time_on(leg.departure.day, train.stops[std::to_underlying(*boards)].departs_s);
        auto const* const run = sales_.find(leg.departure);
        if (plan_.running(leg.departure) != nullptr && departs >= after &&
            (run == nullptr || !run->is_cancelled())) {
          found.emplace(departs, leg);
        }
      }
    }
    while (found.size() > 1 && random_.percent(20)) {
      found.erase(found.begin());
    }
    return found.empty() ? std::nullopt : std::optional{found.begin()->second};
  }

  // By scheduled times, so a delay may make it impossible. Empty if there is none.
  std::vector<leg_request> route(
      station_id from, station_id to, instant after, std::size_t legs_max, place_class_id in) {
    auto out = std::vector<leg_request>{};
    while (from != to) {
      auto leg = next_leg(from, to, std::max(after, now_));
      if (!leg || out.size() == legs_max) {
        return {};
      }
      leg->place_class = in;
      from = plan_.running(leg->departure)->station(leg->to);
      after = arrival_of(*leg);
      out.push_back(*std::move(leg));
    }
    return out;
  }

  static std::string route_text(std::vector<leg_request> const& legs) {
    auto out = std::string{};
    for (auto const& leg : legs) {
      out += "\n    " + text_of(leg);
    }
    return out;
  }

  static std::string tickets_text(ticket_set const& tickets) {
    auto out = std::string{};
    for (auto const& part : tickets) {
      out += fmt::format(" {} [{}]", part.order, fmt::join(ticket_indices(part.tickets), ","));
    }
    return out;
  }

  std::optional<drawn_command> hold() {
    auto const from = any_station();
    auto const to = any_station();
    auto const in = static_cast<place_class_id>(random_.percent(12) ? 1 : 0);
    auto request = hold_seats{.order = random_.next_order(),
                              .account = account_id{random_.between(1, 20)},
                              .legs = route(from, to, hours_after(now_, 12), kJourneyLegsMax, in),
                              .passengers = draw_party(random_)};
    if (request.legs.empty()) {
      return std::nullopt;
    }
    if (random_.percent(50)) {
      auto const after = hours_after(arrival_of(request.legs.back()), 20);
      std::ranges::move(route(to, from, after, kJourneyLegsMax, in),
                        std::back_inserter(request.legs));
    }
    auto text = fmt::format("hold {} for {}", request.order, request.passengers.size());
    if (request.passengers.size() > 1 && random_.percent(50)) {
      auto& child = request.passengers.back();
      child.type = passenger_type::child;
      child.on_lap = random_.percent(60);
      text += child.on_lap ? ", with an infant" : ", with a child";
    }
    if (random_.percent(40)) {
      request.promo = promo_claim{any_of(journey_promo_codes()).code};
      text += ", code " + request.promo->code;
    }
    text += route_text(request.legs);
    return drawn_command{std::move(request), std::move(text)};
  }

  // Mostly all that is left of a journey, for the whole party.
  std::optional<chosen_legs> choose_legs() {
    auto const wants_remedy = random_.percent(50);
    auto const may_be_changing = random_.percent(20);
    auto const* const order = pick_order(sales_, random_, [&](modelled_order const& o) {
      return o.is_paid && (o.is_notified || !wants_remedy) &&
             (may_be_changing || !sales_.totals_of(o.booking).is_changing) &&
             std::ranges::any_of(o.tickets, [&](modelled_ticket const& t) {
               return !sales_.runs[t.run].is_closed;
             });
    });
    auto party = order == nullptr ? booking_trips{} : sales_.trips_of(order->first);
    if (party.empty()) {
      return std::nullopt;
    }
    std::swap(party.front(), party[random_.below(party.size())]);
    party.resize(random_.percent(12) ? 1 : party.size());
    auto const& trip = party.front();
    auto begin = std::size_t{random_.below(trip.legs.size())};
    auto end = trip.journey_end(begin);
    if (random_.percent(35)) {
      end = random_.between(begin + 1, end);
    } else {
      begin = std::min(trip.first_open(begin, now_), end - 1);
    }
    return chosen_legs{order->second.booking, std::move(party), begin, end};
  }

  // Of everybody who shares the legs from `begin` to `end`.
  static ticket_set tickets_of(chosen_legs const& chosen, std::size_t end, bool with_lost) {
    auto const wanted = std::span{chosen.party.front().legs}.first(end).subspan(chosen.begin);
    auto const train_of = [](trip_leg const& leg) { return std::pair{leg.departure, leg.journey}; };
    auto out = ticket_set{};
    for (auto const& trip : chosen.party) {
      for (auto const& leg : std::ranges::search(trip.legs, wanted, {}, train_of, train_of)) {
        add_to(out, with_lost || !leg.is_lost ? leg.held : order_tickets{});
      }
    }
    return out;
  }

  std::optional<drawn_command> refund(chosen_legs const& chosen) {
    auto const end = random_.percent(40) ? chosen.party.front().legs.size() : chosen.end;
    auto const tickets = tickets_of(chosen, end, false);
    if (tickets.empty()) {
      return std::nullopt;
    }
    return drawn_command{refund_tickets{.order = chosen.booking,
                                        .account = sales_.orders.at(chosen.booking).account,
                                        .tickets = {},
                                        .booking_tickets = ticket_ids_in(tickets)},
                         "refund" + tickets_text(tickets)};
  }

  std::optional<drawn_command> change(chosen_legs const& chosen) {
    auto const& old = chosen.party.front().legs;
    auto const tickets = tickets_of(chosen, chosen.end, true);
    auto const ids = ticket_ids_in(tickets);
    auto const to = random_.percent(12) ? any_station() : old[chosen.end - 1].to;
    auto const ready =
        chosen.begin > 0 && random_.percent(80) ? old[chosen.begin - 1].arrives : now_;
    auto const after = hours_after(ready, random_.percent(60) ? 0 : 24);
    auto const in = random_.percent(12) ? static_cast<place_class_id>(random_.below(kClasses))
                                        : sales_.ticket(ids.front()).held.place_class;
    auto const legs = route(old[chosen.begin].from, to, after, kJourneyLegsMax, in);
    if (legs.empty()) {
      return std::nullopt;
    }
    auto const id = random_.next_order();
    return drawn_command{
        change_tickets{.order = chosen.booking,
                       .account = sales_.orders.at(chosen.booking).account,
                       .tickets = {},
                       .new_order = id,
                       .leg = legs.front(),
                       .booking_tickets = ids,
                       .onward = {legs.begin() + 1, legs.end()}},
        fmt::format("change{} to {}{}", tickets_text(tickets), id, route_text(legs))};
  }

  sales_state const& sales_;
  plan const& plan_;
  instant now_;
  dice& random_;
};

}  // namespace

std::vector<create_promo_code> journey_promo_codes() {
  auto const money = timetable{}.money;
  return {{"TENTH", {.percent_off = 10, .money = money}},
          {"FIXED", {.amount_off = minor_units{1100}, .money = money}},
          {"EARLY", {.percent_off = 25, .money = money, .last_travel_day = first_day() + 1}}};
}

std::optional<drawn_command> draw_journey_sale(model const& expected, instant now, dice& random) {
  return journey_source{expected, now, random}.sale();
}

std::optional<drawn_command> draw_disruption(model const& expected, instant now, dice& random) {
  return journey_source{expected, now, random}.disruption();
}

}  // namespace chepiao::sim::catalog
