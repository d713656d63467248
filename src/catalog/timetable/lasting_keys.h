#pragma once

// The lasting identity of departures. Service ids and keys change with a timetable's editions; a
// departure that is the same train keeps its lasting key. Tickets, cancellations and drivers follow
// that key, so they all follow one map (ADR 47).

#include <string_view>
#include <vector>

#include "catalog/timetable/service_heirs.h"
#include "catalog/timetable/timetable.h"

namespace chepiao {

// Both also work for a withdrawn service, and for days that a service has lost.
std::string_view lasting_key_of(service const&, service_day);
// That of its days which no other train had. In catalogs of earlier releases it is the base key.
std::string_view usual_lasting_key(service const&);
// The usual one first.
std::vector<std::string_view> lasting_keys_of(service const&);

// Makes `to` the same train as `from`.
void copy_lasting_keys(service const& from, service& to);

// Gives the running services of an imported timetable their lasting keys.
void assign_lasting_keys(timetable& imported,
                         timetable const& previous,
                         service_heirs const&,
                         service_day today);

// Gives a new id to each service whose days are counted anew, or that has passed to another line or
// carrier. Requires that `next` has its lines, and does not build its index.
void renew_service_ids(timetable& next, timetable const& previous);

}  // namespace chepiao
