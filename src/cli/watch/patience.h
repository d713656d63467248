#pragma once

#include "platform/runtime/interruptible_sleep.h"

namespace chepiao::upstream {

using patience = sleeper;
using real_patience = interruptible_sleep;

}  // namespace chepiao::upstream
