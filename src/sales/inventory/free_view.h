#pragma once

#include <cstdint>

#include "platform/base/ids.h"
#include "sales/inventory/availability.h"
#include "sales/inventory/departure_stock.h"
#include "sales/inventory/stretch.h"

namespace chepiao {

// How many seats of one class are free, for rules that ask nothing else: the same for the writer
// and for readers.
class free_view {
 public:
  virtual ~free_view() = default;
  virtual std::uint16_t segments() const = 0;
  virtual std::uint16_t seats() const = 0;
  // Free on all of the stretch, which lies within the departure's.
  virtual std::uint16_t free(stretch) const = 0;
};

// The writer's. Counts bits; the stock outlives this.
class stock_view final : public free_view {
 public:
  stock_view(departure_stock const& stock, std::size_t class_position)
      : stock_{stock}, class_position_{class_position} {}
  std::uint16_t segments() const override { return stock_.segments(); }
  std::uint16_t seats() const override { return stock_.seats_in(class_position_); }
  std::uint16_t free(stretch s) const override { return stock_.count_free(class_position_, s); }

 private:
  departure_stock const& stock_;
  std::size_t class_position_;
};

// A reader's, on any thread. Several questions may see the counts of several moments; version()
// before and after says whether they did. The counts outlive this.
class counts_view final : public free_view {
 public:
  counts_view(free_counts const& counts, place_class_id place_class)
      : counts_{counts}, place_class_{place_class} {}
  std::uint16_t segments() const override { return counts_.segments(); }
  std::uint16_t seats() const override { return counts_.seats(place_class_).value_or(0); }
  std::uint16_t free(stretch s) const override {
    return counts_.free(place_class_, s.from, s.to).value_or(0);
  }

 private:
  free_counts const& counts_;
  place_class_id place_class_;
};

// A departure that nobody ever held from.
class untouched_view final : public free_view {
 public:
  untouched_view(std::uint16_t segments, std::uint16_t seats)
      : segments_{segments}, seats_{seats} {}
  std::uint16_t segments() const override { return segments_; }
  std::uint16_t seats() const override { return seats_; }
  std::uint16_t free(stretch) const override { return seats_; }

 private:
  std::uint16_t segments_;
  std::uint16_t seats_;
};

}  // namespace chepiao
