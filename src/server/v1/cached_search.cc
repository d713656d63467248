#include "server/v1/cached_search.h"

#include <algorithm>
#include <chrono>
#include <tuple>
#include <utility>

#include "platform/base/check.h"
#include "sales/inventory/counts_version.h"

namespace chepiao::api::v1 {
namespace {

auto sort_key_of(direct_journey const& leg) {
  return std::tuple{leg.departs, leg.departure, leg.from, leg.to};
}

}  // namespace

cached_search::cached_search(journey_finder& finder, std::span<planned_journey const> journeys)
    : criteria_{finder.criteria()},
      legs_{finder.take_observed()},
      from_{finder.now()},
      until_{finder.observer().valid_until(legs_)},
      updated_{from_} {
  auto const key = [](observed_leg const& each) { return sort_key_of(each.leg); };
  if (!std::ranges::is_sorted(legs_, {}, key)) std::ranges::stable_sort(legs_, {}, key);
  auto const repeated = std::ranges::unique(legs_, [&](auto const& a, auto const& b) {
    return key(a) == key(b) && a.version == b.version && a.state == b.state;
  });
  legs_.erase(repeated.begin(), repeated.end());
  legs_.shrink_to_fit();
  routes_.reserve(journeys.size());
  for (auto const& journey : journeys) {
    auto made = route{};
    for (auto const& leg : journey.legs) {
      auto const found = std::ranges::lower_bound(legs_, sort_key_of(leg), {}, key);
      CHECK(found != legs_.end() && key(*found) == sort_key_of(leg));
      made.positions.at(made.size++) = static_cast<std::uint32_t>(found - legs_.begin());
    }
    routes_.push_back(made);
  }
}

void cached_search::expire_after(instant last) {
  if (last < until_) until_ = last + milliseconds{1};
}

void cached_search::skip_minor_changes(catalog_snapshot const& catalog) {
  // With quotas, prices by load or a party's extras, any sale can change what is offered.
  auto const is_by_load = [](fare_multiplier const& each) { return !each.load_permille.all(); };
  if (criteria_.passengers <= kAmpleSeats && !criteria_.party && !catalog.quotas &&
      std::ranges::none_of(catalog.prices().multipliers, is_by_load)) {
    ignored_version_bits_ = kMinorVersionMask;
  }
}

std::size_t cached_search::base_bytes() const {
  auto const& places = criteria_.places;
  return sizeof *this + (legs_.capacity() * sizeof(observed_leg)) +
         (routes_.capacity() * sizeof(route)) +
         ((places.from.size() + places.to.size()) * sizeof(station_id));
}

std::vector<std::uint32_t> cached_search::changed_legs(public_context const& c,
                                                       instant now,
                                                       std::size_t most) const {
  // A quota releases seats by the clock, which it reads to the second.
  auto const is_same_second =
      std::chrono::floor<seconds>(now) == std::chrono::floor<seconds>(updated_);
  auto const* const quotas = is_same_second ? nullptr : c.catalog.quotas.get();
  auto const& seats = c.inventory.seats();
  auto out = std::vector<std::uint32_t>{};
  for (auto const& each : legs_) {
    auto const id = each.leg.departure;
    if (((seats.version(id) ^ each.version) & ~ignored_version_bits_) != 0 ||
        (quotas != nullptr && quotas->policy_for(id) != nullptr)) {
      out.push_back(static_cast<std::uint32_t>(&each - legs_.data()));
      if (out.size() == most) break;
    }
  }
  return out;
}

bool cached_search::update(public_context const& c, instant now, update_budget& budget) {
  auto const changed = changed_legs(c, now, legs_.size());
  if (!holds_at(now) || changed.size() > budget.legs) return false;
  if (changed.empty()) return true;  // another thread came first
  budget.legs -= changed.size();

  auto const until = std::exchange(until_, from_);  // it stays expired unless all goes well
  auto const finder = journey_finder{c, criteria_, now};
  for (auto const position : changed) {
    auto& old = legs_[position];
    auto const seen = finder.observer().observe(old.leg, old.state.needs_seats);
    if (seen.state != old.state) return false;
    old.version = seen.version;
  }
  auto const is_changed = [&](std::uint32_t leg) {
    return std::ranges::binary_search(changed, leg);
  };
  auto positions = std::vector<std::size_t>{};
  auto journeys = std::vector<planned_journey>{};
  for (auto i = std::size_t{0}; i < routes_.size(); ++i) {
    if (std::ranges::none_of(routes_[i].legs(), is_changed)) continue;
    positions.push_back(i);
    auto& journey = journeys.emplace_back();
    for (auto const leg : routes_[i].legs()) journey.legs.push_back(legs_[leg].leg);
  }
  if (!journeys.empty() && !reprice(finder, positions, std::move(journeys))) return false;
  until_ = until;
  updated_ = now;
  return true;
}

}  // namespace chepiao::api::v1
