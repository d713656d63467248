#include <algorithm>
#include <vector>

#include "sim/model.h"

// What the model expects of a command.

namespace chepiao::sim {

expectation model::expect(command const& asked, instant now) const {
  if (asked.identity) {
    if (auto const known = keys_.find(asked.identity->id); known != keys_.end()) {
      if (known->second.digest != asked.identity->digest) {
        return {.refused = refusal_code::idempotency_key_reused, .replayed = {}};
      }
      return {.refused = {}, .replayed = known->second.result, .number = known->second.number};
    }
  }
  return {
      .refused = std::visit([&](auto const& body) { return refusal_of(body, now); }, asked.body),
      .replayed = {}};
}

std::optional<refusal_id> model::refusal_of(hold_seats const& asked, instant now) const {
  if (auto const refused = party_refusal(asked.passengers, limits_.passengers_per_order_max)) {
    return refused;
  }
  auto parts = 0;
  for (auto const& leg : asked.legs) {
    parts += leg.relay_parts_max;
    if (leg.relay_parts_max > 8) {
      return refusal_code::invalid_field;
    }
  }
  if (parts * static_cast<int>(asked.passengers.size()) > 64) {
    return refusal_code::invalid_field;
  }
  for (auto const& leg : asked.legs) {
    if (auto const refused = refusal_of(leg, now)) {
      return refused;
    }
  }
  for (auto i = std::size_t{1}; i < asked.legs.size(); ++i) {
    for (auto j = std::size_t{0}; j < i; ++j) {
      if (overlap(asked.legs[j], asked.legs[i])) {
        return refusal_code::overlapping_legs;
      }
    }
  }
  if (auto const refused = sequence_refusal(asked)) {
    return refused;
  }
  if (auto const refused = account_refusal(asked.account, asked.channel, now)) {
    return refused;
  }
  if (orders_.contains(asked.order)) {
    return refusal_code::invalid_field;
  }
  if (auto const refused = people_refusal(asked)) {
    return refused;
  }
  auto const places = people_with_places(asked);
  for (auto const& leg : asked.legs) {
    if (auto const refused = places_refusal(leg, places, {asked.channel, now})) {
      return refused;
    }
  }
  return {};
}

std::optional<refusal_id> model::party_refusal(std::vector<passenger_ref> const& party,
                                               int passengers_max) const {
  if (std::cmp_greater(party.size(), passengers_max)) {
    return refusal_code::too_many_passengers;
  }
  for (auto const& one : party) {
    if (std::ranges::count(party, one.document, &passenger_ref::document) > 1) {
      return refusal_code::duplicate_passenger;
    }
  }
  return {};
}

std::optional<refusal_id> model::account_refusal(account_id account,
                                                 sales_channel by,
                                                 instant now) const {
  if (by == sales_channel::agency) {
    return {};  // an office has room for more orders than any story makes
  }
  auto const cancels_max = limits_.cancellations_per_day_max;
  if (cancels_max > 0 && cancelled_fifths(account, now) >= 5 * cancels_max) {
    return refusal_code::too_many_cancellations;
  }
  auto unpaid = 0;
  auto open = 0;
  for (auto const& [id, o] : orders_) {
    if (o.account == account) {
      auto const is_unpaid = o.status == order_status::reserved || o.status == order_status::init;
      unpaid += is_unpaid ? 1 : 0;
      open += is_unpaid || o.status == order_status::paid || o.status == order_status::ticketed;
    }
  }
  if (unpaid >= limits_.unpaid_orders_per_account_max) {
    return refusal_code::unpaid_order_exists;
  }
  if (open >= limits_.open_orders_per_account_max) {
    return refusal_code::too_many_orders;
  }
  return {};
}

std::optional<refusal_id> model::refusal_of(leg_request const& leg, instant now) const {
  auto const from = std::to_underlying(leg.from);
  auto const to = std::to_underlying(leg.to);
  if (from >= to || to >= railway_->stops(leg.departure.service)) {
    return refusal_code::not_served;
  }
  auto const leaves = railway_->departs(leg.departure, from);
  auto const days_ahead = day_of(leaves) - day_of(now);
  if (days_ahead < 0) {
    return refusal_code::past_date;
  }
  if (days_ahead >= limits_.presale_days) {
    return refusal_code::not_on_sale;
  }
  auto const opens = limits_.sale_times.empty() ? seconds{0} : limits_.sale_times.front();
  if (days_ahead == limits_.presale_days - 1 && now - day_starts(day_of(now)) < opens) {
    return refusal_code::not_on_sale_yet;
  }
  if (leaves <= now) {
    return refusal_code::departed;
  }
  if (grid_.seats(leg.departure, leg.place_class) == 0) {
    return refusal_code::unknown_class;
  }
  if (auto const [first, last] = part_run(leg.departure); first == last) {
    return refusal_code::departure_cancelled;
  }
  if (!is_run(leg.departure, leg.from, leg.to)) {
    return refusal_code::not_served;
  }
  return {};
}

bool model::overlap(leg_request const& a, leg_request const& b) const {
  if (a.departure == b.departure) {
    return a.from < b.to && b.from < a.to;
  }
  auto const leaves = [&](auto const& leg) {
    return railway_->departs(leg.departure, std::to_underlying(leg.from));
  };
  auto const reaches = [&](auto const& leg) {
    return railway_->arrives(leg.departure, std::to_underlying(leg.to));
  };
  return leaves(a) < reaches(b) && leaves(b) < reaches(a);
}

order_view const* model::own(order_id id, account_id account) const {
  auto const found = orders_.find(id);
  return found == orders_.end() || found->second.account != account ? nullptr : &found->second;
}

std::optional<refusal_id> model::refusal_of(pay_order const& asked, instant now) const {
  auto const* const o = own(asked.order, asked.account);
  if (o == nullptr) {
    return refusal_code::unknown_order;
  }
  if (o->status == order_status::reserved || o->status == order_status::init) {
    return now < o->expires_at ? std::nullopt : std::optional{refusal_code::hold_expired};
  }
  return o->status == order_status::expired ? refusal_code::hold_expired
                                            : refusal_code::not_payable;
}

std::optional<refusal_id> model::refusal_of(cancel_order const& asked, instant now) const {
  auto const* const o = own(asked.order, asked.account);
  if (o == nullptr) {
    return refusal_code::unknown_order;
  }
  if (o->status == order_status::reserved || o->status == order_status::init) {
    return now < o->expires_at ? std::nullopt : std::optional{refusal_code::hold_expired};
  }
  if (o->status == order_status::paid && now < o->waits_for->ends_at) {
    return {};
  }
  return o->status == order_status::expired ? refusal_code::hold_expired
                                            : refusal_code::not_cancellable;
}

}  // namespace chepiao::sim
