#include "server/grpc/json_mapping.h"

#include <cstdint>
#include <stdexcept>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "platform/text/ascii.h"

namespace chepiao::api::rpc {
namespace {

namespace json = boost::json;
using field_type = pb::FieldDescriptor;

constexpr auto kSingular = -1;
// Protobuf leaves out an empty list, which here means "remove all".
constexpr auto kWithRequiredExtras = "chepiao.v1.ExtrasRequest.TicketExtras";

// "SEAT_STATUS_": each enum starts with PREFIX_UNSPECIFIED.
std::string_view prefix_of(pb::EnumDescriptor const& type) {
  auto const first = std::string_view{type.value(0)->name()};
  return first.substr(0, first.rfind('_') + 1);
}

[[noreturn]] void throw_unmapped(field_type const& field) {
  throw std::logic_error{fmt::format("{} has no JSON form", field.full_name())};
}

// `index` is kSingular unless the field is repeated. A refusal names the path below the field.
result<json::value> json_value_of(pb::Message const& message, field_type const* field, int index) {
  auto const& access = *message.GetReflection();
  auto const is_single = index == kSingular;
  switch (field->cpp_type()) {
    case field_type::CPPTYPE_STRING:
      return json::value(is_single ? access.GetString(message, field)
                                   : access.GetRepeatedString(message, field, index));
    case field_type::CPPTYPE_MESSAGE: {
      auto inner = to_json(is_single ? access.GetMessage(message, field)
                                     : access.GetRepeatedMessage(message, field, index));
      if (!inner) {
        return refuse(inner.error().code, fmt::format(".{}", inner.error().field));
      }
      return json::value(std::move(*inner));
    }
    case field_type::CPPTYPE_INT32:
      return json::value(is_single ? access.GetInt32(message, field)
                                   : access.GetRepeatedInt32(message, field, index));
    case field_type::CPPTYPE_INT64:
      return json::value(access.GetInt64(message, field));
    case field_type::CPPTYPE_BOOL:
      return json::value(access.GetBool(message, field));
    case field_type::CPPTYPE_ENUM: {
      auto const& type = *field->enum_type();
      auto const* const value = type.FindValueByNumber(access.GetEnumValue(message, field));
      if (value == nullptr) {
        return refuse(refusal_code::invalid_field);
      }
      return json::value(lower_case(value->name().substr(prefix_of(type).size())));
    }
    default:
      throw_unmapped(*field);
  }
}

// Sets a singular field, or appends to a repeated one of strings or messages.
void store_json_value(json::value const& value, pb::Message& message, field_type const* field) {
  auto const& access = *message.GetReflection();
  switch (field->cpp_type()) {
    case field_type::CPPTYPE_STRING:
      if (field->is_repeated()) {
        access.AddString(&message, field, std::string{value.as_string()});
      } else {
        access.SetString(&message, field, std::string{value.as_string()});
      }
      break;
    case field_type::CPPTYPE_MESSAGE:
      from_json(value.as_object(), field->is_repeated() ? *access.AddMessage(&message, field)
                                                        : *access.MutableMessage(&message, field));
      break;
    case field_type::CPPTYPE_INT32:
      access.SetInt32(&message, field, value.to_number<std::int32_t>());
      break;
    case field_type::CPPTYPE_INT64:
      access.SetInt64(&message, field, value.to_number<std::int64_t>());
      break;
    case field_type::CPPTYPE_BOOL:
      access.SetBool(&message, field, value.as_bool());
      break;
    case field_type::CPPTYPE_ENUM: {
      auto const& type = *field->enum_type();
      if (auto const* const known = type.FindValueByName(
              fmt::format("{}{}", prefix_of(type), upper_case(value.as_string())))) {
        access.SetEnum(&message, field, known);
      }
      break;
    }
    default:
      throw_unmapped(*field);
  }
}

}  // namespace

std::string const& member_name(pb::FieldDescriptor const& field) {
  // The enum `type` cannot hold an operator's own passenger types, so this string stands beside it.
  static auto const kType = std::string{"type"};
  if (field.name() == "type_code") {
    return kType;
  }
  return field.json_name() == field.camelcase_name() ? field.name() : field.json_name();
}

result<json::object> to_json(pb::Message const& message) {
  auto const& access = *message.GetReflection();
  auto fields = std::vector<field_type const*>{};
  access.ListFields(message, &fields);
  auto out = json::object{};
  if (message.GetDescriptor()->full_name() == kWithRequiredExtras) {
    out["extras"].emplace_array();
  }
  for (auto const* const field : fields) {
    auto const& name = member_name(*field);
    if (!field->is_repeated()) {
      auto value = json_value_of(message, field, kSingular);
      if (!value) {
        return refuse(value.error().code, name + value.error().field);
      }
      out.insert_or_assign(name, std::move(*value));
      continue;
    }
    auto& list = out[name].emplace_array();
    for (auto i = 0; i < access.FieldSize(message, field); ++i) {
      auto value = json_value_of(message, field, i);
      if (!value) {
        return refuse(value.error().code, fmt::format("{}[{}]{}", name, i, value.error().field));
      }
      list.push_back(std::move(*value));
    }
  }
  return out;
}

void from_json(json::object const& members, pb::Message& message) {
  auto const& type = *message.GetDescriptor();
  for (auto i = 0; i < type.field_count(); ++i) {
    auto const* const field = type.field(i);
    auto const* const value = members.if_contains(member_name(*field));
    if (value == nullptr || value->is_null()) {
      continue;
    }
    if (!field->is_repeated()) {
      store_json_value(*value, message, field);
      continue;
    }
    for (auto const& each : value->as_array()) {
      store_json_value(each, message, field);
    }
  }
}

}  // namespace chepiao::api::rpc
