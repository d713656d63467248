#pragma once

#include <cstddef>
#include <functional>
#include <utility>

#include "agency/tasks/page.h"

namespace chepiao::reports {

// Goes through a list of the bureau's from row to row, page by page.
template <typename Row>
class page_walk {
 public:
  using reading = std::function<bureau::page<Row>(bureau::page_place)>;

  explicit page_walk(reading read) : read_{std::move(read)} {}

  // Null after the last.
  Row const* next() {
    while (at_ == now_.rows.size()) {
      if (has_begun_ && now_.next == 0) {
        return nullptr;
      }
      now_ = read_({.before = now_.next, .limit = bureau::kPageMax});
      has_begun_ = true;
      at_ = 0;
    }
    return &now_.rows[at_++];
  }

 private:
  reading read_;
  bureau::page<Row> now_;
  std::size_t at_ = 0;
  bool has_begun_ = false;
};

}  // namespace chepiao::reports
