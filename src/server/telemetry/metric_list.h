#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include <prometheus/metric_family.h>

namespace chepiao::telemetry {

// The metrics of one scrape, and their Prometheus text format. Add each name once.
class metric_list {
 public:
  // The values of a metric with one label, by the label's value.
  using series = std::vector<std::pair<std::string, double>>;

  void counter(std::string name, std::string help, double value);
  void counter(std::string name, std::string help, std::uint64_t value);
  void counter(std::string name, std::string help, std::string const& label, series const&);
  void gauge(std::string name, std::string help, double value);
  void gauge(std::string name, std::string help, std::uint64_t value);
  void gauge(std::string name, std::string help, std::string const& label, series const&);
  void family(prometheus::MetricFamily);

  std::string text() const;

 private:
  std::vector<prometheus::MetricFamily> families_;
};

// Adds a component's metrics. Runs on an I/O thread, so it must not block.
using metric_source = std::function<void(metric_list&)>;

}  // namespace chepiao::telemetry
