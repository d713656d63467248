#pragma once

#include <optional>
#include <string>

#include "retail/watch_rules/match_tally.h"

namespace chepiao::upstream {

// The message about the setting that no listed train meets, or else about the wanted trains that
// are not listed. Nothing when all is well.
std::optional<std::string> mismatch_message(match_tally const&);

// The message about entries of not_trains that are no train numbers and exclude nothing.
std::optional<std::string> exclusions_message(match_tally const&);

}  // namespace chepiao::upstream
