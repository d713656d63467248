#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "back_office/departure_board/departure_record.h"
#include "catalog/timetable/timetable.h"
#include "platform/db/sql.h"
#include "sales/event/event.h"

namespace chepiao {

class order_store;

enum class chart_ticket_state : std::uint8_t { held, sold, checked_in };

// A ticket that is held or sold. Its stops are within the departure's route.
struct chart_ticket {
  ticket_id id;
  order_id booking;
  held_ticket ticket;
  chart_ticket_state state{};
  sales_channel channel{};
  bool is_test = false;
  bool is_lost = false;  // the departure no longer carries it; it is about to be moved or refunded
  bool is_kept = false;  // it is lost, and its buyer has been left to choose
};

// One wish of an order in the queue.
struct chart_waitlist_entry {
  order_id order;
  std::size_t passengers = 0;
  instant paid_at{};
  waiting_wish wish;
};

// Who travels on one departure, open or past, and who waits for it.
struct departure_chart {
  departure_record departure;
  formation const* coaches = nullptr;  // see formation_sold; lives as long as the timetable
  std::vector<chart_ticket> tickets;   // by coach, seat and first stop; then those without a seat
  std::vector<chart_waitlist_entry> waitlist;  // first paid, first served
};

// Nothing where find_board_departure finds nothing. Blocks; throws sql::error, corrupt_bytes.
std::optional<departure_chart> read_departure_chart(sql::connection& reporting,
                                                    order_store&,
                                                    timetable const&,
                                                    departure_id);

}  // namespace chepiao
