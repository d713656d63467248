#pragma once

#include <string>

namespace chepiao::app {

// The options of `chepiao serve` for logs, traces and metrics:
// docs/operations/monitoring-and-overload.md.
struct monitoring_settings {
  std::string log_format = "text";  // or "json"
  bool log_requests = false;
  std::string otlp = {};  // the collector's URL; empty: no export
  double otlp_sample = 1;
  std::string metrics_listen = {};  // HOST:PORT; empty: no private listener
  bool metrics_public = false;
};

}  // namespace chepiao::app
