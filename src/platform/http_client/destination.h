#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace chepiao::outbound {

// Where a URL leads.
struct destination {
  std::string scheme;  // in lower case
  std::string host;    // in lower case; an IPv6 address without its brackets
  std::uint16_t port = 0;
  friend bool operator==(destination const&, destination const&) = default;
};

// Read by the library that connects, so that there is one opinion about what a URL says. Nothing
// for those that are only written to be misread: with a user's name, escapes in the host, spaces,
// backslashes, control characters, a fragment, letters beyond ASCII (write xn--...), a dot at the
// host's end.
std::optional<destination> destination_in(std::string const& url);

}  // namespace chepiao::outbound
