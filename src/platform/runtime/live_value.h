#pragma once

#include <concepts>
#include <memory>
#include <mutex>
#include <type_traits>
#include <utility>

namespace chepiao {

// A handle to a setting that can be replaced while the server runs. Copies of the handle share the
// value. get() and set() are for any thread.
template <typename Value>
class live_value {
 public:
  live_value() = default;
  template <typename From>
    requires(!std::same_as<From, live_value> && std::is_convertible_v<From, Value>)
  live_value(From first) {  // NOLINT(google-explicit-constructor): stands in for a plain value
    cell_->value = std::move(first);
  }

  Value get() const {
    auto const lock = std::lock_guard{cell_->mutex};
    return cell_->value;
  }
  void set(Value next) const {
    auto const lock = std::lock_guard{cell_->mutex};
    std::swap(cell_->value, next);  // the old value is destroyed outside the lock
  }

 private:
  struct shared_cell {
    std::mutex mutex;
    Value value{};
  };
  std::shared_ptr<shared_cell> cell_ = std::make_shared<shared_cell>();
};

}  // namespace chepiao
