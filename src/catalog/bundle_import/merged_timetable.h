#pragma once

#include <optional>

#include "catalog/bundle_import/import_bundle.h"
#include "catalog/import/import.h"

namespace chepiao {

// The timetable's part in an import: what the importers compare a source with, and what is then put
// back into their result.
class timetable_merge {
 public:
  // `in_force` may be null, and outlives this. `has_source_record` is false for a catalog of an
  // earlier release, which did not mark the operator's own services.
  timetable_merge(timetable const* in_force, import_request const&, bool has_source_record);

  // The timetable as its source had it; null before the first import.
  timetable const* previous() const;

  // Leaves the timetable with its index. The days from `later_edition_from` stay as they are.
  void finish(imported&,
              bool keeps_setup,
              bool is_same_source,
              std::optional<service_day> later_edition_from,
              service_day today) const;

 private:
  timetable const* plain() const;

  timetable const* in_force_;
  instant now_;
  std::optional<timetable> plain_;   // without exceptions, if it has any
  std::optional<timetable> source_;  // and without edits, if it has any
};

}  // namespace chepiao
