#include <algorithm>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sales/booking/decide.h"
#include "sales/booking/orders/check_account.h"
#include "sales/booking/orders/check_leg.h"
#include "sales/booking/orders/check_party.h"
#include "sales/booking/orders/opening.h"
#include "sales/booking/orders/order_pricing.h"
#include "sales/booking/waitlist/check_wish.h"
#include "sales/booking/waitlist/waiting_seats.h"
#include "sales/command/product_refusals.h"
#include "sales/offer/fares.h"
#include "sales/offer/passenger_rules.h"
#include "sales/offer/quota_question.h"

namespace chepiao {
namespace {

leg_field field_of(std::size_t wish) {
  return {.leg = wish, .list = "wishes"};
}

result<void> check_travellers(join_waitlist const& asked, waitlist_limits const& limits) {
  auto const people = asked.passengers.size();
  if (people == 0) return refuse(refusal_code::invalid_field, "passengers");
  if (std::cmp_greater(people, std::min(limits.passengers_max, static_cast<int>(kTogetherMax)))) {
    return refuse(refusal_code::too_many_passengers, "passengers");
  }
  return {};
}

bool same_seats(wish_request const& a, wish_request const& b) {
  return a.departure == b.departure && a.place_class == b.place_class && a.from == b.from &&
         a.to == b.to;
}

result<void> check_wishes(std::vector<wish_request> const& wishes, waitlist_limits const& limits) {
  if (wishes.empty()) return refuse(refusal_code::invalid_field, "wishes");
  auto dates = std::set<service_day>{};
  auto services = std::set<service_id>{};
  for (auto const& wish : wishes) {
    dates.insert(wish.departure.day);
    services.insert(wish.departure.service);
  }
  if (std::cmp_greater(wishes.size(), limits.wishes_per_request_max) ||
      std::cmp_greater(dates.size(), limits.dates_per_request_max) ||
      std::cmp_greater(services.size(), limits.services_per_request_max)) {
    return refuse(refusal_code::too_many_wishes, "wishes");
  }
  for (auto i = std::size_t{1}; i < wishes.size(); ++i) {
    for (auto j = std::size_t{0}; j < i; ++j) {
      if (same_seats(wishes[j], wishes[i])) {
        return refuse(refusal_code::duplicate_wish, "wishes[" + std::to_string(i) + "]");
      }
    }
  }
  return {};
}

result<void> check_waiting_account(book const& b,
                                   sale const& s,
                                   account_id account,
                                   sale_context at) {
  TRY(check_account(b, s, account, at.channel, at.now));
  if (std::cmp_greater_equal(b.account(account).waiting,
                             s.rules.limits.waitlist.requests_per_account_max)) {
    return refuse(refusal_code::too_many_waiting);
  }
  return {};
}

// The code must apply to one wish at least. Gives the highest discount.
result<promo_use> best_discount(std::string const& code, std::vector<checked_wish> const& wishes) {
  auto use = promo_use{.code = code};
  for (auto const& each : wishes) {
    use.discount = std::max(use.discount, each.wish.discount);
  }
  if (use.discount == minor_units{}) return std::unexpected{wishes.back().promo_refusal.value()};
  return use;
}

// Nobody ever held there: only a quota can be in the way.
bool is_untouched_to_be_had(point_of_sale const& at, leg_place const& place, std::size_t people) {
  auto quota = quota_for(at.rules, *place.train, place.id, at.channel, at.now);
  if (quota.policy == nullptr) {
    return true;
  }
  quota.sale.stops = place.stops;
  auto const all = untouched_view{place.train->segments(),
                                  static_cast<std::uint16_t>(place.seats->seats.size())};
  return quota.policy->admitted(all, place.seats->place_class, quota.sale) >= people;
}

// Whoever can buy need not wait.
bool is_to_be_had(point_of_sale const& at, checked_wish const& checked, std::size_t people) {
  auto const& place = checked.place;
  if (place.opened == nullptr) {
    return is_untouched_to_be_had(at, place, people);
  }
  return place_for({.rules = at.rules, .train = *place.train, .at = *place.opened, .now = at.now},
                   checked.wish, people)
      .has_value();
}

}  // namespace

result<outcome> decide(book const& b, sale const& s, join_waitlist const& asked, instant now) {
  auto const& limits = s.rules.limits.waitlist;
  TRY(check_travellers(asked, limits));
  auto const at = point_of_sale{s.rules, {kWaitlistChannel, now}};
  auto const members = TRY(identify_party(b, s.rules, asked.passengers, at.channel));
  TRY(check_wishes(asked.wishes, limits));
  auto const* const fare = find_fare(*s.rules.products, asked.product);
  if (fare == nullptr) return refuse(refusal_code::unknown_product, "product");
  // Nobody knows whether a contingent will have room when seats come back.
  if (fare->capacity) return refuse(refusal_code::product_not_offered, "product");
  TRY(check_party_extras(*s.rules.products, at.channel, members));
  TRY(check_company(b, s, asked.account, members, {}, std::nullopt));
  auto const promo =
      asked.promo ? TRY(claim_promo(b, at, *asked.promo, asked.account)) : promo_share{};
  auto const passes = passes_of(b, members);
  for (auto const& each : passes) {
    if (each.rides_left.value_or(1) <= 0) return refuse(refusal_code::pass_used_up, "pass_id");
  }
  auto wishes = std::vector<checked_wish>{};
  wishes.reserve(asked.wishes.size());
  for (auto i = std::size_t{0}; i < asked.wishes.size(); ++i) {
    wishes.push_back(
        TRY(check_wish(b, at, asked.wishes[i], {members, passes, asked.promo ? &promo : nullptr},
                       *fare, asked.until, field_of(i))));
  }
  TRY(check_waiting_account(b, s, asked.account, at));
  if (b.slot_of(asked.order) != book::kNone) return refuse(refusal_code::invalid_field, "order");

  for (auto const& wish : asked.wishes) {
    TRY(b.halls().admits(s.rules.schedule, wish.departure, asked.admitted, now));
  }

  auto joined = order_waitlisted{.order = asked.order,
                                 .account = asked.account,
                                 .money = s.rules.schedule.money,
                                 .passengers = {},
                                 .wishes = {},
                                 .admitted = asked.admitted,
                                 .accepted_terms = asked.accepted_terms};
  if (asked.promo) {
    joined.promo = TRY(best_discount(promo.code, wishes));
  }
  for (auto const& who : members) {
    joined.passengers.push_back(waiting_passenger_of(s.rules, who, *fare));
  }
  if (asked.added_trains) {
    joined.added =
        added_trains{.known = static_cast<std::uint32_t>(s.rules.schedule.services.size()),
                     .before = asked.until.before,
                     .moment = asked.until.moment};
  }
  auto out = outcome{.events = {},
                     .answer = recorded_result{.order = asked.order, .status = order_status::init}};
  auto opened = std::set<departure_id>{};
  for (auto i = std::size_t{0}; i < wishes.size(); ++i) {
    auto& [place, wish, promo_refusal] = wishes[i];
    if (is_to_be_had(at, wishes[i], seats_needed(members)) &&
        has_room_for_products(b, s.rules, joined.passengers, wish)) {
      return refuse(refusal_code::seats_available, field_of(i)("class"));
    }
    if (place.opened == nullptr && opened.insert(place.id).second) {
      out.events.emplace_back(opening_of(s.rules, *place.train, place.id));
    }
    joined.deposit = std::max(joined.deposit, price_of_party(wish));
    joined.ends_at = std::max(joined.ends_at, wish.closes_at);
    joined.wishes.push_back(std::move(wish));
  }
  joined.pay_by = std::min(now + limits.pay_within, joined.ends_at);
  out.events.emplace_back(std::move(joined));
  return out;
}

}  // namespace chepiao
