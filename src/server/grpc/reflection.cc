#include "server/grpc/reflection.h"

#include <algorithm>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <google/protobuf/descriptor.pb.h>
#include <boost/json.hpp>

#include "server/grpc/json_mapping.h"
#include "server/grpc/reply.h"

namespace chepiao::api::rpc {
namespace {

// The responses are built as JSON values, whose strings may hold any bytes.
using members = boost::json::object;

members error_response(status_code code, std::string_view text) {
  return {
      {"error_response", members{{"error_code", static_cast<int>(code)}, {"error_message", text}}}};
}

members service_list(schema const& types) {
  auto list = boost::json::array{};
  for (auto const* const each : types.services()) {
    list.push_back(members{{"name", each->full_name()}});
  }
  return {{"list_services_response", members{{"service", std::move(list)}}}};
}

// The file comes first, then all that it imports, each with its comments.
members file_with_imports(pb::FileDescriptor const* first) {
  if (first == nullptr) {
    return error_response(status_code::not_found, "There is no such file or symbol");
  }
  auto files = std::vector{first};
  auto list = boost::json::array{};
  for (auto next = std::size_t{0}; next < files.size(); ++next) {
    auto const& file = *files[next];
    for (auto i = 0; i < file.dependency_count(); ++i) {
      if (std::ranges::find(files, file.dependency(i)) == files.end()) {
        files.push_back(file.dependency(i));
      }
    }
    auto description = pb::FileDescriptorProto{};
    file.CopyTo(&description);
    file.CopyJsonNameTo(&description);
    file.CopySourceCodeInfoTo(&description);
    list.emplace_back(description.SerializeAsString());
  }
  return {{"file_descriptor_response", members{{"file_descriptor_proto", std::move(list)}}}};
}

members reflection_answer(schema const& types, members const& request) {
  auto const& pool = types.pool();
  if (request.contains("list_services")) {
    return service_list(types);
  }
  if (auto const* const name = request.if_contains("file_by_filename")) {
    return file_with_imports(pool.FindFileByName(std::string{name->as_string()}));
  }
  if (auto const* const name = request.if_contains("file_containing_symbol")) {
    return file_with_imports(pool.FindFileContainingSymbol(std::string{name->as_string()}));
  }
  // No type has extensions.
  if (auto const* const name = request.if_contains("all_extension_numbers_of_type")) {
    if (pool.FindMessageTypeByName(std::string{name->as_string()}) == nullptr) {
      return error_response(status_code::not_found, "There is no such type");
    }
    return {{"all_extension_numbers_response", members{{"base_type_name", *name}}}};
  }
  if (request.contains("file_containing_extension")) {
    return error_response(status_code::not_found, "There is no such extension");
  }
  return error_response(status_code::unimplemented, "This kind of request is not known");
}

}  // namespace

pb::MethodDescriptor const* reflection_method(schema const& types, std::string_view path) {
  for (auto const* const service : types.services()) {
    if (service->name() == "ServerReflection" &&
        path == fmt::format("/{}/{}", service->full_name(), service->method(0)->name())) {
      return service->method(0);
    }
  }
  return nullptr;
}

std::optional<std::string> reflect(schema const& types,
                                   pb::MethodDescriptor const& method,
                                   std::string const& request) {
  auto const parsed = types.parse(method.input_type(), request);
  if (!parsed) {
    return std::nullopt;
  }
  auto const question = to_json(*parsed);
  if (!question) {
    return std::nullopt;
  }
  auto answer = reflection_answer(types, *question);
  answer.emplace("original_request", *question);
  auto const response = types.create(method.output_type());
  from_json(answer, *response);
  return response->SerializeAsString();
}

}  // namespace chepiao::api::rpc
