#pragma once

#include "planning/catalog_drafts/timetable_fetcher.h"
#include "planning/realtime/feed_poller.h"
#include "server/settings/realtime_settings.h"

// The options of the feed readers. Both functions read the header files, and throw
// std::invalid_argument or unreadable_settings for unusable settings.

namespace chepiao::app {

timetable_fetcher::options fetcher_options_of(realtime_settings const&);
gtfs_rt::poller_options poller_options_of(realtime_settings const&);

}  // namespace chepiao::app
