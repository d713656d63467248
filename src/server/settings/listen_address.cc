#include "server/settings/listen_address.h"

#include <charconv>
#include <stdexcept>

#include <fmt/format.h>

namespace chepiao::app {

listen_address parse_listen_address(std::string_view text) {
  auto const bad = [&] {
    return std::invalid_argument{"--listen must be HOST:PORT, not \"" + std::string{text} + "\""};
  };
  auto const colon = text.rfind(':');
  if (colon == std::string_view::npos || colon == 0) {
    throw bad();
  }
  auto host = text.substr(0, colon);
  if (host.starts_with('[') && host.ends_with(']')) {
    host = host.substr(1, host.size() - 2);
  }
  auto const digits = text.substr(colon + 1);
  auto port = std::uint16_t{0};
  auto const [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), port);
  if (host.empty() || error != std::errc{} || end != digits.data() + digits.size()) {
    throw bad();
  }
  return {.host = std::string{host}, .port = port};
}

std::string text_of(listen_address const& address) {
  return address.host.contains(':') ? fmt::format("[{}]:{}", address.host, address.port)
                                    : fmt::format("{}:{}", address.host, address.port);
}

std::string url_of(listen_address const& address, bool has_tls) {
  return fmt::format("{}://{}", has_tls ? "https" : "http", text_of(address));
}

}  // namespace chepiao::app
