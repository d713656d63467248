#include "server/telemetry/metric_list.h"

#include <sstream>

#include <prometheus/text_serializer.h>

namespace chepiao::telemetry {
namespace {

using prometheus::ClientMetric;
using prometheus::MetricType;

// The serializer reads the member that the family's type names.
ClientMetric sample_of(double value) {
  auto sample = ClientMetric{};
  sample.counter.value = value;
  sample.gauge.value = value;
  return sample;
}

std::vector<ClientMetric> samples_of(std::string const& label, metric_list::series const& values) {
  auto samples = std::vector<ClientMetric>{};
  samples.reserve(values.size());
  for (auto const& [label_value, value] : values) {
    samples.emplace_back(sample_of(value)).label = {{label, label_value}};
  }
  return samples;
}

}  // namespace

void metric_list::counter(std::string name, std::string help, double value) {
  family({std::move(name), std::move(help), MetricType::Counter, {sample_of(value)}});
}

void metric_list::counter(std::string name, std::string help, std::uint64_t value) {
  counter(std::move(name), std::move(help), static_cast<double>(value));
}

void metric_list::counter(std::string name,
                          std::string help,
                          std::string const& label,
                          series const& values) {
  family({std::move(name), std::move(help), MetricType::Counter, samples_of(label, values)});
}

void metric_list::gauge(std::string name, std::string help, double value) {
  family({std::move(name), std::move(help), MetricType::Gauge, {sample_of(value)}});
}

void metric_list::gauge(std::string name, std::string help, std::uint64_t value) {
  gauge(std::move(name), std::move(help), static_cast<double>(value));
}

void metric_list::gauge(std::string name,
                        std::string help,
                        std::string const& label,
                        series const& values) {
  family({std::move(name), std::move(help), MetricType::Gauge, samples_of(label, values)});
}

void metric_list::family(prometheus::MetricFamily added) {
  families_.push_back(std::move(added));
}

std::string metric_list::text() const {
  auto out = std::ostringstream{};
  prometheus::TextSerializer{}.Serialize(out, families_);
  return std::move(out).str();
}

}  // namespace chepiao::telemetry
