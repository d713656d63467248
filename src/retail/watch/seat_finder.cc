#include "retail/watch/seat_finder.h"

#include <algorithm>
#include <set>
#include <utility>

#include "catalog/timetable/boarding_day.h"
#include "sales/availability/coaches_run.h"
#include "sales/availability/live_status.h"
#include "sales/availability/published_leg.h"
#include "sales/inventory/relay.h"
#include "sales/live_catalog/ride.h"
#include "sales/offer/fares.h"
#include "sales/offer/passenger_rules.h"
#include "sales/offer/price_party.h"

namespace chepiao {
namespace {

// How people would travel on one train.
struct leg_fit {
  minor_units price{};  // of an adult
  bool relay = false;
};

// One train of an option, as it is now.
class leg_room {
 public:
  leg_room(seat_finder const& by, watch_wish const& wish, watch_leg const& leg)
      : by_{by},
        wish_{wish},
        way_{leg.way},
        run_{*by.places.rules.schedule.find(way_.departure.service)},
        counts_{by.seats.find(way_.departure)},
        of_{status_of(counts_, run_, way_.from, way_.to).is_sold()
                ? coaches_run(by.places.rules.schedule, run_, counts_).find(leg.place_class)
                : nullptr},
        left_{by.places.of(run_, way_.departure, counts_)},
        may_relay_{wish.relay && counts_ != nullptr && counts_->segments() == run_.segments()} {
    if (of_ != nullptr) {
      seated_ = left_.available(run_, *of_, way_.from, way_.to);
      standing_ = wish.standing ? left_.standing(*of_, way_.from, way_.to) : 0;
    }
  }

  bool has_quota() const { return left_.policy != nullptr; }

  // Whether the train sells these passengers the fare and their extras. Passes and promo codes are
  // left to the engine.
  bool sells(std::span<passenger_ref const> people) const {
    auto const has_extras = [](passenger_ref const& who) { return !who.extras.empty(); };
    if (wish_.product.empty() && std::ranges::none_of(people, has_extras)) return true;
    auto const leg = published_leg(run_, way_, counts_, *of_);
    if (!has_room_for_extras(by_.places.rules, leg, people)) return false;
    auto members = std::vector<passenger_ref>{people.begin(), people.end()};
    // A pass that pays for the whole ride needs no fare, so a full contingent does not stop it.
    std::erase_if(members, [](passenger_ref const& who) { return who.pass.has_value(); });
    for (auto& who : members) resolve_type(by_.places.rules.prices, who);
    auto const tickets = standard_tickets(by_.places, {&leg, 1}, members);
    return fare_ != nullptr && tickets && party_total(by_.places, {members}, {&fare_, 1}, *tickets);
  }

  // At a first look.
  bool may_have_room(std::size_t seats) const {
    return of_ != nullptr && (may_relay_ || seated_ + standing_ >= seats);
  }

  // No room is left for all, and it is sold.
  bool may_be_waited_for(minor_units price_max) const {
    auto const seats = seats_needed(wish_.passengers);
    if (of_ == nullptr || of_->seats.size() < seats) return false;
    // The same leg with nothing sold tells what is sold out from what is not offered.
    auto unsold = *this;
    unsold.counts_ = nullptr;
    if ((seated_ + standing_ >= seats && sells(wish_.passengers)) ||
        !unsold.sells(wish_.passengers)) {
      return false;
    }
    auto const price = price_of({way_.from, way_.to});
    return price && (price_max == minor_units{} || *price <= price_max);
  }

  // In the order in which the engine looks: seats all the way, seats that are changed, places to
  // stand.
  std::optional<leg_fit> fit(std::size_t people, minor_units price_max) const {
    if (seated_ < people && may_relay_) {
      auto const price = relay_price(people);
      if (price && (price_max == minor_units{} || *price <= price_max)) {
        return leg_fit{.price = *price, .relay = true};
      }
    }
    auto const price =
        seated_ + standing_ >= people ? price_of({way_.from, way_.to}) : std::nullopt;
    return price ? std::optional{leg_fit{.price = *price}} : std::nullopt;
  }

 private:
  // Of an adult.
  std::optional<minor_units> price_of(stretch part) const {
    auto const standard =
        standard_fare(by_.places, published_leg(run_, way_, counts_, *of_), part, {});
    if (!standard || fare_ == nullptr) return std::nullopt;
    return fare_price(by_.places.rules.prices, *fare_, standard->to_pay, part.from == way_.from);
  }

  // Nothing where it takes too many parts, or a quota keeps one of them for others. Seats that are
  // free all the way and kept for others are not to be had in parts, either.
  std::optional<minor_units> relay_price(std::size_t people) const {
    auto const parts = relay_split(counts_view{*counts_, of_->place_class}, {way_.from, way_.to},
                                   {.people = people, .parts_max = kWatchRelayParts});
    if (parts.size() < 2) {
      return std::nullopt;
    }
    auto sum = minor_units{};
    for (auto const& part : parts) {
      auto const price =
          left_.available(run_, *of_, part.from, part.to) >= people ? price_of(part) : std::nullopt;
      if (!price) {
        return std::nullopt;
      }
      sum += *price;
    }
    return sum;
  }

  seat_finder const& by_;
  watch_wish const& wish_;
  direct_journey const& way_;
  service const& run_;
  free_counts const* counts_;
  class_seats const* of_;  // null: it is not sold, or runs without the class
  place_counts left_;
  bool may_relay_;
  product const* fare_ = find_fare(*by_.places.rules.products, wish_.product);  // may be null
  std::size_t seated_ = 0;
  std::size_t standing_ = 0;
};

// Of all its departures; another one when any of them changes.
std::uint64_t version_of(availability const& seats, watch_option const& option) {
  auto sum = std::uint64_t{0};
  for (auto const& leg : option.legs) {
    sum += seats.version(leg.way.departure);
  }
  return sum;
}

// What one request on the waitlist may name.
class waiting_choice {
 public:
  explicit waiting_choice(waitlist_limits const& limits) : limits_{limits} {}

  bool has_room_for(wish_request const& wish) const {
    auto const is_new = [&](auto const& known, auto const& each) { return !known.contains(each); };
    auto const days = days_.size() + (is_new(days_, wish.departure.day) ? 1 : 0);
    auto const services = services_.size() + (is_new(services_, wish.departure.service) ? 1 : 0);
    return std::cmp_less(wishes_.size(), limits_.wishes_per_request_max) &&
           std::cmp_less_equal(days, limits_.dates_per_request_max) &&
           std::cmp_less_equal(services, limits_.services_per_request_max) &&
           std::ranges::none_of(wishes_, [&](wish_request const& each) {  // two ways may overlap
             return each.departure == wish.departure && each.place_class == wish.place_class &&
                    each.from == wish.from && each.to == wish.to;
           });
  }
  void add(wish_request const& wish) {
    days_.insert(wish.departure.day);
    services_.insert(wish.departure.service);
    wishes_.push_back(wish);
  }
  std::vector<wish_request> take() { return std::move(wishes_); }

 private:
  waitlist_limits const& limits_;
  std::set<service_day> days_;
  std::set<service_id> services_;
  std::vector<wish_request> wishes_;
};

// For as many as can be, `enough` at least.
std::optional<watch_chance> chance_of(seat_finder const& by,
                                      watch_wish const& wish,
                                      watch_option const& option,
                                      std::size_t enough) {
  auto rooms = boost::container::static_vector<leg_room, kWatchLegsMax>{};
  auto const first = [&](std::size_t people) { return std::span{wish.passengers}.first(people); };
  for (auto const& leg : option.legs) {
    auto const& room = rooms.emplace_back(by, wish, leg);
    // More of a way never has more seats; a quota may keep them for those who go far.
    if ((option.is_longer() && !room.has_quota()) ||
        !room.may_have_room(seats_needed(first(enough)))) {
      return std::nullopt;
    }
  }
  for (auto people = wish.passengers.size(); people >= enough; --people) {
    auto out = watch_chance{.people = people};
    auto price = minor_units{};
    auto fits = true;
    for (auto i = std::size_t{0}; fits && i < rooms.size(); ++i) {
      auto const found = rooms[i].fit(seats_needed(first(people)), wish.price_max);
      fits = found && rooms[i].sells(first(people));
      price += found ? found->price : minor_units{};
      out.relay[i] = found && found->relay;
    }
    if (fits && (wish.price_max == minor_units{} || price <= wish.price_max)) {
      return out;
    }
  }
  return std::nullopt;
}

}  // namespace

std::optional<watch_chance> seat_finder::operator()(watch_wish const& wish,
                                                    std::span<watch_option const> options,
                                                    std::optional<departure_id> only) const {
  auto const all = wish.passengers.size();
  auto const enough =
      std::max<std::size_t>(wish.fewest == 0 ? all : std::min<std::size_t>(wish.fewest, all), 1);
  auto const live = live_timetable{places.rules.schedule, places.rules.limits, seats};
  for (auto i = std::size_t{0}; i < options.size(); ++i) {
    auto const& option = options[i];
    if (only && option.legs.front().way.departure != *only) {
      continue;
    }
    auto const version = version_of(seats, option);
    auto const is_sold = option.not_before <= places.now &&
                         !option.has_left(places.rules.schedule, seats, places.closed_until());
    if (!is_sold || option.refused_at == version + 1 || option.is_broken(live)) {
      continue;
    }
    auto chance = chance_of(*this, wish, option, enough);
    if (chance && option.is_in_time(places.rules.schedule, seats, wish)) {
      chance->option = i;
      chance->version = version;
      return chance;
    }
  }
  return std::nullopt;
}

std::vector<wish_request> seat_finder::to_wait_for(watch_wish const& wish,
                                                   std::span<watch_option const> options) const {
  auto const& limits = places.rules.limits.waitlist;
  auto out = waiting_choice{limits};
  for (auto const& option : options) {
    auto const& [way, place_class] = option.legs.front();
    auto const is_exact = option.legs.size() == 1 && !option.is_longer();
    auto const is_open =
        option.not_before <= places.now && option.is_in_time(places.rules.schedule, seats, wish) &&
        !option.has_left(places.rules.schedule, seats,
                         std::max(places.now + limits.cut_offs.front(), places.closed_until()));
    auto const asked = wish_request{.departure = way.departure,
                                    .from = way.from,
                                    .to = way.to,
                                    .place_class = place_class,
                                    .standing = wish.standing,
                                    .stations = stations_of(places.rules.schedule, way)};
    if (is_exact && is_open && out.has_room_for(asked) &&
        leg_room{*this, wish, option.legs.front()}.may_be_waited_for(wish.price_max)) {
      out.add(asked);
    }
  }
  return out.take();
}

}  // namespace chepiao
