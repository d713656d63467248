#pragma once

#include <filesystem>
#include <functional>
#include <stop_token>

#include "platform/base/instant.h"

namespace chepiao::app::offsite {

// Runs work on a folder whose mount may hang, on a thread of its own. After the timeout or a stop
// it throws store_unavailable and leaves the work running, so the work must own all that it uses,
// and must not throw. Later calls for the folder wait for it, which keeps their order and bounds
// the threads.
void call_on_mount(std::filesystem::path const& folder,
                   std::move_only_function<void()> work,
                   milliseconds timeout,
                   std::stop_token const&);

}  // namespace chepiao::app::offsite
