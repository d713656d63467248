#pragma once

#include "platform/base/instant.h"

namespace chepiao::upstream {

// What time it is at a host, from the `Date` of its answers: sales begin by its clock, not by ours.
// Dates are whole seconds; where they change tells more than any single one.
class host_clock {
 public:
  // `date` was written between these two moments of our clock.
  void learn(instant date, instant asked, instant answered) {
    auto const least = date - answered;
    auto const most = date + seconds{1} - asked;
    if (is_known_ && least <= most_ && most >= least_) {
      least_ = least > least_ ? least : least_;
      most_ = most < most_ ? most : most_;
    } else {  // the first one, or one of the clocks was set
      least_ = least;
      most_ = most;
      is_known_ = true;
    }
  }
  // Theirs less ours.
  milliseconds ahead() const { return is_known_ ? (least_ + most_) / 2 : milliseconds{0}; }

 private:
  bool is_known_ = false;
  milliseconds least_{0};
  milliseconds most_{0};
};

}  // namespace chepiao::upstream
