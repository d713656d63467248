#pragma once

#include <map>
#include <string>
#include <vector>

#include "cli/watch/job_means.h"
#include "cli/watch/train_row.h"

namespace chepiao::upstream {

// Logs the delays and cancellations of a job's trains, and notifies its owner when they leave it no
// train. The job goes on, because a server does not say whether a cancellation is final. One
// thread.
class disruption_report {
 public:
  explicit disruption_report(job_means const& with) : with_{with}, alerts_{with} {}

  // The result of one search.
  void add(service_day, wanted_way const& codes, std::vector<train_row> const&);
  // `is_complete`: every search of the round has succeeded.
  void finish_round(bool is_complete);

 private:
  struct train_state {
    int delay = 0;
    bool is_cancelled = false;
  };
  struct round_counts {
    int usable = 0;
    int late = 0;
    int cancelled = 0;
  };

  void log_change(service_day, train_row const&);

  job_means const& with_;
  complaints alerts_;
  std::map<std::string, train_state> logged_;  // by number, day and station
  round_counts round_;
};

}  // namespace chepiao::upstream
