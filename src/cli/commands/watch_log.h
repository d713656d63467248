#pragma once

#include "cli/watch/assistant_records.h"
#include "notify/outbox/letter.h"

namespace chepiao::app {

outbound::language language_here();  // of the terminal

void print(upstream::log_line const&);

}  // namespace chepiao::app
