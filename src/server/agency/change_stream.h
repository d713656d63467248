#pragma once

#include <memory>

#include "agency/service/change_feed.h"
#include "platform/http_server/server.h"

namespace chepiao::api::cloud {

// Sends the changes that pass the filter as server-sent events, until the client disconnects.
void stream_changes(agency::change_feed&,
                    agency::change_filter,
                    std::shared_ptr<http::event_stream>);

}  // namespace chepiao::api::cloud
