#pragma once

#include <optional>
#include <string>

#include "agency/dispatch/book.h"

namespace chepiao::agency {

// See dispatcher::flaw.
std::optional<std::string> flaw_of(book const&);

}  // namespace chepiao::agency
