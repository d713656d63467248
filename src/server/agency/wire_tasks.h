#pragma once

#include <memory>

#include "agency/dispatch/task.h"
#include "platform/http_server/server.h"

namespace chepiao::api {
struct agency_cloud;
}

// What users' programs ask for: the paths that existing callers know
// (docs/agencies/api-and-signing.md).

namespace chepiao::api::cloud {

// POST /api/query_av ... /api/authorize_pnr
struct publish_signed {
  agency_cloud& all;
  agency::task_type type{};
  void operator()(http::request const&, std::unique_ptr<http::responder>) const;
};

// GET and POST /api/task_status
struct tell_status {
  agency_cloud& all;
  void operator()(http::request const&, std::unique_ptr<http::responder>) const;
};

}  // namespace chepiao::api::cloud
