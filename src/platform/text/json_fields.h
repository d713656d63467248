#pragma once

#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <utility>

#include <boost/json.hpp>

#include "platform/base/result.h"

namespace chepiao::api {

// Where an element of a list stands in the body: "legs[0]".
std::string path_in(std::string list, std::size_t index);

// Typed, bounded access to the fields of a JSON object. Refusals are invalid_field with the path of
// the field. Results are views into the object, which must outlive them.
class json_fields {
 public:
  // `path`: where the object stands in the body, e.g. "legs[0]"; empty for the body itself.
  json_fields(boost::json::object const& object, std::string path)
      : object_{object}, path_{std::move(path)} {}
  // Refuses what is no object.
  static result<json_fields> of(boost::json::value const&, std::string path);

  result<void> only(std::initializer_list<std::string_view> known) const;
  bool has(std::string_view name) const { return object_.if_contains(name) != nullptr; }
  // A text of 1 to `bytes_max` bytes.
  result<std::string_view> text(std::string_view name, std::size_t bytes_max) const;
  // A whole number within these bounds.
  result<std::int64_t> number(std::string_view name, std::int64_t least, std::int64_t most) const;
  result<bool> flag(std::string_view name) const;
  // A list of `size_min` to `size_max` elements.
  result<boost::json::array const*> list(std::string_view name,
                                         std::size_t size_min,
                                         std::size_t size_max) const;
  std::string path_of(std::string_view name) const;

 private:
  boost::json::object const& object_;
  std::string path_;
};

}  // namespace chepiao::api
