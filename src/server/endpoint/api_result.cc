#include "server/endpoint/api_result.h"

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

namespace chepiao::api {

api_error::api_error(refusal refused, boost::json::object members, header_fields fields)
    : why{std::move(refused)}, details(std::move(members)), headers(std::move(fields)) {}

http::response api_error::response() const {
  auto out = refused(why);
  replace_headers(out, headers);
  if (!details.empty()) {
    auto body = boost::json::parse(out.body);
    for (auto const& [name, value] : details) {
      body.as_object()[name] = value;
    }
    out.body = boost::json::serialize(body);
  }
  return out;
}

void replace_headers(http::response& response, header_fields const& headers) {
  for (auto const& each : headers) {
    std::erase_if(response.headers, [&](auto const& old) { return old.first == each.first; });
  }
  response.headers.insert(response.headers.end(), headers.begin(), headers.end());
}

http::response file_response(std::string bytes,
                             std::string_view content_type,
                             std::string const& name) {
  auto out = private_json(200, std::move(bytes));
  out.content_type = content_type;
  out.headers.emplace_back("Content-Disposition", "attachment; filename=\"" + name + "\"");
  return out;
}

}  // namespace chepiao::api
