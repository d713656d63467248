#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <span>
#include <utility>
#include <vector>

#include "sales/booking/state/chunked.h"
#include "sales/booking/state/intern_pool.h"
#include "sales/booking/state/ticket_row.h"

namespace chepiao {

// An array of tickets in 24 bytes each. The fields that many tickets share are interned. A ticket
// whose numbers do not fit their bits is kept whole in a side table.
class ticket_store {
  struct fare {
    minor_units price{};
    minor_units public_price{};
    std::uint32_t offer = 0;
    stop_index from{};
    stop_index to{};
    rule_set_id rules{};
    std::uint8_t marks = 0;
    passenger_type type{};
    std::uint8_t leg = 0;
    std::uint8_t boards_after = 0;
    bool borrows_place = false;

    static fare of(ticket_row const&);
    std::uint64_t hash() const;
    friend bool operator==(fare const&, fare const&) = default;
  };
  struct seat {
    std::uint32_t printed = 0;
    seat_index index{};
    place_class_id place_class{};
    ticket_place place{};

    static seat of(ticket_row const&);
    std::uint64_t hash() const;
    friend bool operator==(seat const&, seat const&) = default;
  };

  static constexpr auto kDepartureBits = 21U;
  static constexpr auto kFareBits = 23U;
  static constexpr auto kSeatBits = 17U;
  struct packed_ticket {
    passenger_id passenger{};
    document_hash document{};
    std::uint64_t departure : kDepartureBits = 0;
    std::uint64_t fare_number : kFareBits = 0;
    std::uint64_t seat_number : kSeatBits = 0;
    bool checked_in : 1 = false;
    bool is_packed : 1 = false;
    bool is_whole : 1 = false;  // neither: the slot is empty
  };
  static_assert(sizeof(packed_ticket) == 24);

  using fare_list = std::vector<intern_pool<fare>::entry>;
  using seat_list = std::vector<intern_pool<seat>::entry>;
  using whole_tickets = std::map<std::size_t, ticket_row>;  // by slot

 public:
  // The tickets as they were at freeze(), for another thread.
  struct frozen {
    chunked<packed_ticket>::frozen rows;
    fare_list fares;
    seat_list seats;
    whole_tickets whole;
  };
  // As chunked::frozen::cursor.
  class cursor {
   public:
    explicit cursor(frozen const& from) : from_{from}, rows_{from.rows} {}
    ticket_row operator[](std::size_t slot) {
      return unpack(slot, rows_[slot], from_.fares, from_.seats, from_.whole);
    }

   private:
    frozen const& from_;
    chunked<packed_ticket>::frozen::cursor rows_;
  };

  std::size_t slots() const { return rows_.size(); }
  void add_slots(std::size_t count);  // empty ones

  // An empty slot gives ticket_row{}.
  ticket_row operator[](std::size_t slot) const {
    return unpack(slot, rows_[slot], fares_.entries(), seats_.entries(), whole_);
  }
  document_hash document(std::size_t slot) const { return rows_[slot].document; }
  // set() for a few dozen slots, whose cache misses overlap.
  void set_all(std::span<std::pair<std::uint32_t, ticket_row> const>);
  void set(std::size_t slot, ticket_row const&);
  void clear(std::size_t slot);

  frozen freeze() const { return {rows_.freeze(), fares_.entries(), seats_.entries(), whole_}; }

 private:
  static ticket_row unpack(std::size_t slot,
                           packed_ticket const&,
                           fare_list const&,
                           seat_list const&,
                           whole_tickets const&);

  chunked<packed_ticket> rows_;
  intern_pool<fare> fares_;
  intern_pool<seat> seats_;
  whole_tickets whole_;
};

}  // namespace chepiao
