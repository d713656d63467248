#include "identity/accounts/access_control.h"
#include "platform/text/json_text.h"
#include "server/common/answers.h"
#include "server/common/caller.h"
#include "server/common/permissions_text.h"
#include "server/v1/session_routes.h"

namespace chepiao::api::v1 {

outcome get_permissions::operator()(http::request const& request) const {
  auto const who = TRY(account_of(people, request));
  auto const book = people.access().book();
  auto out = std::string{"{\"permissions\":"};
  append_permissions(out, people.access().permissions_of(who));
  out += ",\"grants\":[";
  for (auto const& each : book->grants()) {
    if (each.holder == who) {
      out += out.back() == '[' ? "{" : ",{";
      append_grant(out, schedule, each);
      out += '}';
    }
  }
  out += "]}";
  return private_json(200, std::move(out));
}

}  // namespace chepiao::api::v1
