#include "server/agency/task_callback.h"

#include "agency/service/callback_address.h"
#include "agency/service/cloud.h"
#include "server/agency/key_access.h"
#include "server/common/json_body.h"

namespace chepiao::api::cloud {

result<task_callback> take_callback(asking const& a, boost::json::object& body) {
  auto const* const given = body.if_contains("callback");
  if (given == nullptr) {
    return task_callback{};
  }
  auto const fields = TRY(json_fields::of(*given, "callback"));
  TRY(fields.only({"key_id", "url"}));
  auto const key = visible_key(a, TRY(fields.text("key_id", kWordMax)));
  if (!key || key->user != a.who || !key->details.is_enabled) {
    return refuse(refusal_code::invalid_field, "callback.key_id");
  }
  auto out = task_callback{.url = TRY(read_url(given->as_object(), "url", "callback.url")),
                           .credential = callback_credential{.config = key->number}.number()};
  if (out.url.empty()) {
    out.url = key->details.callback_url;
  }
  if (out.url.empty()) return refuse(refusal_code::invalid_field, "callback.url");
  TRY(agency::check_callback_address(a.all.with.callback_rules, out.url, "callback.url"));
  body.erase("callback");
  return out;
}

}  // namespace chepiao::api::cloud
