#include "server/agency/key_access.h"

#include "agency/service/cloud.h"
#include "agency/service/numbers.h"
#include "platform/text/text.h"

namespace chepiao::api::cloud {

result<offices::api_config> visible_key(asking const& a, std::string_view key_id) {
  auto const number = number_in(key_id);
  auto const records = a.all.back.now();
  auto const* const key = number ? records->configs->find(*number) : nullptr;
  if (key == nullptr) return refuse(refusal_code::not_found);
  auto const where = records->where_is(key->user).value_or(scope{});
  if (key->user != a.who && !a.over.covers(where)) return refuse(refusal_code::not_found);
  return *key;
}

result<std::string> read_url(boost::json::object const& body,
                             std::string_view name,
                             std::string const& field) {
  auto const* const value = body.if_contains(name);
  if (value == nullptr || value->is_null()) {
    return std::string{};
  }
  if (!value->is_string()) return refuse(refusal_code::invalid_field, field);
  return std::string{trimmed(trim(value->get_string(), " \t\r\n"))};
}

}  // namespace chepiao::api::cloud
