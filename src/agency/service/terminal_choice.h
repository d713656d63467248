#pragma once

#include <array>
#include <string_view>
#include <vector>

#include <boost/json/object.hpp>

#include "agency/dispatch/ids.h"
#include "platform/base/result.h"

namespace chepiao::api::cloud {

// The names under which a request chooses terminals. It may use one of them.
inline constexpr auto kTerminalChoiceNames =
    std::to_array<std::string_view>({"terminals", "terminal_ids", "terminal_id"});

// The chosen terminals; empty if the request names none. Each field is a list of ids, one id, or
// ids with commas, and an id is a string or a number. Refusal: invalid_field.
result<std::vector<agency::terminal_id>> read_terminal_choice(boost::json::object const& request);

}  // namespace chepiao::api::cloud
