#pragma once

#include <chrono>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/clock.h"
#include "platform/base/expiry.h"
#include "platform/base/result.h"

namespace chepiao::app {

// One kind of record that expires, and how its owner deletes a batch.
struct retention_step {
  std::string_view store;
  std::string_view records;  // a plural, for the job's report
  std::function<result<expiry_result>(expiry_request const&)> delete_batch;
  expiry_request position = {};  // where an unfinished run goes on
};

// The daily job that deletes records older than the retention period: those of the tables in
// store_definition::expiring.
class retention_job {
 public:
  static constexpr auto kStepTimeMax = std::chrono::minutes{5};  // in one run

  // Throws std::logic_error if a store with expiring tables has no step.
  retention_job(clock const&, int years, std::vector<retention_step>);

  // Returns what was deleted. If a step fails, the others still run, and the report is thrown as
  // std::runtime_error.
  std::string operator()();

 private:
  std::string run(retention_step&, instant cutoff) const;

  clock const* time_;
  int years_;
  std::vector<retention_step> steps_;
};

}  // namespace chepiao::app
