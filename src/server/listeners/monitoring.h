#pragma once

#include <memory>
#include <string>
#include <vector>

#include "platform/http_server/server.h"
#include "server/settings/commands.h"
#include "server/telemetry/metric_list.h"

namespace chepiao::app {

// Sends the log to standard error, with the chosen level and format.
void set_up_log(serve_arguments const&);

// Request tracing, the metrics of the process and the private metrics listener, as wrappers over
// any routes. One for the process: make it after stop_signals, because it may start threads, and
// before whatever answers requests, which it must outlive. For one thread.
class monitoring {
 public:
  // `node` names this process in traces; empty: the host name. Throws std::invalid_argument.
  explicit monitoring(serve_arguments const&, std::string node = {});
  ~monitoring();
  monitoring(monitoring const&) = delete;
  monitoring& operator=(monitoring const&) = delete;

  // Adds to every /metrics that is wrapped afterwards. The source must outlive those listeners.
  void add_metrics(telemetry::metric_source);

  // Routes for a listener that clients or other nodes call: traced if any option asks for it, and
  // with a /metrics that is not found, or with --metrics-public has the added metrics.
  std::vector<http::route> public_routes(std::vector<http::route>);

  // The started listener of --metrics-listen, with /metrics and the health checks of these routes,
  // which have not been through public_routes. Null without that option. Stop it with the public
  // listener, and before opening the next one.
  std::unique_ptr<http::server> open_private_listener(std::vector<http::route> const&);

 private:
  struct impl;
  std::unique_ptr<impl> impl_;
};

}  // namespace chepiao::app
