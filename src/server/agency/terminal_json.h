#pragma once

#include <cstdint>
#include <string_view>

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>

#include "agency/directory/terminal.h"
#include "agency/tasks/terminal_desk.h"
#include "server/agency/native.h"

// Lookup and JSON form of terminals, shared by the staff routes.

namespace chepiao::api::cloud {

enum class deleted_terminals : std::uint8_t { hidden, shown };

// The terminal in the path, if the caller administers it. Refusal: not_found.
result<offices::terminal> terminal_in(asking const&, deleted_terminals = deleted_terminals::hidden);

// "online", "busy", "quiet", "offline", "disabled" or "deleted".
std::string_view terminal_status(offices::terminal const&, bureau::terminal_row const& work);

boost::json::object terminal_json(agency_cloud&,
                                  offices::terminal const&,
                                  bureau::terminal_row const& work);
boost::json::array pnrs_json(agency_cloud&, bureau::page<bureau::terminal_pnr_row> const&);
boost::json::array status_changes_json(agency_cloud&,
                                       bureau::page<bureau::terminal_event_row> const&);

}  // namespace chepiao::api::cloud
