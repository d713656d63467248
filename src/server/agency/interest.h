#pragma once

#include "platform/base/ids.h"
#include "server/agency/news_board.h"

namespace chepiao::api {
struct agency_cloud;
}

namespace chepiao::api::cloud {

// Their own tasks, money and notices, and the terminals that they may have at work.
news_board::interest interest_of_user(agency_cloud&, account_id);

// Tasks that staff sees in its lists, and terminals that it administers.
news_board::interest interest_of_staff(agency_cloud&, account_id);

}  // namespace chepiao::api::cloud
