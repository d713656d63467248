#include "identity/abuse/seat_circles.h"

#include <algorithm>
#include <utility>

namespace chepiao {
namespace {

constexpr auto kRememberedFor = std::chrono::hours{24};
constexpr auto kHoldingsMax = std::size_t{32};  // departures of one circle; beyond: the first goes

}  // namespace

seat_circles::seat_circles(std::size_t remembered_max) : max_{remembered_max} {}

void seat_circles::make_room(instant now) {
  auto const is_full =
      first_user_.size() >= max_ || members_.size() >= max_ || open_.size() >= max_;
  if (is_full || now - began_at_ >= kRememberedFor) {
    first_user_.clear();
    members_.clear();
    open_.clear();
    began_at_ = now;
  }
}

account_id seat_circles::circle_of(account_id who) {
  auto* mine = &members_.try_emplace(who, member{.of = who, .holdings = {}}).first->second;
  while (mine->of != who) {
    who = mine->of;
    auto* const next = &members_.at(who);
    mine->of = next->of;  // halves the chain
    mine = next;
  }
  return who;
}

std::uint32_t& seat_circles::seats_on(account_id circle, departure_id d) {
  auto& all = members_.at(circle).holdings;
  auto const found = std::ranges::find(all, d, &holding::departure);
  if (found != all.end()) {
    return found->seats;
  }
  if (all.size() == kHoldingsMax) {
    all.erase(all.begin());
  }
  return all.emplace_back(holding{.departure = d}).seats;
}

void seat_circles::join(account_id a, account_id b) {
  auto into = circle_of(a);
  auto from = circle_of(b);
  if (into == from) {
    return;
  }
  if (members_.at(into).holdings.size() < members_.at(from).holdings.size()) {
    std::swap(into, from);
  }
  auto const moved = std::exchange(members_.at(from).holdings, {});
  members_.at(from).of = into;
  for (auto const& each : moved) {
    seats_on(into, each.departure) += each.seats;
  }
}

void seat_circles::link(account_id who, std::uint64_t thing) {
  auto const [known, is_new] = first_user_.try_emplace(thing, who);
  if (!is_new) {
    join(known->second, who);
  }
}

std::uint32_t seat_circles::held(seats_held const& h, instant now) {
  auto const lock = std::lock_guard{mutex_};
  make_room(now);
  for (auto const document : h.documents) {
    link(h.account, std::to_underlying(document));
  }
  open_.try_emplace(h.order, open_order{h.account, h.departure, h.seats});
  auto& seats = seats_on(circle_of(h.account), h.departure);
  seats += h.seats;
  return seats;
}

std::optional<seat_circles::open_order> seat_circles::close(order_id order) {
  auto const found = open_.find(order);
  if (found == open_.end()) {
    return std::nullopt;
  }
  auto const closed = found->second;
  open_.erase(found);
  return closed;
}

std::optional<account_id> seat_circles::paid(order_id order) {
  auto const lock = std::lock_guard{mutex_};
  auto const closed = close(order);
  return closed ? std::optional{closed->account} : std::nullopt;
}

std::optional<account_id> seat_circles::returned(order_id order) {
  auto const lock = std::lock_guard{mutex_};
  auto const closed = close(order);
  if (!closed) {
    return std::nullopt;
  }
  auto& seats = seats_on(circle_of(closed->account), closed->departure);
  seats -= std::min(seats, closed->seats);
  return closed->account;
}

void seat_circles::share_device(account_id who, std::uint64_t device) {
  auto const lock = std::lock_guard{mutex_};
  link(who, device);
}

}  // namespace chepiao
