#pragma once

#include <memory>

namespace chepiao {
class live_catalog;
}

namespace chepiao::app {

// A subscription that keeps operator_country() at that of the live catalog while it exists.
class country_in_force {
 public:
  explicit country_in_force(live_catalog&);
  ~country_in_force();
  country_in_force(country_in_force const&) = delete;
  country_in_force& operator=(country_in_force const&) = delete;

 private:
  std::shared_ptr<void> subscription_;
};

}  // namespace chepiao::app
