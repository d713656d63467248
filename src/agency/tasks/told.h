#pragma once

#include <functional>

#include "platform/base/result.h"

namespace chepiao::bureau {

// Runs exactly once, on the writer's thread or within the call that it was given to. Must not block
// or throw. What it tells is durable. Further refusals of whatever is asked: overloaded, stopping,
// storage_full.
template <typename What>
using told = std::move_only_function<void(result<What>)>;

}  // namespace chepiao::bureau
