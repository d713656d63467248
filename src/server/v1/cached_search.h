#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <mutex>
#include <optional>
#include <shared_mutex>
#include <span>
#include <vector>

#include "server/endpoint/context.h"
#include "server/v1/journey_finder.h"

namespace chepiao::api::v1 {

// How many changed legs a request may still read again.
struct update_budget {
  std::size_t legs = std::numeric_limits<std::size_t>::max();
  bool may_wait = true;  // for a lock, which a planner may hold for long

  bool acquire(auto& lock) const {
    if (!may_wait) return lock.try_lock();
    lock.lock();
    return true;
  }
};
// About a quarter of a millisecond. More work goes to the planners' pool.
inline constexpr auto kHttpThreadBudget = update_budget{.legs = 64, .may_wait = false};

// The base of a cached search result. It holds the journeys that were found and the legs that were
// observed, and has the subclass price a journey again when one of its departures has changed. Any
// thread.
class cached_search {
 public:
  virtual ~cached_search() = default;

 protected:
  // Takes the finder's observations, which include all legs of the journeys.
  cached_search(journey_finder&, std::span<planned_journey const>);

  // Brings the result up to date and returns read(). Nothing if a new search might find other
  // journeys, or if the budget is too small.
  template <typename Read>
  auto read_current(public_context const& c, instant now, update_budget& budget, Read read)
      -> std::optional<decltype(read())> {
    {
      auto lock = std::shared_lock{mutex_, std::defer_lock};
      if (!budget.acquire(lock) || !holds_at(now)) return std::nullopt;
      if (changed_legs(c, now, 1).empty()) return read();
    }
    auto lock = std::unique_lock{mutex_, std::defer_lock};
    if (!budget.acquire(lock) || !update(c, now, budget)) return std::nullopt;
    return read();
  }

  // Both only before it is shared. The second is for a result that shows no counts of seats.
  void expire_after(instant last);
  void skip_minor_changes(catalog_snapshot const&);

  journey_wish const& criteria() const { return criteria_; }
  std::size_t base_bytes() const;

 private:
  struct route {
    std::array<std::uint32_t, kJourneyChangesMax + 1> positions{};  // in legs_
    std::uint32_t size = 0;

    std::span<std::uint32_t const> legs() const { return {positions.data(), size}; }
  };

  // Gets the changed journeys and their ascending positions. False: a new search is needed.
  virtual bool reprice(journey_finder const&,
                       std::span<std::size_t const> positions,
                       std::vector<planned_journey>) = 0;

  bool holds_at(instant now) const { return from_ <= now && now < until_; }
  std::vector<std::uint32_t> changed_legs(public_context const&,
                                          instant now,
                                          std::size_t most) const;
  bool update(public_context const&, instant now, update_budget&);

  journey_wish const criteria_;
  std::shared_mutex mutex_;
  std::vector<observed_leg> legs_;
  std::vector<route> routes_;
  instant from_;
  instant until_;
  instant updated_;
  std::uint64_t ignored_version_bits_ = 0;
};

}  // namespace chepiao::api::v1
