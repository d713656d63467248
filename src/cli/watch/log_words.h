#pragma once

#include <string_view>

#include "cli/watch/assistant_records.h"
#include "notify/outbox/letter.h"

namespace chepiao::upstream {

// What a line of the log begins with.
std::string_view words_of(log_line::step, outbound::language);
std::string_view words_of(job_state, outbound::language);

}  // namespace chepiao::upstream
