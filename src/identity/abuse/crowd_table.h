#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <memory>
#include <mutex>
#include <new>
#include <type_traits>
#include <utility>

#include "platform/base/instant.h"
#include "platform/crypto/siphash.h"

namespace chepiao {

// What is remembered of many, in memory that never grows. Eight share a group; who comes new takes
// the place of whom there is least to remember of. So a crowd of strangers pushes out only states
// that say next to nothing, never the one of somebody who is held to something. Any thread.
//
// A State of zero bytes is the one of somebody never seen; `std::int64_t worth(instant now) const`
// says how much there is to remember, 0 for nothing.
template <typename State>
class crowd_table {
  static_assert(std::is_trivially_copyable_v<State> && std::is_trivially_destructible_v<State>);

 public:
  // At least 8; rounded up to a power of two. Memory is taken as it is used.
  crowd_table(std::size_t states_max, siphash_key key) : key_{key} {
    while (groups_ * kGroup < states_max) {
      groups_ *= 2;
    }
    auto* const fresh = std::calloc(groups_, sizeof(group));
    if (fresh == nullptr) {
      throw std::bad_alloc{};
    }
    places_.reset(static_cast<group*>(fresh));
  }

  // What use(State&) returns; nobody else sees that state meanwhile. Keep it short.
  template <typename Use>
  auto with(std::uint64_t who, instant now, Use use) {
    auto const hash = siphash(key_, who) | 1U;  // 0 is an empty place
    auto const index = (hash >> 1U) & (groups_ - 1);
    auto const lock = std::lock_guard{locks_[index % kLocks]};
    auto& mine = place_of(places_.get()[index], hash, now);
    if (mine.hash != hash) {
      mine = {.hash = hash, .who = who, .state = {}};
    }
    return use(mine.state);
  }

  // Calls look(who, State const&) for everybody remembered, a group at a time.
  template <typename Look>
  void each(Look look) const {
    for (auto i = std::size_t{0}; i < groups_; ++i) {
      auto const lock = std::lock_guard{locks_[i % kLocks]};
      for (auto const& one : places_.get()[i].places) {
        if (one.hash != 0) {
          look(one.who, one.state);
        }
      }
    }
  }

 private:
  static constexpr auto kGroup = std::size_t{8};
  static constexpr auto kLocks = std::size_t{64};

  struct place {
    std::uint64_t hash = 0;
    std::uint64_t who = 0;
    State state{};
  };
  struct group {
    std::array<place, kGroup> places;
  };
  struct give_back {
    void operator()(void* memory) const { std::free(memory); }
  };

  static place& place_of(group& near, std::uint64_t hash, instant now) {
    for (auto& each : near.places) {
      if (each.hash == hash) {
        return each;
      }
    }
    auto const worth = [now](place const& each) {
      return each.hash == 0 ? std::int64_t{-1} : each.state.worth(now);
    };
    return *std::ranges::min_element(near.places, {}, worth);
  }

  siphash_key const key_;
  std::size_t groups_ = 1;
  std::unique_ptr<group, give_back> places_;
  mutable std::array<std::mutex, kLocks> locks_;
};

}  // namespace chepiao
