#include "server/agency/signed_request.h"

namespace chepiao::api::cloud {

result<signing::claim> claim_of(http::request const& request) {
  auto const target = signing::target_of(request.path, request.query);
  return signing::read_claim({.method = request.method,
                              .target = target,
                              .headers = request.headers,
                              .body = request.body,
                              .peer = request.peer});
}

}  // namespace chepiao::api::cloud
