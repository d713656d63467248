#pragma once

#include <string_view>

namespace chepiao {

// A file that is built into the program (cmake/embed.cmake), and lives as long as it.
struct embedded_file {
  std::string_view path;  // "/index.html"
  std::string_view mime;  // "text/html; charset=utf-8"
  std::string_view etag;  // with its quotes
  std::string_view bytes;
  std::string_view gzip;  // the same, compressed; empty where that saves nothing
};

}  // namespace chepiao
