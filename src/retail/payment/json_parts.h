#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include <boost/json.hpp>

// Reading what providers write: what is missing or of another type is nothing. Private to this
// room.

namespace chepiao::payment {

std::optional<boost::json::object> object_of(std::string_view text);
std::string_view text_in(boost::json::object const&, std::string_view key);  // else empty
std::optional<std::int64_t> number_in(boost::json::object const&, std::string_view key);
// An empty one where there is none.
boost::json::object const& object_in(boost::json::object const&, std::string_view key);
boost::json::array const& list_in(boost::json::object const&, std::string_view key);

}  // namespace chepiao::payment
