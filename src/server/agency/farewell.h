#pragma once

#include <memory>

#include "platform/base/ids.h"
#include "platform/http_server/server.h"

namespace chepiao::api {
struct agency_cloud;
}  // namespace chepiao::api

namespace chepiao::api::cloud {

// Wraps the responder of an erasure. When it succeeds, the agencies' data about the account is
// erased before the response is sent.
std::unique_ptr<http::responder> with_farewell(agency_cloud&,
                                               account_id,
                                               std::unique_ptr<http::responder>);

}  // namespace chepiao::api::cloud
