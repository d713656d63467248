#pragma once

#include <filesystem>
#include <string>

#include "server/telemetry/metric_list.h"
#include "server/telemetry/span_exporter.h"

namespace chepiao::telemetry {

// The metrics that a node has in every role: release, start time, memory, disk space and trace
// export. `exporter` may be null, and outlives the result.
metric_source process_metrics(std::string version,
                              std::filesystem::path data_folder,
                              span_exporter const* exporter);

}  // namespace chepiao::telemetry
