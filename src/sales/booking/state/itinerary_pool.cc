#include "sales/booking/state/itinerary_pool.h"

#include <algorithm>
#include <functional>
#include <string>
#include <utility>

namespace chepiao {
namespace {

std::uint64_t itinerary_hash(itinerary const& run) {
  auto hash =
      run.numbers.empty() ? std::uint64_t{0} : std::hash<std::string>{}(run.numbers.front());
  for (auto const& stop : run.stops) {
    auto const word = std::uint64_t{std::to_underlying(stop.station.id)} << 32U |
                      static_cast<std::uint32_t>(stop.departs_s);
    hash = (hash ^ word) * 0x100000001B3ULL;
  }
  return hash;
}

}  // namespace

std::shared_ptr<itinerary const> itinerary_pool::intern(itinerary const& run) {
  auto const hash = itinerary_hash(run);
  for (auto [at, end] = by_hash_.equal_range(hash); at != end; ++at) {
    if (auto known = at->second.lock(); known != nullptr && *known == run) {
      return known;
    }
  }
  if (by_hash_.size() >= sweep_at_) {
    std::erase_if(by_hash_, [](auto const& entry) { return entry.second.expired(); });
    sweep_at_ = std::max(sweep_at_, 2 * by_hash_.size());
  }
  auto made = std::make_shared<itinerary const>(run);
  by_hash_.emplace(hash, made);
  return made;
}

}  // namespace chepiao
