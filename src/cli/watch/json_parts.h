#pragma once

#include <string>
#include <string_view>

#include <boost/json.hpp>

namespace chepiao::upstream {

// Parts of answers that may be of any shape: what is not there is empty.

inline boost::json::value const* part(boost::json::value const& of, std::string_view name) {
  auto const* const object = of.if_object();
  return object == nullptr ? nullptr : object->if_contains(name);
}

// A number as its text: this wire mixes them.
inline std::string text_in(boost::json::value const& of, std::string_view name) {
  auto const* const found = part(of, name);
  return found == nullptr || found->is_null() ? std::string{}
         : found->is_string()                 ? std::string{found->get_string()}
                                              : boost::json::serialize(*found);
}

inline boost::json::array const& list_in(boost::json::value const& of, std::string_view name) {
  static auto const none = boost::json::array{};
  auto const* const found = part(of, name);
  return found == nullptr || !found->is_array() ? none : found->get_array();
}

}  // namespace chepiao::upstream
