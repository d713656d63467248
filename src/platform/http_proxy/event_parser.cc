#include "platform/http_proxy/event_parser.h"

#include <cstddef>
#include <optional>

#include "platform/text/scan.h"

namespace chepiao::http {
namespace {

constexpr auto kEventBytesMax = std::size_t{1} << 20U;

// A block without data is a heartbeat. The receiving server sends its own.
bool send_event(std::string_view block, event_stream& to) {
  auto event = std::string_view{};
  auto id = std::string_view{};
  auto data = std::optional<std::string>{};
  while (!block.empty()) {
    auto value = take_field(block, '\n');
    auto const field = take_field(value, ':');
    value.remove_prefix(value.starts_with(' ') ? 1 : 0);
    if (field == "event") {
      event = value;
    } else if (field == "id") {
      id = value;
    } else if (field == "data" && data) {
      data->append("\n").append(value);
    } else if (field == "data") {
      data.emplace(value);
    }
  }
  return !data || to.send(event, *data, id);
}

}  // namespace

bool event_parser::relay(std::string_view bytes, event_stream& to) {
  unfinished_ += bytes;
  auto rest = std::string_view{unfinished_};
  for (auto end = rest.find("\n\n"); end != std::string_view::npos; end = rest.find("\n\n")) {
    if (!send_event(rest.substr(0, end), to)) {
      return false;
    }
    rest.remove_prefix(end + 2);
  }
  unfinished_.erase(0, unfinished_.size() - rest.size());
  return unfinished_.size() <= kEventBytesMax;
}

}  // namespace chepiao::http
