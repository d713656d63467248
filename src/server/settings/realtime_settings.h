#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace chepiao::app {

// The feeds that `chepiao serve` fetches.
struct realtime_settings {
  // The --gtfs-rt-* options: docs/reference/gtfs-realtime.md.
  std::vector<std::string> urls = {};
  int interval_seconds = 30;
  std::filesystem::path header_file = {};
  std::string cancellations = "close-sales";  // or "cancel"
  int cancel_after_seconds = 300;

  // The --timetable-* options: docs/operations/changing-the-catalog.md.
  std::string timetable_url = {};
  int timetable_seconds = 3600;
  std::filesystem::path timetable_header_file = {};
};

}  // namespace chepiao::app
