#include "sales/live_catalog/live_catalog.h"

#include <utility>

#include "platform/base/check.h"

namespace chepiao {

live_catalog::live_catalog(shared_catalog first) : current_{std::move(first)} {
  CHECK(current_ != nullptr);
}

shared_catalog live_catalog::current() const {
  auto const lock = std::scoped_lock{current_mutex_};
  return current_;
}

std::shared_ptr<void> live_catalog::on_change(preparer added) {
  auto const entry = std::make_shared<preparer>(std::move(added));
  auto const lock = std::scoped_lock{preparers_mutex_};
  preparers_.push_back(entry);
  return {entry.get(), [this, entry](preparer*) {
            auto const held = std::scoped_lock{preparers_mutex_};
            std::erase(preparers_, entry);
          }};
}

live_catalog::switch_over live_catalog::prepare(shared_catalog const& next) {
  CHECK(next != nullptr);
  auto steps = std::vector<switch_over>{};
  auto const lock = std::scoped_lock{preparers_mutex_};
  steps.reserve(preparers_.size());
  for (auto const& each : preparers_) {
    steps.push_back((*each)(next));
  }
  return [this, other = next, steps = std::move(steps)]() mutable {
    {
      auto const held = std::scoped_lock{current_mutex_};
      std::swap(current_, other);
    }
    for (auto const& step : steps) {
      step();
    }
  };
}

}  // namespace chepiao
