#pragma once

#include <cstdint>
#include <vector>

#include "sales/booking/state/slot_index.h"

namespace chepiao {

// Reference-counted numbers for values that many rows share. `Value` has == and hash(). A number
// is not state: the same history may give other numbers after a restart.
template <typename Value>
class intern_pool {
 public:
  struct entry {
    [[no_unique_address]] Value value;
    std::uint32_t uses = 0;
  };

  // Two steps that start to load what acquire() will read. The second needs the first's result.
  void prefetch_number(Value const& value) const { numbers_.prefetch(value.hash()); }
  void prefetch_entry(Value const& value) const {
    numbers_.find(value.hash(), [this](std::uint32_t number) {
      __builtin_prefetch(&entries_[number]);
      __builtin_prefetch(&entries_[number].uses);
      asm volatile("");  // see slot_index::prefetch
      return true;
    });
  }

  // Adds a use of the value.
  std::uint32_t acquire(Value const& value) {
    auto number =
        numbers_.find(value.hash(), [&](std::uint32_t n) { return entries_[n].value == value; });
    if (number == slot_index::kNone) {
      number = free_number();
      entries_[number].value = value;
      numbers_.insert(number, hasher());
    }
    ++entries_[number].uses;
    return number;
  }
  void release(std::uint32_t number) {
    if (--entries_[number].uses == 0) {
      numbers_.erase(number, hasher());
      free_.push_back(number);
    }
  }

  std::vector<entry> const& entries() const { return entries_; }  // by number

 private:
  auto hasher() const {
    return [this](std::uint32_t number) { return entries_[number].value.hash(); };
  }
  std::uint32_t free_number() {
    if (free_.empty()) {
      entries_.emplace_back();
      return static_cast<std::uint32_t>(entries_.size() - 1);
    }
    auto const number = free_.back();
    free_.pop_back();
    return number;
  }

  std::vector<entry> entries_;
  std::vector<std::uint32_t> free_;
  slot_index numbers_;
};

}  // namespace chepiao
