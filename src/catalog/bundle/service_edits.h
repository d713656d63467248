#pragma once

// The operator's changes to a source's services. A timetable keeps each such service as the source
// had it, so that an import can merge the last edition, the next one and the change (ADR 47).

#include <optional>

#include "catalog/timetable/timetable.h"

namespace chepiao {

// After the edits of a draft: remembers the source's form of what they changed, and marks what they
// added as the operator's own. Requires that `edited` has its lines.
void record_service_edits(timetable& edited, timetable const& previous);

// Whether a service with these days is other than its source has it.
bool differs_from_source(timetable const&, service const&, calendar const&, source_service const&);

// The timetable with the stops, days, numbers and lines of its source, so that an import
// recognises them. Days that the operator added stay, since the source may bring them too. Requires
// that it has no exceptions. Nothing if no service was edited.
std::optional<timetable> as_in_source(timetable const&, service_day today);

// A service of this timetable as a source's.
source_service source_form_of(timetable const&, service const&, calendar const& days);

}  // namespace chepiao
