#include "server/grpc/reply.h"

#include <charconv>
#include <string_view>

#include <fmt/format.h>
#include <google/protobuf/any.pb.h>
#include <google/protobuf/unknown_field_set.h>
#include <boost/json.hpp>

#include "platform/http_server/response_writer.h"
#include "server/grpc/json_mapping.h"
#include "server/grpc/metadata.h"

namespace chepiao::api::rpc {
namespace {

status_code status_of(int http_status, std::string_view code) {
  // No route: an unknown method, or one that this server's mode lacks.
  if (code == row_of(refusal_code::not_found).wire_code) {
    return status_code::unimplemented;
  }
  switch (http_status) {
    case 400:
    case 422:
      return status_code::invalid_argument;
    case 401:
      return status_code::unauthenticated;
    case 403:
      return status_code::permission_denied;
    case 404:
      return status_code::not_found;
    case 408:
      return status_code::deadline_exceeded;
    case 409:
    case 412:
    case 428:
      return status_code::failed_precondition;
    case 413:
    case 429:
    case 431:
      return status_code::resource_exhausted;
    case 502:
    case 503:
    case 504:
      return status_code::unavailable;
    default:
      return status_code::internal;
  }
}

// Debian has no google/rpc/status.proto, so its three fields are written by number.
std::string serialized_status(reply const& failed, pb::Message const& detail) {
  auto any = pb::Any{};
  any.PackFrom(detail);
  auto fields = pb::UnknownFieldSet{};
  fields.AddVarint(1, static_cast<std::uint64_t>(failed.status));
  fields.AddLengthDelimited(2, failed.error_text);
  fields.AddLengthDelimited(3, any.SerializeAsString());
  auto out = std::string{};
  fields.SerializeToString(&out);
  return out;
}

int retry_after_seconds(metadata const& headers) {
  auto wait = 0;
  for (auto const& [name, value] : headers) {
    if (name == "retry-after") {
      std::from_chars(value.data(), value.data() + value.size(), wait);
    }
  }
  return wait;
}

}  // namespace

reply reply_of(schema const& types, pb::Descriptor const* type, http::response const& response) {
  if (response.status >= 300) {
    return error_reply(types, response);
  }
  auto const message = types.create(type);
  if (!http::is_bodiless(response.status)) {
    auto* target = message.get();
    if (type->real_oneof_decl_count() > 0) {
      target = message->GetReflection()->MutableMessage(
          target, type->field(response.status == 201 ? 1 : 0));
    }
    from_json(boost::json::parse(response.content()).as_object(), *target);
  }
  return {.message = message->SerializeAsString(), .headers = response_metadata(response)};
}

reply error_reply(schema const& types, http::response const& problem) {
  auto body = boost::json::parse(problem.content());
  auto& members = body.as_object();
  auto const code = std::string{members.at("code").as_string()};
  auto out = reply{
      .status = status_of(problem.status, code),
      .error_text = fmt::format("{}: {}", code, std::string_view{members.at("detail").as_string()}),
      .headers = response_metadata(problem),
      .trailers = {{"chepiao-code", code}}};
  members["retry_after_seconds"] = retry_after_seconds(out.headers);
  auto const detail = types.create(types.pool().FindMessageTypeByName("chepiao.v1.Problem"));
  from_json(members, *detail);
  out.error_details = serialized_status(out, *detail);
  return out;
}

}  // namespace chepiao::api::rpc
