#include "sim/catalog/activation_check.h"

#include <algorithm>
#include <chrono>
#include <set>
#include <utility>

#include "sim/demand.h"

namespace chepiao::sim::catalog {
namespace {

std::vector<station_id> stations_on(service_plan const& train) {
  auto out = std::vector<station_id>{};
  for (auto const& stop : train.stops) {
    out.push_back(stop.station);
  }
  return out;
}

bool has_loop(service_plan const& train) {
  auto const stations = stations_on(train);
  return std::set(stations.begin(), stations.end()).size() < stations.size();
}

std::vector<station_id> stations_shared(service_plan const& train, service_plan const& with) {
  auto out = stations_on(train);
  std::erase_if(out, [&](station_id at) { return !with.stop_at(at); });
  return out;
}

// Whether each station stands for one stop, and the stations that stay keep their order.
bool is_unambiguous(service_plan const& was, service_plan const& is) {
  return !has_loop(was) && !has_loop(is) && stations_shared(was, is) == stations_shared(is, was);
}

// Whether all stops stay as they were, whatever is added between them, loops included.
bool only_adds_stops(service_plan const& was, service_plan const& is) {
  auto next = was.stops.begin();
  for (auto const& stop : is.stops) {
    next += next != was.stops.end() && *next == stop ? 1 : 0;
  }
  return next == was.stops.end();
}

bool is_clearly_the_same_train(service_plan const& was, service_plan const& is) {
  auto const shared = stations_shared(was, is).size();
  auto const most = std::max(was.stops.size(), is.stops.size());
  return was.stops == is.stops || (is_unambiguous(was, is) && shared >= 3 && shared + 1 >= most);
}

// A run has no arrival at its first stop, and no departure from its last.
bool has_same_run(service_plan a, service_plan b) {
  for (auto* const train : {&a, &b}) {
    train->stops.front().arrives_s = train->stops.back().departs_s = 0;
  }
  return a.number == b.number && a.stops == b.stops;
}

bool keeps_seat(modelled_ticket const& was, modelled_ticket const& is) {
  return was.held.coach == is.held.coach && was.held.label == is.held.label;
}

class activation_checker {
 public:
  explicit activation_checker(finished_activation const& done) : done_{done} {}

  impact_counts run() {
    for (auto n = std::size_t{0}; n < done_.before.runs.size(); ++n) {
      check_run(n);
    }
    for (auto const& [id, order] : done_.before.orders) {
      check_order(id, order, done_.after.orders.at(id));
    }
    return counts_;
  }

 private:
  // A departure that has set out, by its old or its new times, need not follow.
  bool must_follow(std::size_t n) const {
    auto const& was = done_.before.runs[n];
    auto const* const train = done_.next.running(done_.after.runs[n].id);
    return !was.is_closed && was.starts() > done_.ended &&
           (train == nullptr || time_on(was.id.day, train->stops.front().departs_s) > done_.ended);
  }

  void check_run(std::size_t n) const {
    auto const& was = done_.before.runs[n];
    auto const& is = done_.after.runs[n];
    demand(!was.is_cancelled() || was.is_withdrawn || (is.is_cancelled() && !is.is_withdrawn),
           "{} was cancelled, and can run again", was.id);
    demand(was.status.sales_closed == is.status.sales_closed,
           "a version opens or closes the sales of {}", was.id);
    if (!must_follow(n)) {
      return;
    }
    check_id(was, is);
    auto const* const train = done_.next.running(is.id);
    if (train == nullptr) {
      demand(is.is_cancelled(), "{} has left the timetable, and still runs", was.id);
      return;
    }
    auto const* const named =
        was.is_restocked ? done_.next.formation_called(was.coaches.name) : nullptr;
    auto const& coaches = named != nullptr ? *named : done_.next.formations[train->formation];
    demand(has_same_run(is.train, *train), "{} does not follow the timetable", was.id);
    demand(is.coaches.coaches == coaches.coaches, "{} has other coaches than it should", was.id);
    auto const was_whole = was.runs_from == stop_index{} &&
                           std::to_underlying(was.runs_to) + 1U == was.train.stops.size();
    demand(!was_whole || is.carries({}, static_cast<stop_index>(train->stops.size() - 1)),
           "a version shortens {}", was.id);
    demand(!was.is_withdrawn || was.was_shortened || !is.is_cancelled(),
           "{} is back in the timetable, and stays cancelled", was.id);
    if (is_unambiguous(was.train, is.train)) {
      check_stops(was, is);
      check_blocks(was, is);
    }
  }

  void check_id(modelled_run const& was, modelled_run const& is) const {
    if (done_.next.running(was.id) != nullptr) {
      demand(is.id == was.id, "{} still runs, but takes another id", was.id);
      return;
    }
    auto const namesake = done_.next.numbered(was.train.number, was.id.day);
    if (namesake && done_.after.find(*namesake) == nullptr &&
        is_clearly_the_same_train(was.train, *done_.next.running(*namesake))) {
      demand(is.id != was.id, "{} is not recognised as {}", was.id, *namesake);
    }
  }

  // What the operator said about a stop stays with its station.
  static void check_stops(modelled_run const& was, modelled_run const& is) {
    for (auto const station : stations_shared(was.train, is.train)) {
      auto const old_stop = *was.train.stop_at(station);
      auto const stop = *is.train.stop_at(station);
      demand(is_delayed_by(is.status, stop, was.status.delay_at(old_stop)) &&
                 was.status.platform_at(old_stop) == is.status.platform_at(stop),
             "{} has another delay or platform at station {}", was.id, std::to_underlying(station));
      demand(was.is_cancelled() || is.is_cancelled() ||
                 was.carries(old_stop, old_stop) == is.carries(stop, stop),
             "{} is shortened to other stations", was.id);
    }
  }

  static void check_blocks(modelled_run const& was, modelled_run const& is) {
    for (auto const& block : was.blocks) {
      auto const from = is.train.stop_at(was.train.station(block.from));
      auto const to = is.train.stop_at(was.train.station(block.to));
      if (!from || !to || was.coaches.coaches != is.coaches.coaches) {
        continue;
      }
      for (auto i = std::to_underlying(*from); i < std::to_underlying(*to); ++i) {
        demand(std::ranges::any_of(is.blocks,
                                   [&](seat_block const& b) {
                                     return b.coach == block.coach && b.label == block.label &&
                                            b.from <= stop_index{i} && stop_index{i} < b.to;
                                   }),
               "seat {} of {} is no longer blocked", block.label, was.id);
      }
    }
  }

  // Whether nothing on the departure gives a reason to take a seat from this order.
  bool must_keep_seats(modelled_order const& order, std::size_t n) const {
    auto const& was = done_.before.runs[n];
    auto const& is = done_.after.runs[n];
    auto const is_served = [&](modelled_ticket const& t) {
      return !t.is_live || t.run != n ||
             (done_.before.has_place(t) &&
              is.train.serves(t.latest.from.station.id, t.latest.to.station.id, 0,
                              is.train.stops.size()));
    };
    return done_.next.running(is.id) != nullptr && was.coaches.coaches == is.coaches.coaches &&
           (only_adds_stops(was.train, is.train) || is_unambiguous(was.train, is.train)) &&
           std::ranges::all_of(order.tickets, is_served);
  }

  // Children and the other parts of a journey leave with a ticket that has lost its place.
  bool leaves_with_others(modelled_order const& order, modelled_ticket const& t) const {
    auto is_left_alone = t.held.type == passenger_type::child;
    auto has_adult = false;  // a change may have taken them to another order
    for (auto const& other : order.tickets) {
      if (!other.is_live || other.held.leg != t.held.leg) {
        continue;
      }
      auto const has_place = done_.after.has_place(other);
      if (!has_place && other.held.document == t.held.document) {
        return true;
      }
      has_adult = has_adult || other.held.type != passenger_type::child;
      if (other.held.type != passenger_type::child && !leaves_with_own_parts(order, other)) {
        is_left_alone = false;
      }
    }
    return is_left_alone && has_adult;
  }

  bool leaves_with_own_parts(modelled_order const& order, modelled_ticket const& t) const {
    return std::ranges::any_of(order.tickets, [&](modelled_ticket const& part) {
      return part.is_live && part.held.leg == t.held.leg && part.held.document == t.held.document &&
             !done_.after.has_place(part);
    });
  }

  void check_order(order_id id, modelled_order const& was, modelled_order const& is) {
    auto is_changed = false;
    for (auto i = std::size_t{0}; i < was.tickets.size(); ++i) {
      auto const& old = was.tickets[i];
      auto const& t = is.tickets[i];
      demand(!t.is_fee_free || old.is_fee_free || is_far(t) ||
                 has_broken_journey({id, static_cast<std::uint8_t>(i)}),
             "{} is fee-free, but its journey is whole and has hardly moved", id);
      auto const has_followed =
          done_.before.runs[t.run].versions_followed != done_.after.runs[t.run].versions_followed;
      if (!done_.before.has_place(old) || !has_followed) {
        continue;
      }
      demand(old.latest.from.at > done_.began || t.latest.from.at == old.latest.from.at,
             "{} has departed, and gets another time", id);
      demand(!must_keep_seats(was, old.run) || (done_.after.has_place(t) && keeps_seat(old, t)),
             "{} loses its seat without a reason", id);
      if (leaves_with_others(is, t)) {
        ++counts_.lost;
        check_policy(id, old);
        continue;
      }
      auto const is_retimed = !is_same_journey(old.latest, t.latest);
      counts_.retimed += is_retimed ? 1 : 0;
      counts_.reseated += keeps_seat(old, t) ? 0 : 1;
      is_changed = is_changed || is_retimed || !keeps_seat(old, t);
      check_stations(id, old, t);
      demand(t.is_fee_free || !is_far(t) || !is_retimed, "{} is moved far and is not fee-free", id);
    }
    for (auto const& trip : is_changed ? done_.after.trips_of(id) : booking_trips{}) {
      trip.demand_protected(done_.ended);
    }
    auto const notices = is.schedule_notices - was.schedule_notices;
    demand(notices == (is_changed ? 1U : 0U), "{} is {} and gets {} notices", id,
           is_changed ? "affected" : "not affected", notices);
    for (auto i = std::size_t{0}; i < was.wishes.size(); ++i) {
      check_wish(id, was.wishes[i], is.wishes.empty() ? nullptr : &is.wishes.at(i));
    }
  }

  void check_policy(order_id id, modelled_ticket const& lost) const {
    demand(done_.on_conflict != conflict_policy::refuse,
           "{} loses its place although conflicts were to be refused", id);
    auto const& run = done_.after.runs[lost.run];
    if (done_.on_conflict != conflict_policy::move || !run.replacements.empty()) {
      return;
    }
    auto const& leg = lost.latest;
    for (auto n = std::uint32_t{0}; n < done_.next.services.size(); ++n) {
      auto const other = departure_id{.service = service_id{n}, .day = run.id.day};
      auto const* const train = done_.next.running(other);
      auto const* const opened = done_.after.find(other);
      demand(other == run.id || train == nullptr || (opened != nullptr && opened->is_cancelled()) ||
                 time_on(other.day, train->stops.front().departs_s) <= done_.ended ||
                 std::chrono::abs(time_on(other.day, train->stops.front().departs_s) -
                                  leg.from.at) > std::chrono::hours{8} ||
                 !train->serves(leg.from.station.id, leg.to.station.id, 0, train->stops.size()),
             "{} could be moved to {}, but no train is tried", id, other);
    }
  }

  void check_stations(order_id id, modelled_ticket const& old, modelled_ticket const& t) const {
    demand(t.latest.from.station.id == old.sold.from.station.id &&
               t.latest.to.station.id == old.sold.to.station.id,
           "{} is now for other stations", id);
    auto const& was = done_.before.runs[t.run].train;
    auto const& is = done_.after.runs[t.run].train;
    // Passengers may change seats at a stop that is not served.
    demand((is.boards(std::to_underlying(t.held.from)) ||
            !was.boards(std::to_underlying(old.held.from))) &&
               (is.alights(std::to_underlying(t.held.to)) ||
                !was.alights(std::to_underlying(old.held.to))),
           "{} keeps a stop that is no longer served", id);
  }

  bool is_far(modelled_ticket const& t) const {
    return std::max(std::chrono::abs(t.latest.from.at - t.sold.from.at),
                    std::chrono::abs(t.latest.to.at - t.sold.to.at)) >= done_.next.fee_free_shift;
  }

  bool has_broken_journey(ticket_id id) const {
    return has_reason_to_be_freed(done_.after.trips_of(id.order), id);
  }

  // `is` is null if the request was ended.
  void check_wish(order_id id, waiting_wish const& was, waiting_wish const* is) const {
    auto const* const old_run = done_.before.find(was.departure);
    if (was.closes_at <= done_.began) {
      demand(is == nullptr || is->closes_at <= done_.began, "a version reopens a wish of {}", id);
      return;
    }
    auto const is_open = is != nullptr && is->closes_at > done_.ended;
    auto const* const run = is != nullptr ? done_.after.find(is->departure) : nullptr;
    auto const* const train = run != nullptr  ? &run->train
                              : is != nullptr ? done_.next.running(is->departure)
                                              : nullptr;
    if (is_open && train != nullptr) {
      demand(std::to_underlying(is->to) < train->stops.size() &&
                 train->station(is->from) == was.leg->from.station.id &&
                 train->station(is->to) == was.leg->to.station.id,
             "{} now waits for other stations", id);
      auto const boards =
          time_on(was.departure.day, train->stops[std::to_underlying(is->from)].departs_s);
      // A request for a late train keeps the delay that it was made with.
      demand(is->closes_at < boards || is->closes_at - boards <= was.closes_at - was.leg->from.at,
             "{} waits beyond its departure", id);
    }
    if (old_run == nullptr) {
      return;
    }
    auto const& same =
        done_.after.runs[static_cast<std::size_t>(old_run - done_.before.runs.data())];
    auto const seats = old_run->coaches.coaches.at(std::to_underlying(was.place_class)).seats;
    auto const is_untouched = !same.is_cancelled() && seats >= was.prices.size() &&
                              old_run->carries(was.from, was.to) &&
                              only_adds_stops(old_run->train, same.train) &&
                              same.coaches.coaches == old_run->coaches.coaches;
    demand(is_open || !is_untouched || was.closes_at <= done_.ended,
           "{} loses a wish without a reason", id);
  }

  finished_activation const& done_;
  impact_counts counts_;
};

}  // namespace

impact_counts check_activation(finished_activation const& done) {
  return activation_checker{done}.run();
}

}  // namespace chepiao::sim::catalog
