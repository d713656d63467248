#include "catalog/bundle_import/merged_timetable.h"

#include <algorithm>

#include "catalog/bundle/carried_services.h"
#include "catalog/bundle/departure_exceptions.h"
#include "catalog/bundle/merged_services.h"
#include "catalog/bundle/service_edits.h"
#include "catalog/timetable/lasting_keys.h"
#include "catalog/timetable/lines.h"
#include "catalog/timetable/night_services.h"

namespace chepiao {
namespace {

// Among the services of a feed, only a draft can have added one with another key.
bool is_unmarked_own(service const& run) {
  return !run.calls.empty() && !run.is_extra && !is_from_gtfs(run);
}

}  // namespace

timetable_merge::timetable_merge(timetable const* in_force,
                                 import_request const& request,
                                 bool has_source_record)
    : in_force_{in_force}, now_{request.now} {
  if (in_force == nullptr) {
    return;
  }
  plain_ = without_exceptions(*in_force);
  auto const& all = plain()->services;
  auto const marks_own = !has_source_record && request.format == feed_format::gtfs &&
                         std::ranges::any_of(all, is_running_from_gtfs) &&
                         std::ranges::any_of(all, is_unmarked_own);
  auto const forgets_own = !request.keeps_edits() && (!in_force->edited_services.empty() ||
                                                      std::ranges::any_of(all, &service::is_own));
  if (marks_own || forgets_own) {
    if (!plain_) plain_ = *in_force;
    for (auto& run : plain_->services) {
      run.is_own = request.keeps_edits() && is_unmarked_own(run);
    }
    if (forgets_own) plain_->edited_services.clear();
  }
  source_ = as_in_source(*plain(), in_force->today(now_));
}

timetable const* timetable_merge::plain() const {
  return plain_ ? &*plain_ : in_force_;
}

timetable const* timetable_merge::previous() const {
  return source_ ? &*source_ : plain();
}

void timetable_merge::finish(imported& feed,
                             bool keeps_setup,
                             bool is_same_source,
                             std::optional<service_day> later_edition_from,
                             service_day today) const {
  if (in_force_ == nullptr) {
    return;
  }
  auto& schedule = feed.schedule;
  if (keeps_setup) {
    keep_days_before_start(schedule, *previous(), feed.heirs, now_, feed.report);
    if (later_edition_from) {
      keep_later_edition(schedule, *previous(), feed.heirs, *later_edition_from, feed.report);
    }
    merge_service_edits(schedule, {*plain(), *previous(), today, is_same_source}, feed.heirs,
                        feed.report);
    keep_own_services(schedule, *previous(), feed.heirs, now_);
  }
  keep_exceptions(schedule, *in_force_, feed.heirs, today, feed.report);
  complete_lines(schedule);
  renew_service_ids(schedule, *in_force_);
  schedule.build_index();
}

}  // namespace chepiao
