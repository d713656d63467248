#include "sales/verify/forgotten_order_ids.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <variant>

namespace chepiao {
namespace {

// Between a request's clock and the journal's time.
constexpr auto kClockDifferenceMax = std::chrono::hours{6};

instant time_of(order_id id) {
  return instant{milliseconds{static_cast<std::int64_t>(id.high >> 16U)}};
}

bool derives_id(event const& e, order_id id) {
  auto const* const changed = std::get_if<tickets_changed>(&e);
  auto const* const received = std::get_if<payment_received>(&e);
  return (changed != nullptr && changed->order == id &&
          changed->cause == refund_cause::disruption) ||
         (received != nullptr && received->pays_for == id);
}

}  // namespace

bool forgotten_order_ids::begins_with_time(order_id id, instant created_at) {
  return time_of(id) - kClockDifferenceMax <= created_at &&
         created_at <= time_of(id) + kClockDifferenceMax;
}

void forgotten_order_ids::add(order_id id) {
  earliest_ = std::min(earliest_, time_of(id));
  latest_ = std::max(latest_, time_of(id));
}

bool forgotten_order_ids::is_reused(order_id id, record const& r) const {
  return earliest_ <= time_of(id) && time_of(id) <= latest_ &&
         std::ranges::none_of(r.events, [&](event const& e) { return derives_id(e, id); });
}

}  // namespace chepiao
