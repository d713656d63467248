#include "server/jobs/retention_job.h"

#include <algorithm>
#include <stdexcept>
#include <utility>

#include <fmt/format.h>

#include "server/storage/store_list.h"

namespace chepiao::app {

retention_job::retention_job(clock const& time, int years, std::vector<retention_step> steps)
    : time_{&time}, years_{years}, steps_{std::move(steps)} {
  for (auto const& store : all_stores()) {
    if (!store.expiring.empty() &&
        std::ranges::count(steps_, store.name, &retention_step::store) == 0) {
      throw std::logic_error{fmt::format("nothing deletes the expired rows of {}", store.name)};
    }
  }
}

std::string retention_job::operator()() {
  auto const cutoff = retention_cutoff(time_->now(), years_);
  if (!cutoff) {
    return "records are kept for ever";
  }
  auto parts = std::vector<std::string>{};
  auto has_failed = false;
  for (auto& step : steps_) {
    try {
      parts.push_back(run(step, *cutoff));
    } catch (std::exception const& e) {
      parts.push_back(fmt::format("{} failed ({})", step.records, e.what()));
      has_failed = true;
    }
  }
  auto report = fmt::format("deleted: {}", fmt::join(parts, ", "));
  if (has_failed) {
    throw std::runtime_error{report};
  }
  return report;
}

std::string retention_job::run(retention_step& step, instant cutoff) const {
  auto const deadline = time_->now() + kStepTimeMax;
  auto deleted = std::int64_t{0};
  for (step.position.cutoff = cutoff; time_->now() < deadline;) {
    auto const batch = step.delete_batch(step.position);
    if (!batch) {
      throw std::runtime_error{std::string{row_of(batch.error().code).wire_code}};
    }
    deleted += batch->deleted;
    if (!batch->next) {
      step.position = {};
      return fmt::format("{} {}", deleted, step.records);
    }
    step.position.after = *batch->next;
  }
  return fmt::format("{} {} (the next run goes on)", deleted, step.records);
}

}  // namespace chepiao::app
