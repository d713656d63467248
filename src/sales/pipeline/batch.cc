#include "sales/pipeline/batch.h"

#include <algorithm>
#include <utility>

namespace chepiao {
namespace {

constexpr auto kRecordBytes = std::size_t{90};
constexpr auto kEventBytes = std::size_t{50};
constexpr auto kTicketBytes = std::size_t{70};
constexpr auto kStockBytes = std::size_t{8};
constexpr auto kWishBytes = std::size_t{40};
constexpr auto kIdBytes = std::size_t{20};
constexpr auto kStopBytes = std::size_t{56};
constexpr auto kLegBytes = std::size_t{120};
constexpr auto kPaymentBytes = std::size_t{150};
constexpr auto kBlockBytes = std::size_t{24};

std::size_t size_of(order_reserved const& e) {
  return e.tickets.size() * kTicketBytes;
}
std::size_t size_of(order_granted const& e) {
  return e.tickets.size() * kTicketBytes;
}
std::size_t size_of(waiting_wish const& wish) {
  return kWishBytes + (wish.leg ? kLegBytes : 0) +
         (10 * wish.prices.size() + 8) * (1 + wish.berths.size());
}
std::size_t size_of(dated_itinerary const& route) {
  return route.run.stops.size() * kStopBytes;
}
std::size_t size_of(std::vector<waiting_wish> const& wishes) {
  auto out = std::size_t{0};
  for (auto const& one : wishes) {
    out += size_of(one);
  }
  return out;
}
std::size_t size_of(order_waitlisted const& e) {
  return e.passengers.size() * kIdBytes + size_of(e.wishes);
}
std::size_t size_of(order_widened const& e) {
  return size_of(e.wishes);
}
std::size_t size_of(departure_opened const& e) {
  return e.classes.size() * kStockBytes + (e.route ? size_of(*e.route) : 0);
}
std::size_t size_of(departure_described const& e) {
  return size_of(e.route);
}
std::size_t size_of(departure_revised const& e) {
  auto out = size_of(e.route) + e.classes.size() * kStockBytes + e.blocks.size() * kBlockBytes +
             e.tickets.size() * kTicketBytes;
  for (auto const& one : e.wishes) {
    out += kIdBytes + size_of(one.becomes);
  }
  return out;
}
std::size_t size_of(seats_blocked const& e) {
  return e.blocks.size() * kBlockBytes;
}
std::size_t size_of(departure_restocked const& e) {
  return e.classes.size() * kStockBytes + e.places.size() * kTicketBytes +
         e.blocks.size() * kBlockBytes;
}
std::size_t size_of(payments_forgotten const& e) {
  return e.payments.size() * kIdBytes;
}
std::size_t size_of(payments_archived const& e) {
  auto out = std::size_t{0};
  for (auto const& one : e.payments) {
    out += (1 + one.row.reversals.size()) * kPaymentBytes + one.row.payouts.size() * kIdBytes;
  }
  return out;
}
std::size_t size_of(hall_opened const& e) {
  return e.services.size() * kStockBytes;
}
std::size_t size_of(orders_settled const& e) {
  return e.orders.size() * kIdBytes;
}
template <typename Event>
std::size_t size_of(Event const&) {
  return 0;
}

void note_order(departure_revised const& e, std::vector<order_id>& out) {
  for (auto const& one : e.tickets) {
    out.push_back(one.order);
  }
  for (auto const& one : e.wishes) {
    out.push_back(one.order);
  }
}
template <typename Event>
void note_order(Event const& e, std::vector<order_id>& out) {
  if constexpr (requires { e.old_order; }) {
    out.push_back(e.old_order);
    for (auto const& part : e.others) {
      out.push_back(part.order);
    }
  }
  if constexpr (requires { e.order; }) {
    out.push_back(e.order);
  } else if constexpr (requires { e.orders; }) {
    out.insert(out.end(), e.orders.begin(), e.orders.end());
  } else if constexpr (requires { e.places; }) {
    for (auto const& one : e.places) {
      out.push_back(one.order);
    }
  }
}

}  // namespace

std::size_t estimated_bytes(record const& r) {
  auto bytes = kRecordBytes;
  for (auto const& one : r.events) {
    bytes += kEventBytes + std::visit([](auto const& e) { return size_of(e); }, one);
  }
  return bytes;
}

std::vector<order_id> orders_of(std::vector<record> const& records) {
  auto orders = std::vector<order_id>{};
  for (auto const& r : records) {
    for (auto const& one : r.events) {
      std::visit([&](auto const& e) { note_order(e, orders); }, one);
    }
  }
  std::ranges::sort(orders);
  return orders;
}

void refuse_reads(batch& b, refusal_id code) {
  auto const reads =
      std::ranges::stable_partition(b.answers, [](auto const& w) { return !is_read(w); });
  for (auto& w : reads) {
    refuse_waiting(w, code);
  }
  b.answers.erase(reads.begin(), reads.end());
}

}  // namespace chepiao
