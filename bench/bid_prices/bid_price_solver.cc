#include "bench/bid_prices/bid_price_solver.h"

#include <bit>
#include <utility>

#include "bench/bid_prices/best_sale.h"
#include "platform/base/check.h"

namespace chepiao {
namespace {

// splitmix64
class dice {
 public:
  explicit dice(std::uint64_t seed) : state_{seed} {}
  std::uint64_t next() {
    auto z = state_ += 0x9E3779B97F4A7C15U;
    z = (z ^ (z >> 30U)) * 0xBF58476D1CE4E5B9U;
    z = (z ^ (z >> 27U)) * 0x94D049BB133111EBU;
    return z ^ (z >> 31U);
  }

 private:
  std::uint64_t state_;
};

std::uint64_t square_root(std::uint64_t n) {
  auto root = std::uint64_t{0};
  for (auto bit = std::uint64_t{1} << 31U; bit > 0; bit >>= 1U) {
    auto const next = root | bit;
    if (next * next <= n) {
      root = next;
    }
  }
  return root;
}

// How many come when so many thousandths are expected, each for himself: many rare chances, or the
// bell curve where there are many.
std::uint32_t people_who_come(std::uint64_t mean_milli, dice& chance) {
  constexpr auto kFew = std::uint64_t{16'000};
  constexpr auto kChunkMask = std::uint64_t{0xFFFF};
  if (mean_milli < kFew) {
    constexpr auto kTries = std::uint64_t{256};
    auto const limit = mean_milli * (kChunkMask + 1) / (kTries * 1000);
    auto come = std::uint32_t{0};
    for (auto i = std::uint64_t{0}; i < kTries / 4; ++i) {
      auto bits = chance.next();
      for (auto chunk = 0; chunk < 4; ++chunk, bits >>= 16U) {
        come += (bits & kChunkMask) < limit ? 1 : 0;
      }
    }
    return come;
  }
  // Twelve even chances less their mean: a deviation of one, in parts of 2^16.
  auto sum = std::int64_t{-6} << 16U;
  for (auto i = 0; i < 3; ++i) {
    auto bits = chance.next();
    for (auto chunk = 0; chunk < 4; ++chunk, bits >>= 16U) {
      sum += static_cast<std::int64_t>(bits & kChunkMask);
    }
  }
  auto const deviation_milli = static_cast<std::int64_t>(square_root(mean_milli * 1000));
  auto const milli = static_cast<std::int64_t>(mean_milli) + sum * deviation_milli / 65'536;
  return milli <= 0 ? 0 : static_cast<std::uint32_t>((milli + 500) / 1000);
}

}  // namespace

std::vector<minor_units> solve_bid_prices(free_view const& seats,
                                          std::span<expected_stretch const> expected,
                                          bid_price_terms const& terms) {
  CHECK(terms.futures > 0 && terms.level_permille <= 1000);
  auto room = std::vector<std::uint32_t>{};
  for (auto i = std::uint16_t{0}; i < seats.segments(); ++i) {
    room.push_back(seats.free({stop_index{i}, stop_index{static_cast<std::uint16_t>(i + 1)}}));
  }
  auto chance = dice{terms.seed};
  auto sums = std::vector<std::int64_t>(room.size());
  auto wanted = std::vector<wanted_stretch>(expected.size());
  for (auto future = std::uint32_t{0}; future < terms.futures; ++future) {
    auto const level = std::uint64_t{1000} - terms.level_permille +
                       chance.next() % (std::uint64_t{2} * terms.level_permille + 1);
    for (auto i = std::size_t{0}; i < expected.size(); ++i) {
      wanted[i] = {.stops = expected[i].stops,
                   .value = count(expected[i].fare),
                   .people = people_who_come(expected[i].people_milli * level / 1000, chance)};
    }
    auto const best = sell_best(room, wanted);
    for (auto i = std::size_t{0}; i < room.size(); ++i) {
      sums[i] += best.worths[i];
    }
  }
  auto prices = std::vector<minor_units>{};
  for (auto const sum : sums) {
    prices.push_back(minor_units{sum / terms.futures});
  }
  return prices;
}

}  // namespace chepiao
