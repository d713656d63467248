#include "retail/watch/watch_order.h"

#include <utility>

namespace chepiao {
namespace {

constexpr auto kMark = std::uint64_t{0xFFFF};

// Turned about, so that an order with the same small number in both halves has none.
std::uint64_t mark_of(std::uint64_t low) {
  return ~(low ^ low >> 16U ^ low >> 32U ^ low >> 48U) & kMark;
}

// As those of other orders, later ones sort after earlier ones.
order_id id_with(std::uint64_t low, instant now) {
  auto const ms = static_cast<std::uint64_t>(now.time_since_epoch().count());
  return {.high = ms << 16U | mark_of(low), .low = low};
}

bool has_mark(order_id order) {
  return (order.high & kMark) == mark_of(order.low);
}

}  // namespace

order_id order_id_for(watch_id job, instant now) {
  return id_with(std::to_underlying(job), now);
}

order_id waiting_order_id_for(watch_id job, instant now) {
  return id_with(~std::to_underlying(job), now);
}

instant time_of(order_id order) {
  return instant{milliseconds{static_cast<std::int64_t>(order.high >> 16U)}};
}

bool is_order_of(order_id order, watch_id job) {
  return order.low == std::to_underlying(job);
}

bool is_waiting_order_of(order_id order, watch_id job) {
  return order.low == ~std::to_underlying(job);
}

std::optional<watch_id> job_of_order(order_id order) {
  return has_mark(order) ? std::optional{watch_id{order.low}} : std::nullopt;
}

std::optional<watch_id> job_of_waiting_order(order_id order) {
  return has_mark(order) ? std::optional{watch_id{~order.low}} : std::nullopt;
}

}  // namespace chepiao
