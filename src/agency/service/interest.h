#pragma once

#include "agency/service/change_feed.h"
#include "platform/base/ids.h"

namespace chepiao::api {
struct agency_cloud;
}

namespace chepiao::api::cloud {

// Their own tasks, money and notices, and the terminals that they may have at work.
agency::change_filter interest_of_user(agency_cloud&, account_id);

// Tasks that staff sees in its lists, and terminals that it administers.
agency::change_filter interest_of_staff(agency_cloud&, account_id);

}  // namespace chepiao::api::cloud
