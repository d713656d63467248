#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace chepiao::app {

// The --gtfs-rt-* options of `chepiao serve`: docs/reference/gtfs-realtime.md.
struct realtime_settings {
  std::vector<std::string> urls = {};
  int interval_seconds = 30;
  std::filesystem::path header_file = {};
  std::string cancellations = "close-sales";  // or "cancel"
  int cancel_after_seconds = 300;
};

}  // namespace chepiao::app
