#pragma once

#include <atomic>
#include <cstdint>
#include <deque>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "sales/inventory/stretch.h"

// What readers see of the stock: for each departure that was ever held from, a matrix of free
// counts by class and (from, to), kept exact by the single writer and read by any thread without a
// lock.

namespace chepiao {

class seat_bits;

struct departure_status;  // sales/event/departure_status.h

class free_counts {
 public:
  struct class_shape {
    place_class_id place_class{};
    std::uint16_t seats = 0;
    std::uint16_t standing = 0;  // how many may stand at once on any segment
  };
  // All seats free, nobody stands. `segments` at least 1. `formation` as formation() says.
  free_counts(service_day day,
              std::uint16_t segments,
              std::vector<class_shape> const& classes,
              std::string formation = {});

  // Any thread. The name of the coaches that are run instead of the timetable's; else empty.
  std::string const& formation() const { return formation_; }

  // Any thread. Nothing when the departure has no such class or no such stop. Requires from < to.
  std::optional<std::uint16_t> free(place_class_id, stop_index from, stop_index to) const;

  // Any thread. How many may stand on all of the stretch, likewise; 0 in a class for seated people.
  std::optional<std::uint16_t> standing(place_class_id, stop_index from, stop_index to) const;

  // Any thread. Another one after every change; no two objects of a process share any; never 0.
  // Who remembers what was read keeps the version from before reading: while it is the same, so are
  // the counts.
  std::uint64_t version() const { return version_.load(std::memory_order_acquire); }

  // Writer only: a seat of the class at position `class_position`, free on all of `gap`, is taken
  // on (given back on) a stretch within that gap: every pair inside the gap that meets the stretch
  // changes by one.
  void take(std::size_t class_position, stretch gap, stretch taken);
  void give(std::size_t class_position, stretch gap, stretch given);
  // Writer only: counts all pairs of the class anew.
  void recount(std::size_t class_position, seat_bits const&);

  // Writer only: so many more may stand on each segment of the departure, after a change within
  // `changed`. Requires a class with room to stand.
  void stand(std::size_t class_position,
             stretch changed,
             std::span<std::uint16_t const> free_by_segment);

  // Writer only: nothing beyond this part of the run is free any more; an empty one is a departure
  // that was cancelled.
  void run_only(stretch part);
  // Any thread. May change with the version.
  stretch runs() const;

  // Writer only. Null: on time, no platforms, on sale.
  void set_status(std::shared_ptr<departure_status const>);
  // Any thread. May change with the version. Closed sales do not change the counts.
  std::shared_ptr<departure_status const> status() const;

  // Writer only: `step` more units of the product are in use on each segment of the stretch.
  void count_use(std::string const& product, stretch, int step);
  // Any thread. The most units of the product that are in use on one segment of the stretch. May
  // change with the version.
  int uses(std::string_view product, stretch) const;
  // A fare's contingent is for the whole departure, so all its tickets are counted here.
  static constexpr auto kContingent = stretch{stop_index{0}, stop_index{1}};

  service_day day() const { return day_; }
  std::uint16_t segments() const { return segments_; }
  // Of the class, whether free or not; nothing when the departure has no such class.
  std::optional<std::uint16_t> seats(place_class_id) const;
  std::size_t memory_bytes() const;

 private:
  void change(std::size_t class_position, stretch gap, stretch taken, std::int32_t step);
  // The triangle of a class among the cells of seats, and among those of people who stand.
  std::size_t seated_matrix(std::size_t class_position) const { return class_position; }
  std::size_t standing_matrix(std::size_t class_position) const;
  std::size_t cell(std::size_t matrix, std::uint16_t from, std::uint16_t to) const;
  std::size_t matrices() const { return standing_matrix(classes_.size()); }
  std::optional<std::size_t> class_position(place_class_id, stop_index from, stop_index to) const;
  void count_change();

  service_day day_;
  std::uint16_t segments_;
  std::atomic<std::uint64_t> version_;
  std::atomic<std::uint32_t> runs_;  // from, and to in the upper half
  std::vector<class_shape> classes_;
  std::string formation_;
  std::atomic<bool> has_status_ = false;  // spares most readers the mutex
  mutable std::mutex status_mutex_;         // also guards uses_
  std::shared_ptr<departure_status const> status_;
  std::vector<std::pair<std::string, std::vector<std::int32_t>>> uses_;  // by product and segment
  std::unique_ptr<std::atomic<std::uint16_t>[]>
      cells_;  // a triangle from < to for each class, then one for each with standing
};

// Where readers find them, by service and day. It grows when a catalog version adds services.
class availability {
 public:
  explicit availability(std::size_t services);
  ~availability();
  availability(availability const&) = delete;
  availability& operator=(availability const&) = delete;

  // Any thread. Null: the departure was never held from as it now is (all its seats are free).
  free_counts const* find(departure_id) const;
  // Any thread. The version of its counts; 0 while find() gives null.
  std::uint64_t version(departure_id) const;

  // Writer only. Replaces the departure's earlier counts.
  void publish(departure_id, std::shared_ptr<free_counts const>);
  // Writer only. Its counts are found no more.
  void withdraw(departure_id);
  // Writer only, after each record. Frees replaced and withdrawn counts that no reader can have.
  void release_retired(instant now);

  // Any thread. The departures of that day that have counts.
  std::vector<departure_id> published_on(service_day) const;

 private:
  struct slot;
  struct table;
  struct retired_counts {
    std::shared_ptr<free_counts const> counts;
    std::optional<instant> since{};
  };
  slot* slot_of(departure_id) const;  // null: nothing was published for the service
  slot& make_slot(departure_id);

  std::atomic<table const*> table_;
  std::vector<std::unique_ptr<table>> tables_;  // readers may still use the smaller ones
  std::vector<std::unique_ptr<slot[]>> services_;
  std::deque<retired_counts> retired_;
};

}  // namespace chepiao
