#include <algorithm>
#include <bit>
#include <utility>
#include <vector>

#include "platform/base/check.h"
#include "sales/inventory/availability.h"
#include "sales/inventory/counts_version.h"
#include "sales/inventory/seat_bits.h"

namespace chepiao {
namespace {

// Pairs (from, to) with 0 <= from < to <= segments.
std::size_t pairs_of(std::uint16_t segments) {
  return static_cast<std::size_t>(segments) * (segments + 1U) / 2U;
}

// Each object has four billion versions of its own: a new one at the address of an old one is not
// mistaken for it.
std::uint64_t first_version() {
  static auto objects = std::atomic<std::uint64_t>{0};
  return (objects.fetch_add(1, std::memory_order_relaxed) + 1) << 32U;
}

}  // namespace

free_counts::free_counts(service_day day,
                         std::uint16_t segments,
                         std::vector<class_shape> const& classes,
                         std::string formation)
    : day_{day},
      segments_{segments},
      version_{first_version()},
      runs_{std::uint32_t{segments} << 16U},
      classes_{classes},
      formation_{std::move(formation)} {
  CHECK(segments > 0);
  auto const pairs = pairs_of(segments);
  cells_ = std::make_unique<std::atomic<std::uint16_t>[]>(pairs * matrices());
  for (auto c = std::size_t{0}; c < classes.size(); ++c) {
    std::fill_n(cells_.get() + seated_matrix(c) * pairs, pairs, classes[c].seats);
    if (classes[c].standing > 0) {
      std::fill_n(cells_.get() + standing_matrix(c) * pairs, pairs, classes[c].standing);
    }
  }
}

std::size_t free_counts::standing_matrix(std::size_t class_position) const {
  auto const before = std::span{classes_}.first(class_position);
  return classes_.size() + static_cast<std::size_t>(std::ranges::count_if(
                               before, [](auto const& c) { return c.standing > 0; }));
}

std::optional<std::uint16_t> free_counts::seats(place_class_id place_class) const {
  auto const found = std::ranges::find(classes_, place_class, &class_shape::place_class);
  return found != classes_.end() ? std::optional{found->seats} : std::nullopt;
}

std::size_t free_counts::memory_bytes() const {
  return sizeof *this + classes_.capacity() * sizeof(class_shape) +
         matrices() * pairs_of(segments_) * sizeof(std::uint16_t);
}

std::size_t free_counts::cell(std::size_t matrix, std::uint16_t from, std::uint16_t to) const {
  auto const row = static_cast<std::size_t>(from) * segments_ -
                   static_cast<std::size_t>(from) * (from - 1U) / 2U;
  // For from == 0 the product wraps and is multiplied by zero.
  return matrix * pairs_of(segments_) + row + (to - from - 1U);
}

std::optional<std::size_t> free_counts::class_position(place_class_id place_class,
                                                       stop_index from,
                                                       stop_index to) const {
  CHECK(from < to);
  if (std::to_underlying(to) > segments_) {
    return std::nullopt;
  }
  auto const found = std::ranges::find(classes_, place_class, &class_shape::place_class);
  if (found == classes_.end()) {
    return std::nullopt;
  }
  return static_cast<std::size_t>(found - classes_.begin());
}

void free_counts::run_only(stretch part) {
  runs_.store(std::uint32_t{std::to_underlying(part.to)} << 16U | std::to_underlying(part.from),
              std::memory_order_relaxed);
  count_change();
}

void free_counts::set_status(std::shared_ptr<departure_status const> status) {
  {
    auto const lock = std::scoped_lock{status_mutex_};
    status_ = std::move(status);
    has_status_.store(status_ != nullptr, std::memory_order_relaxed);
  }
  count_change();
}

std::shared_ptr<departure_status const> free_counts::status() const {
  if (!has_status_.load(std::memory_order_relaxed)) {
    return nullptr;
  }
  auto const lock = std::scoped_lock{status_mutex_};
  return status_;
}

void free_counts::count_use(std::string const& product, stretch s, int step) {
  CHECK(s.from < s.to && std::to_underlying(s.to) <= segments_);
  {
    auto const lock = std::scoped_lock{status_mutex_};
    auto row =
        std::ranges::find(uses_, product, [](auto const& each) -> auto& { return each.first; });
    if (row == uses_.end()) {
      row = uses_.emplace(row, product, std::vector<std::int32_t>(segments_));
    }
    for (auto at = std::to_underlying(s.from); at < std::to_underlying(s.to); ++at) {
      row->second[at] += step;
      CHECK(row->second[at] >= 0);
    }
  }
  count_change();
}

int free_counts::uses(std::string_view product, stretch s) const {
  auto const lock = std::scoped_lock{status_mutex_};
  auto most = 0;
  for (auto const& [code, by_segment] : uses_) {
    auto const end = code == product ? std::min(std::to_underlying(s.to), segments_) : 0;
    for (auto at = std::to_underlying(s.from); at < end; ++at) {
      most = std::max(most, by_segment[at]);
    }
  }
  return most;
}

stretch free_counts::runs() const {
  auto const both = runs_.load(std::memory_order_relaxed);
  return {stop_index{static_cast<std::uint16_t>(both & 0xFFFFU)},
          stop_index{static_cast<std::uint16_t>(both >> 16U)}};
}

std::optional<std::uint16_t> free_counts::free(place_class_id place_class,
                                               stop_index from,
                                               stop_index to) const {
  auto const position = class_position(place_class, from, to);
  if (!position) {
    return std::nullopt;
  }
  if (auto const part = runs(); from < part.from || part.to < to) {
    return 0;
  }
  return cells_[cell(seated_matrix(*position), std::to_underlying(from), std::to_underlying(to))]
      .load(std::memory_order_relaxed);
}

std::optional<std::uint16_t> free_counts::standing(place_class_id place_class,
                                                   stop_index from,
                                                   stop_index to) const {
  auto const position = class_position(place_class, from, to);
  if (!position) {
    return std::nullopt;
  }
  auto const part = runs();
  if (classes_[*position].standing == 0 || from < part.from || part.to < to) {
    return 0;
  }
  return cells_[cell(standing_matrix(*position), std::to_underlying(from), std::to_underlying(to))]
      .load(std::memory_order_relaxed);
}

void free_counts::change(std::size_t class_position,
                         stretch gap,
                         stretch taken,
                         std::int32_t step) {
  auto const gap_to = std::to_underlying(gap.to);
  auto const taken_from = std::to_underlying(taken.from);
  auto is_minor = true;
  for (auto f = std::to_underlying(gap.from); f < std::to_underlying(taken.to); ++f) {
    auto const first = static_cast<std::uint16_t>(std::max(f, taken_from) + 1U);
    auto* const row = &cells_[cell(seated_matrix(class_position), f, first)];
    for (auto t = std::size_t{first}; t <= gap_to; ++t) {
      auto& value = row[t - first];
      // One writer: a plain load and store is enough, and cheaper than a locked instruction.
      auto const left = static_cast<std::uint16_t>(value.load(std::memory_order_relaxed) + step);
      value.store(left, std::memory_order_relaxed);
      is_minor &= left > kAmpleSeats;
    }
  }
  if (is_minor) {
    version_.store(version() + 1, std::memory_order_release);  // ordered as in count_change()
  } else {
    count_change();
  }
}

void free_counts::recount(std::size_t class_position, seat_bits const& bits) {
  CHECK(bits.segments() == segments_);
  auto taken = std::vector<std::uint64_t>(bits.words());
  for (auto from = std::uint16_t{0}; from < segments_; ++from) {
    std::ranges::fill(taken, 0);
    auto* const row =
        &cells_[cell(seated_matrix(class_position), from, static_cast<std::uint16_t>(from + 1U))];
    for (auto last = std::size_t{from}; last < segments_; ++last) {
      auto left = int{bits.seats()};
      for (auto word = std::size_t{0}; word < taken.size(); ++word) {
        taken[word] |= bits.taken(last, word);
        left -= std::popcount(taken[word]);
      }
      row[last - from].store(static_cast<std::uint16_t>(left), std::memory_order_relaxed);
    }
  }
  count_change();
}

void free_counts::stand(std::size_t class_position,
                        stretch changed,
                        std::span<std::uint16_t const> free_by_segment) {
  CHECK(free_by_segment.size() == segments_ && classes_[class_position].standing > 0);
  auto const matrix = standing_matrix(class_position);
  auto const changed_from = std::to_underlying(changed.from);
  for (auto f = std::uint16_t{0}; f < std::to_underlying(changed.to); ++f) {
    auto least = free_by_segment[f];
    for (auto t = static_cast<std::uint16_t>(f + 1U); t <= segments_; ++t) {
      least = std::min(least, free_by_segment[t - 1U]);
      if (t > changed_from) {
        cells_[cell(matrix, f, t)].store(least, std::memory_order_relaxed);
      }
    }
  }
  count_change();
}

void free_counts::count_change() {
  // After the counts, with release; readers take the version before the counts, with acquire. So
  // whoever has read the new version reads all of the change, and whoever has read any less of it
  // holds the old version, which is over as soon as this store is seen. That is at the latest when
  // anybody is told of the change: what the writer does next (hand the record to the journal, the
  // answer to its client) comes after this store, for other threads too. The other way round, a
  // reader between the two stores would keep old counts under the new version for good.
  version_.store(next_major_version(version()), std::memory_order_release);
}

void free_counts::take(std::size_t class_position, stretch gap, stretch taken) {
  change(class_position, gap, taken, -1);
}

void free_counts::give(std::size_t class_position, stretch gap, stretch given) {
  change(class_position, gap, given, +1);
}

}  // namespace chepiao
