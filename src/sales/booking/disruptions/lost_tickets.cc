#include "sales/booking/disruptions/lost_tickets.h"

#include "sales/booking/after_sale/linked_tickets.h"

namespace chepiao {
namespace {

// Do all grown-ups of the leg lose their places, of those who still travel?
bool is_left_by_all(book const& b, std::uint32_t slot, std::uint8_t leg, std::uint64_t lost) {
  auto const& o = b.order(slot);
  auto const gone = b.refunded(slot);
  auto leaves = false;
  for (auto i = std::size_t{0}; i < o.tickets; ++i) {
    auto const& t = b.ticket(o, i);
    if ((gone & ticket_bit(i)) == 0 && t.leg == leg && t.type != passenger_type::child) {
      if ((lost & ticket_bit(i)) == 0) {
        return false;
      }
      leaves = true;
    }
  }
  return leaves;
}

// Children go with those who bring them: none travels on alone.
std::uint64_t with_children(book const& b, std::uint32_t slot, std::uint64_t lost) {
  auto const& o = b.order(slot);
  auto const gone = b.refunded(slot);
  auto all = lost;
  for (auto i = std::size_t{0}; lost != 0 && i < o.tickets; ++i) {
    auto const& t = b.ticket(o, i);
    if (t.type == passenger_type::child && ((gone | all) & ticket_bit(i)) == 0 &&
        is_left_by_all(b, slot, t.leg, lost)) {
      all |= ticket_bit(i);
    }
  }
  return all;
}

}  // namespace

std::uint64_t with_companions(book const& b, std::uint32_t slot, std::uint64_t lost) {
  return with_children(b, slot, with_linked(b, b.order(slot), lost));
}

}  // namespace chepiao
