#pragma once

#include "platform/runtime/interruptible_sleep.h"

namespace chepiao::agent {

using patience = wakeable_sleeper;

}  // namespace chepiao::agent
