#pragma once

#include <algorithm>
#include <cstddef>
#include <functional>
#include <iterator>
#include <list>
#include <unordered_map>
#include <utility>

namespace chepiao {

// Bounded map that evicts the least recently used entry. Holds the per-key state of rate limiters
// and back-offs. Not thread-safe.
template <typename Key, typename Value, typename Hash = std::hash<Key>>
class lru_table {
 public:
  explicit lru_table(std::size_t size_max) : size_max_{std::max(size_max, std::size_t{1})} {}
  lru_table(lru_table const&) = delete;
  lru_table& operator=(lru_table const&) = delete;

  // The entry, created if it is missing, and marked as most recently used.
  Value& use(Key const& key) {
    if (auto const found = index_.find(key); found != index_.end()) {
      entries_.splice(entries_.end(), entries_, found->second);
      return found->second->second;
    }
    if (entries_.size() == size_max_) {
      index_.erase(entries_.front().first);
      entries_.pop_front();
    }
    entries_.emplace_back(key, Value{});
    index_.emplace(key, std::prev(entries_.end()));
    return entries_.back().second;
  }

  // Null if it is missing. Does not count as a use.
  Value* find(Key const& key) { return value_of(key); }
  Value const* find(Key const& key) const { return value_of(key); }

  void erase(Key const& key) {
    if (auto const found = index_.find(key); found != index_.end()) {
      entries_.erase(found->second);
      index_.erase(found);
    }
  }

 private:
  using entry_list = std::list<std::pair<Key, Value>>;

  Value* value_of(Key const& key) const {
    auto const found = index_.find(key);
    return found == index_.end() ? nullptr : &found->second->second;
  }

  std::size_t size_max_;
  entry_list entries_;  // least recently used first
  std::unordered_map<Key, typename entry_list::iterator, Hash> index_;
};

}  // namespace chepiao
