#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <utility>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/money.h"
#include "sales/event/event.h"

namespace chepiao {

// What an order that waits for seats waits for.
struct waiting_row {
  std::vector<waiting_passenger> passengers;
  std::vector<waiting_wish> wishes;  // best liked first
  instant ends_at{};
  minor_units deposit{};
  std::uint64_t rank = 0;  // who paid the deposit earlier has a lower one; 0: not paid
  bool queued = false;     // waits; what it waited for is kept afterwards
  std::optional<added_trains> added{};

  bool has_offers() const;  // or discounts
  std::size_t seats() const;  // for those who are not on a lap
};

// Where requests want to travel.
struct wished_stretch {
  place_class_id place_class{};
  stop_index from{};
  stop_index to{};
  friend auto operator<=>(wished_stretch const&, wished_stretch const&) = default;
};

// What decides, with the stretch, whether free seats will do: requests of one kind are served in
// order of rank.
struct waiting_kind {
  std::uint16_t people = 0;
  bool standing = false;
  instant closes_at{};
  friend auto operator<=>(waiting_kind const&, waiting_kind const&) = default;
};

// A request's place in a queue.
struct place_in_line {
  std::uint64_t rank = 0;
  std::uint32_t order = 0;
  friend auto operator<=>(place_in_line const&, place_in_line const&) = default;
};

// The waitlist (候补): who waits for which departure, in the order in which deposits were paid. And
// which departures got seats back since somebody who waits for them was last looked at. Orders are
// named by their slots in the book. Part of the fold; used by the writer only.
class waiting_orders {
 public:
  // A new order, not in the queue yet. CHECKs that it is new.
  void add(std::uint32_t order, waiting_row);
  // Its deposit was paid: it stands behind everybody else. Its departures are to be looked at.
  void enqueue(std::uint32_t order);
  // It waits for these, too, and likes them least; requires that it waits for what is added to the
  // timetable.
  void widen(std::uint32_t order, std::uint32_t known, std::vector<waiting_wish> const&);
  // One of its wishes follows a changed departure. The order keeps its rank.
  void replace_wish(std::uint32_t order, std::size_t index, waiting_wish);
  void set_leg(std::uint32_t order, std::size_t index, leg_facts);  // requires that wish
  // Gives the wishes for a departure that have no leg the one in this route.
  void describe(departure_id, dated_itinerary const&);
  // It waits no longer; what it waited for is kept until it is forgotten.
  void dequeue(std::uint32_t order);
  void forget(std::uint32_t order);

  waiting_row const* find(std::uint32_t order) const;  // null: it never waited, or was forgotten

  // A seat of the departure is free again.
  void seat_came_back(departure_id);
  // The place of an extra is, which matters only if somebody waits there with one.
  void extra_came_back(departure_id);
  // Whoever has this document travels less: where they wait is to be looked at.
  void traveller_freed(document_hash);
  // Nobody waits there who would fit.
  void served(departure_id);
  // A departure that is to be looked at; nothing when there is none.
  std::optional<departure_id> to_serve() const;

  bool is_to_serve() const { return !to_serve_.empty(); }

  // Calls visit(stretch, kind, those of that kind, first come first) for all kinds of requests for
  // the departure, but not for parties of more than most_people(stretch): that is asked once for
  // each stretch.
  template <typename MostPeople, typename Visit>
  void visit_kinds(departure_id departure,
                   MostPeople const& most_people,
                   Visit const& visit) const {
    auto const queue = queues_.find(departure);
    if (queue == queues_.end()) {
      return;
    }
    for (auto const& [where, kinds] : queue->second.stretches) {
      auto const most = most_people(where);
      for (auto const& [kind, line] : kinds) {
        if (kind.people > most) {
          break;
        }
        visit(where, kind, std::span<place_in_line const>{line});
      }
    }
  }
  // Calls visit(departure) for each that somebody waits for.
  template <typename Visit>
  void visit_departures(Visit const& visit) const {
    for (auto const& [departure, queue] : queues_) {
      visit(departure);
    }
  }
  // Calls visit(order, row) for every order that waits, has waited, or has a deposit to pay.
  template <typename Visit>
  void visit_rows(Visit const& visit) const {
    for (auto const& [order, row] : rows_) {
      visit(order, row);
    }
  }
  // What snapshots have from version 13 on; loaded after load().
  bool has_offers() const;
  void save_offers(byte_writer&) const;
  void load_offers(byte_reader&);
  void load_tickets(byte_reader&);  // from version 14 on
  // Requests for the departure, and how many of those for seats of the class have a lower rank.
  std::size_t waiting_for(departure_id) const;
  std::size_t waiting_for(departure_id, place_class_id) const;
  std::size_t ahead(departure_id, place_class_id, std::uint64_t rank) const;
  std::size_t size() const { return by_end_.size(); }  // in the queue

  // One that waits for what is added to a timetable, and was last looked at when that had fewer
  // services than it has now.
  std::optional<std::uint32_t> to_widen(std::size_t services) const;

  // When the next of them has waited for long enough, and who that is by now.
  std::optional<instant> next_end() const;
  std::vector<std::uint32_t> ended_by(instant now, std::size_t max) const;

  // load() into a new one; throws corrupt_bytes.
  void save(byte_writer&) const;
  void load(byte_reader&);

 private:
  using places = std::vector<place_in_line>;  // by rank
  struct departure_queue {
    places all;
    std::map<place_class_id, places> classes;
    std::map<wished_stretch, std::map<waiting_kind, places>> stretches;
  };

  void list(std::uint32_t order, waiting_row const&);
  void list(place_in_line, waiting_row const&, waiting_wish const&);
  places const* line_of(departure_id, place_class_id) const;

  std::map<std::uint32_t, waiting_row> rows_;
  std::uint64_t last_rank_ = 0;
  std::set<departure_id> to_serve_;
  // These follow from the rows.
  std::map<departure_id, departure_queue> queues_;
  std::map<document_hash, std::set<std::uint32_t>> travellers_;
  std::set<std::pair<instant, std::uint32_t>> by_end_;
  std::set<std::pair<std::uint32_t, std::uint32_t>> by_known_;  // of added_trains, and who
};

}  // namespace chepiao
