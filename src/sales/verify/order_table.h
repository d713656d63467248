#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <tuple>
#include <vector>

#include "sales/event/record.h"
#include "sales/verify/forgotten_order_ids.h"
#include "sales/verify/row_index.h"
#include "sales/verify/voucher_check.h"

namespace chepiao {

struct audited_card {
  product_kind kind{};
  instant refundable_until{};
  instant closes_at{};
  service_day first_day{};
  service_day last_day{};
  std::int64_t rides = 0;       // 0: any number
  std::int64_t rides_used = 0;  // held, sold or travelled
  voucher_id voucher{};         // of a gift card
  bool is_open = false;         // issued, and neither refunded nor closed
};

struct audited_order {
  order_status status{};
  instant expires_at{};  // of its hold; once it is settled, the time at which it was
  std::int64_t price = 0;
  std::int64_t paid = 0;        // by money or by tickets that were changed for these
  std::int64_t given_back = 0;  // to the buyer and kept as fees
  std::int64_t fees = 0;        // that goodwill may still give back
  ticket_mask refunded{};       // gone
  ticket_mask changed{};        // changed for another order's
  ticket_mask rebooked{};       // refunded, and a change has made up for it
  ticket_mask checked_in{};
  ticket_mask fee_free{};
  ticket_mask outlasts_check_in{};
  bool settled = false;
  bool id_has_time = false;
  std::uint64_t last_key = 0;  // number of the newest key that answers with it; 0: none
  account_id account{};
  // Only the departure, class, stops, place, seat and price of a ticket outlast pack().
  std::vector<held_ticket> tickets;
  std::optional<exchange> replaces;           // while the change is pending
  std::optional<order_waitlisted> waits_for;  // while it waits
  order_id changing_to;                       // {}: none of its tickets is about to be changed
  std::optional<audited_card> card{};         // until it is settled
  order_funding funding{};

  bool borrows_places() const { return replaces && replaces->keeps_places; }
};

// The live and recently settled orders, in about 100 bytes and 20 for each ticket. An order is
// unpacked while a record is about it. One that waits, is being changed, is unusually large, or has
// to do with a card or a voucher stays unpacked.
class order_table {
 public:
  // Orders are numbered from 0 as they are added.
  std::optional<std::uint32_t> number_of(order_id) const;
  order_id id_of(std::uint32_t number) const { return rows_[number].id; }
  std::optional<std::uint32_t> add(order_id, audited_order);  // nothing: it is there already

  // References and pointers are valid until pack().
  audited_order& operator[](std::uint32_t number);
  audited_order* find(order_id);
  void pack();

  // Removes the orders that were settled by that time, and numbers the rest anew. Returns the new
  // number for each old one. Call it after pack().
  static constexpr auto kForgotten = ~std::uint32_t{0};
  std::vector<std::uint32_t> forget_settled(instant by, forgotten_order_ids&);

  // Both include the forgotten orders.
  std::size_t size() const;
  std::size_t in_status(order_status) const;

  static auto members(auto& self) {
    auto& [rows, tickets, numbers, unpacked, free_unpacked, touched, forgotten] = self;
    return std::tie(rows, tickets, numbers, unpacked, free_unpacked, touched, forgotten);
  }

 private:
  static constexpr auto kPacked = ~std::uint32_t{0};
  struct row {
    order_id id;
    account_id account{};
    instant expires_at{};
    std::uint64_t last_key = 0;
    std::int32_t price = 0;
    std::int32_t paid = 0;
    std::int32_t given_back = 0;
    std::int32_t fees = 0;
    std::int32_t funded = 0;
    std::uint32_t first_ticket = 0;
    std::uint32_t unpacked = kPacked;  // position in unpacked_
    std::uint16_t refunded = 0;
    std::uint16_t changed = 0;
    std::uint16_t rebooked = 0;
    std::uint16_t checked_in = 0;
    std::uint16_t fee_free = 0;
    std::uint8_t tickets = 0;
    order_status status{};
    bool settled = false;
    bool id_has_time = false;
  };
  struct ticket {
    departure_id departure;
    std::int32_t price = 0;
    stop_index from{};
    stop_index to{};
    seat_index seat{};
    place_class_id place_class{};
    ticket_place place{};
  };

  audited_order& attach_unpacked(row&);
  void unpack(row const&, audited_order&) const;
  void pack(audited_order const&, row&);

  std::deque<row> rows_;
  std::deque<ticket> tickets_;
  row_index numbers_;
  std::deque<audited_order> unpacked_;
  std::vector<std::uint32_t> free_unpacked_;
  std::vector<std::uint32_t> touched_;             // numbers, since pack()
  std::map<order_status, std::size_t> forgotten_;  // how many, by their last status
};

}  // namespace chepiao
