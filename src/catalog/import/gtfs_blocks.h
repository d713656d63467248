#pragma once

#include <cstdint>
#include <set>
#include <utility>
#include <vector>

#include "catalog/import/gtfs_input.h"
#include "catalog/import/gtfs_trip_index.h"
#include "catalog/timetable/transfer_table.h"

namespace chepiao {

// What transfers.txt says about staying on board. Trips are positions in gtfs_trip_index::runs().
struct gtfs_linked_trips {
  std::vector<through_link> links;                              // transfer_type 4
  std::set<std::pair<std::uint32_t, std::uint32_t>> separated;  // 5, and 3 between two trips
};

// Whether a ticket can end at the first stop of the link and another begin at the second.
bool is_bookable(gtfs_trip_index const&, through_link const&);

// The links between trips that follow each other in a block on one service day, where the second
// leaves from the first's last station within an hour and `stated` says nothing else. Blocks that
// cannot be followed get a note in the input's report.
std::vector<through_link> links_of_blocks(gtfs_trip_index const&,
                                          gtfs_linked_trips const& stated,
                                          gtfs_input const&);

}  // namespace chepiao
