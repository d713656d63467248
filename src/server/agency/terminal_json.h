#pragma once

#include <cstdint>
#include <map>
#include <string_view>

#include "agency/directory/terminal.h"
#include "agency/tasks/terminal_desk.h"
#include "contract/schemas/AgencyTerminal.h"
#include "server/endpoint/context.h"

// Lookup and JSON form of terminals.

namespace chepiao::api::agencies {

enum class deleted_terminals : std::uint8_t { hidden, shown };

// The terminal in the path, if the caller administers it. Refusal: not_found.
result<offices::terminal> terminal_in(request_context const&,
                                      deleted_terminals = deleted_terminals::hidden);

using terminal_work = std::map<agency::terminal_id, bureau::terminal_row>;
terminal_work work_by_terminal(request_context const&);

// "online", "busy", "quiet", "offline", "disabled" or "deleted".
std::string_view terminal_status(offices::terminal const&, bureau::terminal_row const& work);
contract::AgencyTerminal terminal_json(request_context const&,
                                       offices::terminal const&,
                                       bureau::terminal_row const& work);
// The same for a terminal as stored now, which exists or was deleted.
contract::AgencyTerminal terminal_json(request_context const&, agency::terminal_id);

}  // namespace chepiao::api::agencies
