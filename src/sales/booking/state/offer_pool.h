#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "sales/booking/state/hashes.h"
#include "sales/booking/state/intern_pool.h"
#include "sales/event/ticket_offer.h"

namespace chepiao {

// The offers of the tickets in memory, each stored once. Number 0 is the empty offer. A number is
// not state.
class offer_pool {
  struct pooled {
    shared_offer offer;

    std::uint64_t hash() const {
      auto const text = std::hash<std::string>{};
      auto sum = mixed(text(offer->passenger.code)) ^ text(offer->product.code);
      auto const add = [&sum](std::uint64_t value) { sum = mixed(sum ^ value); };
      add(static_cast<std::uint64_t>(count(offer->extras_price() + offer->forfeit)));
      for (auto const& each : offer->discounts) {
        add(static_cast<std::uint64_t>(count(each.amount)) << 24U |
            std::uint64_t{each.bundle} << 8U | each.part);
      }
      add(offer->promo ? static_cast<std::uint64_t>(count(offer->promo->amount)) : 0);
      add(offer->pass ? hash_of(offer->pass->pass) : 0);
      for (auto const& each : offer->tax.lines) {
        add(static_cast<std::uint64_t>(count(each.base)));
      }
      return sum;
    }
    friend bool operator==(pooled const&, pooled const&) = default;
  };

 public:
  std::uint32_t acquire(shared_offer const& offer) {
    if (offer.empty()) {
      return 0;
    }
    ++uses_;
    return pool_.acquire({offer}) + 1;
  }
  void release(std::uint32_t number) {
    if (number != 0) {
      --uses_;
      pool_.release(number - 1);
    }
  }

  shared_offer const& operator[](std::uint32_t number) const {
    return number == 0 ? none_ : pool_.entries()[number - 1].value.offer;
  }
  bool empty() const { return uses_ == 0; }
  // A copy for another thread, by number.
  std::vector<shared_offer> freeze() const {
    auto out = std::vector<shared_offer>(1);
    for (auto const& each : pool_.entries()) {
      out.push_back(each.value.offer);
    }
    return out;
  }

 private:
  intern_pool<pooled> pool_;
  shared_offer none_;
  std::uint64_t uses_ = 0;
};

}  // namespace chepiao
