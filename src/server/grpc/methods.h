#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/result.h"
#include "platform/http_server/router.h"
#include "platform/http_server/server.h"
#include "server/grpc/metadata.h"
#include "server/grpc/schema.h"

namespace chepiao::api::rpc {

// A method of chepiao.v1 and the operation of /api/v1 that serves it.
struct method {
  pb::MethodDescriptor const* descriptor = nullptr;
  std::string_view verb;
  std::string_view pattern;  // each {id} is the next of the request message's first fields
};

// An HTTP request that has passed its route's admission check and body limit.
struct routed_request {
  http::route const* route = nullptr;  // lives as long as the table
  http::request request;
};

// The table of methods, which turns calls into requests to the API's routes. Any thread.
class method_table {
 public:
  method_table(schema const&, std::vector<http::route>);

  // By the path of a call, "/chepiao.v1.Orders/GetOrder". Null if there is none.
  method const* find(std::string_view path) const;

  // The other fields of `message` become the body of a POST, and the query of anything else.
  result<routed_request> route(method const&,
                               std::string const& message,
                               metadata,
                               std::string peer) const;

  // A request to GET /readyz.
  result<routed_request> readiness() const;

 private:
  result<routed_request> admit(http::request) const;

  schema const& types_;
  http::router routes_;
  std::map<std::string, method, std::less<>> methods_;
};

}  // namespace chepiao::api::rpc
