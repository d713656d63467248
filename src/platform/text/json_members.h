#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include <boost/json/value.hpp>

// Accessors for JSON whose shape is not trusted. A member that is missing or has another type reads
// as empty. Views, pointers and references point into the argument.

namespace chepiao {

// Nothing unless the whole text is one JSON object.
std::optional<boost::json::object> parse_object(std::string_view text);

std::string_view string_at(boost::json::object const&, std::string_view key);
std::optional<std::int64_t> int64_at(boost::json::object const&, std::string_view key);
bool bool_at(boost::json::object const&, std::string_view key);
boost::json::object const& object_at(boost::json::object const&, std::string_view key);
boost::json::array const& array_at(boost::json::object const&, std::string_view key);

// These also accept a value that is not an object.
boost::json::value const* member_at(boost::json::value const&, std::string_view key);
boost::json::array const& array_at(boost::json::value const&, std::string_view key);
// A string as it is, null as empty, anything else as JSON: for peers that mix "1" and 1.
std::string stringified_at(boost::json::value const&, std::string_view key);

}  // namespace chepiao
