#pragma once

#include "agency/dispatch/ids.h"
#include "agency/dispatch/task.h"
#include "platform/base/ids.h"
#include "platform/base/result.h"

namespace chepiao::api {
struct agency_cloud;
}

// The features that terminals declare, and that tasks need of them.

namespace chepiao::agency {

// Stores what a terminal declares and tells the dispatcher. Blocks.
result<void> declare_terminal_features(api::agency_cloud&, terminal_id, feature_set);

// Refuses with terminal_outdated a task that would only wait until it expires, because each of its
// terminals is known to lack a feature. One that has yet to start may turn out to have it.
result<void> check_terminal_features(api::agency_cloud&,
                                     account_id user,
                                     task_target const&,
                                     feature_set needs);

}  // namespace chepiao::agency
