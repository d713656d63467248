#include "sales/verify/key_check.h"

#include <array>
#include <bit>

#include "platform/crypto/hash.h"
#include "platform/text/hex.h"

namespace chepiao {
namespace {

std::array<std::uint64_t, 2> words_of(command_id id) {
  return std::bit_cast<std::array<std::uint64_t, 2>>(id.value);
}

}  // namespace

std::uint64_t key_check::use(command_identity const& identity, instant at, findings& out) {
  auto const name = [&] { return "command " + to_hex(identity.id.value); };
  auto const [high, low] = words_of(identity.id);
  auto const is_it = [&](std::uint32_t n) {
    return in_order_[n - static_cast<std::uint32_t>(first_number_)].id == identity.id;
  };
  if (numbers_.find(high, low, is_it)) {
    out.add("command_decided_twice", name());
    return 0;
  }
  out.demand(at > forgotten_up_to_, "key_already_forgotten", name);
  auto const number = first_number_ + in_order_.size();
  in_order_.push_back({.at = at, .id = identity.id});
  numbers_.insert(high, low, static_cast<std::uint32_t>(number));
  return number;
}

void key_check::correct_time(instant at) {
  if (at <= forgotten_up_to_) forgotten_up_to_ = instant::min();
}

void key_check::forget(keys_forgotten const& e, instant at, findings& out) {
  out.demand(e.up_to < at, "forgets_the_future", to_rfc3339_utc(e.up_to));
  out.demand(e.up_to >= forgotten_up_to_, "forgets_backwards", to_rfc3339_utc(e.up_to));
  forgotten_up_to_ = std::max(forgotten_up_to_, e.up_to);
  while (!in_order_.empty() && in_order_.front().at <= e.up_to) {
    auto const [high, low] = words_of(in_order_.front().id);
    numbers_.erase(high, low, static_cast<std::uint32_t>(first_number_++));
    in_order_.pop_front();
  }
}

}  // namespace chepiao
