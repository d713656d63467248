#include "sales/offer/order_tax.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include <boost/container/small_vector.hpp>

#include "catalog/fare/products.h"
#include "catalog/fare/tax_distances.h"
#include "catalog/timetable/position.h"
#include "platform/base/proportional_shares.h"

namespace chepiao {
namespace {

// How much of a ride is in each country: metres, or seconds if the service has no distances.
class ride_countries {
 public:
  struct part {
    std::string_view country;
    std::int64_t length = 0;
  };

  ride_countries(run_section ride, tax_rules const& rules, timetable const* schedule) {
    if (ride.run != nullptr) {
      is_measured_ = has_distances(*ride.run, ride.calls);
      for (auto i = std::size_t{1}; i < ride.calls.size(); ++i) {
        add_segment(rules, *schedule, ride.calls[i - 1], ride.calls[i]);
      }
    }
    if (parts_.empty()) add(rules.home, 1);
  }

  std::span<part const> parts() const { return {parts_.data(), parts_.size()}; }
  // The seller's first, so that the direction of the ride does not matter.
  void sort(std::string_view home) {
    std::ranges::sort(parts_, {},
                      [&](part const& p) { return std::pair{p.country != home, p.country}; });
  }
  std::int64_t length() const { return length_; }
  std::optional<std::int64_t> metres(part const& of) const {
    return is_measured_ ? std::optional{of.length} : std::nullopt;
  }

 private:
  // Without a crossing, the border is half way.
  void add_segment(tax_rules const& rules,
                   timetable const& schedule,
                   call const& a,
                   call const& b) {
    auto const length = std::max<std::int64_t>(
        1, is_measured_ ? b.distance_m - a.distance_m : std::int64_t{b.arrives_s} - a.departs_s);
    auto const& from = schedule.stations[position(a.at)].code;
    auto const& to = schedule.stations[position(b.at)].code;
    auto const* const crossing = rules.crossing_between(from, to);
    if (crossing == nullptr) {
      add(rules.country_of(from), length / 2);
      add(rules.country_of(to), length - length / 2);
      return;
    }
    auto km = std::int64_t{0};
    for (auto const& each : crossing->km) km += each.second;
    for (auto const& [country, own] : crossing->km) {
      add(country, is_measured_ ? std::int64_t{own} * 1000 : length * own / km);
    }
  }

  void add(std::string_view country, std::int64_t length) {
    if (length == 0) return;
    auto const known = std::ranges::find(parts_, country, &part::country);
    (known != parts_.end() ? *known : parts_.emplace_back(part{country})).length += length;
    length_ += length;
  }

  boost::container::small_vector<part, 2> parts_;
  std::int64_t length_ = 0;
  bool is_measured_ = false;
};

// Rounds the running sum of each rate, so that the lines add up to the tax of the total.
class order_rounding {
 public:
  tax_line next(tax_rate const& rate, minor_units gross, std::uint16_t item) {
    auto const known = std::ranges::find(sums_, rate, &tax_line::rate);
    auto& sum = known != sums_.end() ? *known : sums_.emplace_back();
    auto const before = std::exchange(sum, tax_line_of(rate, sum.gross() + gross));
    return {
        .rate = rate, .base = sum.base - before.base, .tax = sum.tax - before.tax, .item = item};
  }

 private:
  boost::container::small_vector<tax_line, 2> sums_;
};

run_section section_of(held_ticket const& ticket, timetable const* schedule) {
  auto const* const run = schedule != nullptr ? schedule->find(ticket.departure.service) : nullptr;
  if (run == nullptr || position(ticket.to) >= run->calls.size()) return {};
  return {run, std::span{run->calls}.subspan(position(ticket.from),
                                             position(ticket.to) - position(ticket.from) + 1)};
}

// Calls visit(rate, gross) for each country's part of a price.
void divide_by_country(minor_units price,
                       ride_countries const& ride,
                       tax_rules const& rules,
                       taxed_supply supply,
                       auto const& visit) {
  auto shares = proportional_shares{price, minor_units{ride.length()}};
  supply.crosses_border = ride.parts().size() > 1;
  for (auto const& part : ride.parts()) {
    supply.country = part.country;
    supply.metres = ride.metres(part);
    visit(rules.rate_of(supply), shares.next(minor_units{part.length}));
  }
}

}  // namespace

void set_tax(std::span<held_ticket> tickets,
             tax_rules const& rules,
             timetable const* schedule,
             service_day sold_on) {
  auto rounding = order_rounding{};
  for (auto& ticket : tickets) {
    if (rules.rates.empty()) {
      if (!ticket.offer->tax.empty()) ticket.offer.edit().tax = {};  // of the ticket it replaces
      continue;
    }
    auto const ride = ride_countries{section_of(ticket, schedule), rules, schedule};
    auto& offer = ticket.offer.edit();
    offer.tax = {.lines = {}, .fees = rules.rate_of({.sold_on = sold_on})};
    auto const add_item = [&](std::string_view product, minor_units price, std::size_t item) {
      auto const add_line = [&](tax_rate const& rate, minor_units gross) {
        if (gross == minor_units{}) return;
        offer.tax.lines.push_back(rounding.next(rate, gross, static_cast<std::uint16_t>(item)));
      };
      divide_by_country(price, ride, rules, {.sold_on = sold_on, .product = product}, add_line);
    };
    add_item(offer.product.code.empty() ? std::string_view{kStandardFare} : offer.product.code,
             ticket.price - offer.extras_price(), 0);
    for (auto i = std::size_t{0}; i < offer.extras.size(); ++i) {
      add_item(offer.extras[i].name.code, offer.extras[i].price, i + 1);
    }
  }
}

void remove_extras(ticket_offer& offer, bool (sold_extra::*is_removed)() const) {
  for (auto item = offer.extras.size(); item > 0; --item) {
    if (!(offer.extras[item - 1].*is_removed)()) continue;
    offer.extras.erase(offer.extras.begin() + static_cast<std::ptrdiff_t>(item - 1));
    std::erase_if(offer.tax.lines, [&](tax_line const& each) { return each.item == item; });
    for (auto& each : offer.tax.lines) {
      if (each.item > item) --each.item;
    }
  }
}

void set_tax(card_terms& card,
             tax_rules const& rules,
             timetable const* schedule,
             service_day sold_on) {
  if (rules.rates.empty() || card.kind != product_kind::pass) return;
  auto ride = ride_countries{
      schedule != nullptr ? longest_ride_among(card.scope.stations, *schedule) : run_section{},
      rules, schedule};
  ride.sort(rules.home);
  card.tax = {};
  divide_by_country(card.price, ride, rules, {.sold_on = sold_on, .product = card.name.code},
                    [&](tax_rate const& rate, minor_units gross) {
                      card.tax.lines.push_back(tax_line_of(rate, gross));
                    });
  card.tax.fees = card.tax.lines.front().rate;
}

}  // namespace chepiao
