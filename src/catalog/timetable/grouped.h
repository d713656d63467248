#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <utility>
#include <vector>

namespace chepiao {

// Items in numbered groups, one array for all; within a group in the order in which they were
// given.
template <typename T>
class grouped {
 public:
  grouped() = default;

  // Requires that every group number is below `groups`.
  grouped(std::size_t groups, std::vector<std::pair<std::uint32_t, T>> const& all)
      : begins_(groups + 1, 0) {
    for (auto const& [group, item] : all) {
      ++begins_[group + 1];
    }
    for (auto i = std::size_t{1}; i < begins_.size(); ++i) {
      begins_[i] += begins_[i - 1];
    }
    auto next = begins_;
    items_.resize(all.size());
    for (auto const& [group, item] : all) {
      items_[next[group]++] = item;
    }
  }

  std::span<T const> of(std::size_t group) const {
    return {items_.data() + begins_[group], items_.data() + begins_[group + 1]};
  }
  std::span<T> of(std::size_t group) {
    return {items_.data() + begins_[group], items_.data() + begins_[group + 1]};
  }
  std::size_t groups() const { return begins_.empty() ? 0 : begins_.size() - 1; }
  std::size_t bytes() const {
    return items_.capacity() * sizeof(T) + begins_.capacity() * sizeof(std::uint32_t);
  }

 private:
  std::vector<T> items_;
  std::vector<std::uint32_t> begins_;
};

}  // namespace chepiao
