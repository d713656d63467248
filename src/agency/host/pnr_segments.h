#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include <boost/json.hpp>

#include "agency/host/journey_line.h"
#include "agency/host/turn.h"

// The segments of a PNR: one train and class each, with the passengers who share it.

namespace chepiao::host {

struct pnr_segment {
  journey_line line;
  std::vector<pnr_ticket> tickets{};  // none before it is booked
  std::string product{};              // the fare's code; empty: the default one
  std::size_t number = 0;             // from 1 among those that can be changed; 0: it cannot

  // The ticket that tells how it runs, and its fare: a live one if there is any, and not an
  // infant's, who joins a segment of any fare. Null without tickets.
  pnr_ticket const* leading() const;
  std::vector<std::string> seats() const;
  std::vector<std::string> changes() const;  // as change_lines()
};

// In order of travel. A change that is being entered comes last.
std::vector<pnr_segment> segments_of(turn const&, draft const&);

// One extra of a passenger.
struct pnr_extra {
  std::size_t person = 0;
  std::string code;
  std::size_t units = 0;
  std::string train{};  // empty while it is only asked for
  ticket_id ticket{};
};
std::vector<pnr_extra> extras_of(draft const&);

// The segment code of a booking in this state: "HK", "RR", "HL" or "HX".
std::string_view action_of(order_status);

boost::json::object segment_json(draft const&, pnr_segment const&);

}  // namespace chepiao::host
