#pragma once

#include "catalog/feed/import_report.h"
#include "catalog/timetable/service_heirs.h"
#include "catalog/timetable/timetable.h"

namespace chepiao {

struct service_merge {
  timetable const& in_force;  // without its exceptions
  timetable const& source;    // as_in_source() of that
  service_day today;
  // The source has the format of the last one. Otherwise it may be an export, and what it has in
  // common with the operator's changes stays theirs.
  bool is_same_source = true;
};

// Makes the operator's changes again in an imported timetable. Where the source has changed the
// same thing, the operator's stays and the report gets the note `edit_conflict`. Does not build the
// index.
void merge_service_edits(timetable& imported, service_merge const&, service_heirs&, import_report&);

}  // namespace chepiao
