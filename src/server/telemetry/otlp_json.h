#pragma once

#include <span>
#include <string>

#include "server/telemetry/span.h"

namespace chepiao::telemetry {

// The process that spans come from.
struct otlp_resource {
  std::string version;
  std::string instance;  // the node's name
};

// An ExportTraceServiceRequest in OTLP's JSON encoding, with OpenTelemetry's attributes for HTTP.
std::string otlp_request(otlp_resource const&, std::span<span const>);

}  // namespace chepiao::telemetry
