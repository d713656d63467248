#include "sales/inventory/relay.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include "platform/base/check.h"

namespace chepiao {
namespace {

class cutter {
 public:
  cutter(free_view const& seats, stretch way, relay_terms const& terms)
      : seats_{seats}, way_{way}, terms_{terms} {}

  // The farthest stop up to which there are seats from here; `from` itself when there is none.
  stop_index farthest(stop_index from) const {
    if (reaches(from, way_.to)) {
      return way_.to;
    }
    auto const reaches_it = [&](stop_index stop) { return reaches(from, stop); };
    if (terms_.change_at.empty()) {
      auto const first = std::to_underlying(from) + 1;
      auto const stops =
          std::views::iota(first, int{std::to_underlying(way_.to)}) |
          std::views::transform([](int n) { return stop_index{static_cast<std::uint16_t>(n)}; });
      return last_of(stops, reaches_it, from);
    }
    auto const first = std::ranges::upper_bound(terms_.change_at, from);
    auto const last = std::ranges::lower_bound(terms_.change_at, way_.to);
    return first < last ? last_of(std::ranges::subrange{first, last}, reaches_it, from) : from;
  }

 private:
  // A longer stretch never has more seats, so that the stops reached come first.
  template <typename Stops, typename Reaches>
  static stop_index last_of(Stops const& stops, Reaches const& reaches_it, stop_index none) {
    auto const end = std::ranges::partition_point(stops, reaches_it);
    return end == stops.begin() ? none : *std::ranges::prev(end);
  }

  bool reaches(stop_index from, stop_index to) const {
    return seats_.free({from, to}) >= terms_.people;
  }

  free_view const& seats_;
  stretch way_;
  relay_terms const& terms_;
};

}  // namespace

// Whoever has come farther is never worse off: what is free from a stop is free from every later
// one. So going as far as possible each time takes the fewest parts.
relay_parts relay_split(free_view const& seats, stretch way, relay_terms const& terms) {
  CHECK(way.from < way.to && std::to_underlying(way.to) <= seats.segments());
  CHECK(terms.people > 0 && terms.parts_max > 0 && terms.parts_max <= kRelayPartsMax);
  auto const cuts = cutter{seats, way, terms};
  auto parts = relay_parts{};
  auto at = way.from;
  while (at != way.to) {
    auto const next = cuts.farthest(at);
    if (next == at || parts.size() == terms.parts_max) {
      return {};
    }
    parts.push_back({at, next});
    at = next;
  }
  return parts;
}

}  // namespace chepiao
