#include "sales/pipeline/undescribed.h"

#include <set>
#include <variant>

#include "platform/journal/replay.h"
#include "sales/event/record.h"

namespace chepiao {
namespace {

void note_wishes(std::vector<waiting_wish> const& wishes, std::set<departure_id>& ids) {
  for (auto const& wish : wishes) {
    if (!wish.leg) {
      ids.insert(wish.departure);
    }
  }
}

void note_routes(event const& one, std::set<departure_id>& ids) {
  if (auto const* const opened = std::get_if<departure_opened>(&one)) {
    if (!opened->route) {
      ids.insert(opened->departure);
    }
  } else if (auto const* const widened = std::get_if<order_widened>(&one)) {
    note_wishes(widened->wishes, ids);  // a joined wish has a departure_opened
  } else if (auto const* const described = std::get_if<departure_described>(&one)) {
    ids.erase(described->departure);
  }
}

}  // namespace

std::vector<departure_id> undescribed_departures(journal::log& log, std::uint64_t after_seq) {
  auto ids = std::set<departure_id>{};
  journal::replay<record>(log, after_seq, decode, [&](journal::decoded_row<record> const& row) {
    for (auto const& happened : row.records) {
      for (auto const& one : happened.events) {
        note_routes(one, ids);
      }
    }
  });
  return {ids.begin(), ids.end()};
}

}  // namespace chepiao
