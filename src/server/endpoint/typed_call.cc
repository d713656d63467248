#include "server/endpoint/typed_call.h"

#include "server/common/json_body.h"

namespace chepiao::api {

result<boost::json::value> request_input(public_context const& c, contract::reader::source kind) {
  auto out = boost::json::value(boost::json::object_kind);
  if (kind == contract::reader::source::query) {
    for (auto const& [name, value] : c.request.query) {
      out.get_object().emplace(name, value);  // the first of a name counts
    }
  } else if (c.operation.is_body_required || !c.request.body.empty()) {
    auto memory = json_memory{};
    out = TRY(parse_body(c.request, memory));  // copies out of `memory`
  }
  return out;
}

result<std::string> body_meaning(public_context const& c, std::string_view without) {
  auto body = TRY(request_input(c, contract::reader::source::body));
  if (!without.empty()) body.as_object().erase(without);
  return canonical_text(body);
}

http::response success_response(public_context const& c, std::string json) {
  if (c.operation.cache == contract::cache_rule::shared) {
    return shared_answer(c.request, "application/json", std::move(json));
  }
  auto out = json.empty() ? no_content() : private_json(200, std::move(json));
  out.status = c.operation.status;
  return out;
}

}  // namespace chepiao::api
