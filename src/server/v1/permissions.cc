#include "identity/accounts/access_control.h"
#include "platform/text/json_text.h"
#include "server/common/answers.h"
#include "server/common/caller.h"
#include "server/common/permissions_text.h"
#include "server/v1/session_routes.h"

namespace chepiao::api::v1 {
namespace {

// A role within a part also lists permissions that work only for the whole operator.
permission_set effective_permissions(access_control const& access, account_id who) {
  auto out = access.permissions_of(who);
  auto const personal = permissions_of(standard_role::customer);
  for (auto i = std::size_t{0}; i < permission_table().size(); ++i) {
    if (out[i] && !personal[i] && permission_table()[i].over == permission_row::reach::whole) {
      out[i] = access.may(who, static_cast<permission>(i));
    }
  }
  return out;
}

}  // namespace

outcome get_permissions::operator()(http::request const& request) const {
  auto const who = TRY(account_of(people, request));
  auto const book = people.access().book();
  auto out = std::string{"{\"permissions\":"};
  append_permissions(out, people.access().permissions_of(who));
  out += ",\"effective\":";
  append_permissions(out, effective_permissions(people.access(), who));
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
