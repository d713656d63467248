#include "sales/booking/disruptions/operator_moves.h"

#include <algorithm>
#include <tuple>

#include "platform/base/bytes.h"
#include "platform/crypto/hash.h"
#include "sales/booking/orders/booking_orders.h"

namespace chepiao {

order_id moved_id(order_id old, ticket_mask tickets, departure_id to) {
  auto text = byte_writer{};
  text.put(old.high);
  text.put(old.low);
  put_mask(text, tickets, tickets.is_wide() ? mask_width::wide : mask_width::narrow);
  text.put(to.service);
  text.put(to.day.days);
  auto const digest = sha256_of(text.bytes());
  auto in = byte_reader{digest};
  auto const high = in.get<std::uint64_t>();
  return {high, in.get<std::uint64_t>()};
}

bool is_operator_move(book const& b, std::uint32_t slot) {
  auto const* const change = b.changes().find(slot);
  auto const& o = b.order(slot);
  return change != nullptr &&
         o.id == moved_id(change->old_order, change->tickets, b.route_of(o, 0).sold.departure);
}

std::vector<ticket_id> tickets_moved_to(book const& b, ticket_id id) {
  auto const who = b.ticket(id).document;
  auto out = std::vector<ticket_id>{};
  auto const add_origins_of = [&](order_id order) {
    auto const slot = b.slot_of(order);
    if (!is_operator_move(b, slot)) return;
    for (auto const old : ticket_ids_in(b.changes().find(slot)->parts())) {
      if (b.slot_of(old.order) != book::kNone && b.ticket(old).document == who &&
          std::ranges::count(out, old) == 0) {
        out.push_back(old);
      }
    }
  };
  add_origins_of(id.order);
  for (auto next = std::size_t{0}; next < out.size(); ++next) {
    add_origins_of(out[next].order);
  }
  return out;
}

ticket_id ticket_after_moves(book const& b, ticket_id shown, std::optional<departure_id> on) {
  auto const own = b.slot_of(shown.order);
  if (own == book::kNone || shown.index >= b.order(own).tickets ||
      !b.refunded(own).has(shown.index)) {
    return shown;
  }
  auto found = std::vector<ticket_id>{};
  for (auto const slot : booking_slots(b, own)) {
    auto const& o = b.order(slot);
    for (auto i = std::uint8_t{0}; o.status == order_status::ticketed && i < o.tickets; ++i) {
      auto const t = b.ticket(o, i);
      if (!b.refunded(slot).has(i) && t.document == b.ticket(shown).document &&
          std::ranges::count(tickets_moved_to(b, {o.id, i}), shown) > 0) {
        found.push_back({o.id, i});
      }
    }
  }
  auto const rank = [&](ticket_id id) {
    auto const t = b.ticket(id);
    auto const route = b.route_of(b.order(id.order), id.index);
    return std::tuple{on && b.departure(t).id != *on, route.status.cancelled, bool{t.checked_in},
                      route.current().from.at};
  };
  return found.empty() ? shown : std::ranges::min(found, {}, rank);
}

}  // namespace chepiao
