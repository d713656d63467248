#include "retail/watch/watch_inbox.h"

#include <algorithm>
#include <concepts>
#include <optional>
#include <utility>
#include <variant>

namespace chepiao {
namespace {

struct order_reader_of_events {
  std::optional<order_id> operator()(auto const& happened) const {
    if constexpr (requires {
                    { happened.order } -> std::convertible_to<order_id>;
                  }) {
      return happened.order;
    } else {
      return std::nullopt;
    }
  }
};

std::optional<account_id> buyer_in(event const& happened) {
  if (auto const* const reserved = std::get_if<order_reserved>(&happened)) {
    return reserved->account;
  }
  auto const* const waits = std::get_if<order_waitlisted>(&happened);
  return waits != nullptr ? std::optional{waits->account} : std::nullopt;
}

}  // namespace

void watch_inbox::listen_for(watch_id job) {
  auto const lock = std::lock_guard{mutex_};
  listened_for_.insert(job);
  is_listening_ = true;
}

void watch_inbox::ignore(watch_id job) {
  auto const lock = std::lock_guard{mutex_};
  listened_for_.erase(job);
  is_listening_ = !listened_for_.empty();
}

bool watch_inbox::listen_for(account_id account, std::vector<order_id> orders) {
  auto const lock = std::lock_guard{mutex_};
  auto const has_new =
      std::ranges::any_of(orders, [this](order_id each) { return !owners_.contains(each); });
  forget_orders_of(account);
  for (auto const each : orders) {
    owners_.emplace(each, account);
  }
  accounts_[account] = std::move(orders);
  return has_new;
}

void watch_inbox::ignore(account_id account) {
  auto const lock = std::lock_guard{mutex_};
  forget_orders_of(account);
  accounts_.erase(account);
}

void watch_inbox::forget_orders_of(account_id account) {
  for (auto const each : accounts_[account]) {
    owners_.erase(each);
  }
}

void watch_inbox::note_account(std::uint64_t seq, event const& happened) {
  if (auto const buyer = buyer_in(happened); buyer && accounts_.contains(*buyer)) {
    contents_.accounts[*buyer] = seq;
  }
  if (owners_.empty()) {
    return;
  }
  auto const note_owner = [&](order_id order) {
    if (auto const owner = owners_.find(order); owner != owners_.end()) {
      contents_.accounts[owner->second] = seq;
    }
  };
  if (auto const order = std::visit(order_reader_of_events{}, happened)) {
    note_owner(*order);
  }
  // This is an event of the new order, which no job follows while it is unpaid.
  if (auto const* const changed = std::get_if<tickets_changed>(&happened)) {
    note_owner(changed->old_order);
    std::ranges::for_each(changed->others, note_owner, &order_tickets::order);
  }
}

void watch_inbox::put(answer given) {
  auto const lock = std::lock_guard{mutex_};
  contents_.answers.push_back(std::move(given));
}

void watch_inbox::put(std::uint64_t seq, std::vector<record> const& records) {
  auto const lock = std::lock_guard{mutex_};
  for (auto const& each : records) {
    for (auto const& happened : each.events) {
      note_account(seq, happened);
      auto const step = order_step::in(happened);
      if (step && step->status != order_status::reserved && step->status != order_status::init) {
        contents_.has_settled_order = true;
      }
      if (step && (listened_for_.contains(watch_id{step->order.low}) ||
                   listened_for_.contains(watch_id{~step->order.low}))) {
        contents_.steps.push_back({step->order, step->status, order_step::tickets_in(happened)});
      }
    }
  }
}

watch_inbox::contents watch_inbox::take() {
  auto const lock = std::lock_guard{mutex_};
  return std::exchange(contents_, {});
}

}  // namespace chepiao
