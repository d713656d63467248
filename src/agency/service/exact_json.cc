#include "agency/service/exact_json.h"

#include <fmt/format.h>

#include "agency/signing/parameters.h"

namespace chepiao::api::cloud {

std::string member_text(std::string_view object, std::string_view name) {
  auto const members = signing::read_json(object);
  return members ? std::string{signing::value_of(*members, name)} : std::string{};
}

std::string with_member(std::string object, std::string_view name, std::string_view value) {
  object.pop_back();
  object += fmt::format(R"({}"{}":{}}})", object.size() > 1 ? "," : "", name, value);
  return object;
}

}  // namespace chepiao::api::cloud
