#pragma once

#include <map>
#include <string>

#include "identity/accounts/access_control.h"
#include "identity/accounts/identity.h"
#include "platform/http_server/server.h"

namespace chepiao::api {

// Stands before every operation that is not for everybody, so that no endpoint can forget to ask.
// What an operation is called and whether one has to sign in for it stands in openapi/chepiao.json,
// who may ask for it in identity/permission.cc.
class permits {
 public:
  explicit permits(identity const&);

  // The same route, refusing unauthenticated, then not_allowed before anything else is looked at.
  // An operation that is asked for parts of the operator looks itself at which part it is. Throws
  // std::logic_error for a route without a row in either table.
  http::route guarded(http::route) const;

 private:
  identity const& people_;
  std::map<std::string, std::string, std::less<>> protected_;  // "GET /api/v1/orders": operation
  std::map<std::string, std::string, std::less<>> open_;
};

}  // namespace chepiao::api
