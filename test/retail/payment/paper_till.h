#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "platform/base/clock.h"
#include "retail/payment/till.h"
#include "sales/command/refusals.h"

namespace chepiao::test {

// An engine small enough to be looked through: what a cashier may expect of the real one.
class paper_till final : public payment::till {
 public:
  struct entry {
    payment::open_payment open;
    std::optional<payment::money_seen> taken = {};
    bool is_ended = false;
    bool is_ticketed = false;
    std::map<std::uint32_t, payment::payout> due = {};
    std::map<std::uint32_t, std::string> settled = {};
    std::uint32_t payouts = 0;
    minor_units given_back{};
  };

  explicit paper_till(clock const& time) : time_{time} {}

  payment::charge begin(payment::brand by, minor_units amount, seconds time_to_pay) {
    ++number_;
    auto const what =
        payment::charge{.id = {.high = number_ * 0x9E3779B97F4A7C15ULL, .low = number_},
                        .order = {.high = 7, .low = number_},
                        .amount = amount,
                        .money = {},
                        .begun_at = time_.now(),
                        .until = time_.now() + time_to_pay};
    entries_[what.id].open = {.what = what, .by = by};
    return what;
  }
  void cancel_order(payment_id id) { entries_.at(id).open.what.until = {}; }
  // A refund of tickets: the buyer gets this much.
  void owe(payment_id id, minor_units amount) {
    auto& e = entries_.at(id);
    e.given_back += amount;
    auto const number = ++e.payouts;
    e.due[number] = {.payment = id,
                     .number = number,
                     .amount = amount,
                     .money = {},
                     .paid = e.open.what.amount,
                     .reference = e.taken.value().reference};
  }

  result<page> read(payment_id from) override {
    constexpr auto kPage = 100;
    auto out = page{};
    auto at = entries_.lower_bound(from);
    for (auto i = 0; i < kPage && at != entries_.end(); ++i, ++at) {
      auto const& e = at->second;
      if (!e.taken && !e.is_ended) {
        out.open.push_back(e.open);
      }
      for (auto const& [number, what] : e.due) {
        out.due.push_back({.what = what, .by = e.open.by});
      }
    }
    if (at != entries_.end()) {
      out.next = at->first;
    }
    return out;
  }
  bool is_due(payment_id id, std::uint32_t number) override {
    return entries_.at(id).due.contains(number);
  }

  void take(payment_id id, payment::money_seen const& seen, done tell) override {
    tell(taken(id, seen));
  }
  void end(payment_id id, done tell) override {
    auto& e = entries_.at(id);
    if (e.taken) return tell(refuse(refusal_code::payment_mismatch));
    e.is_ended = true;
    tell({});
  }
  void settle(payment_id id,
              std::uint32_t number,
              payment::payout_standing const& outcome,
              done tell) override {
    auto& e = entries_.at(id);
    if (e.due.erase(number) == 0) return tell(refuse(refusal_code::unknown_payout));
    e.settled.emplace(number, outcome.reference);
    tell({});
  }
  // Tests of reversals use the real engine.
  void report(payment::brand, payment::reversal_report const&, done tell) override {
    tell(refuse(refusal_code::unknown_payment));
  }

  entry const& at(payment_id id) const { return entries_.at(id); }
  std::map<payment_id, entry> const& entries() const { return entries_; }

 private:
  result<void> taken(payment_id id, payment::money_seen const& seen) {
    auto const at = entries_.find(id);
    if (at == entries_.end()) return refuse(refusal_code::unknown_payment);
    auto& e = at->second;
    auto const& asked = e.open.what;
    if (seen.amount != asked.amount || seen.money != asked.money || (e.taken && *e.taken != seen)) {
      return refuse(refusal_code::payment_mismatch);
    }
    if (e.taken) return {};
    e.taken = seen;
    if (!e.is_ended && time_.now() < asked.until) {
      e.is_ticketed = true;
    } else {
      owe(id, asked.amount);
    }
    return {};
  }

  clock const& time_;
  std::uint64_t number_ = 0;
  std::map<payment_id, entry> entries_;
};

}  // namespace chepiao::test
