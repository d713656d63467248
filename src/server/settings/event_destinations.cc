#include "server/settings/event_destinations.h"

#include <memory>
#include <utility>

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include "server/event_relay/kafka_sink.h"
#include "server/event_relay/webhook_sink.h"

namespace chepiao::app {
namespace {

std::unique_ptr<event_stream::event_sink> kafka_sink_of(event_settings const& settings) {
  return event_stream::make_kafka_sink(event_stream::read_kafka_settings(
      settings.kafka_brokers, settings.kafka_topic_prefix, settings.kafka_properties));
}

}  // namespace

std::vector<event_stream::destination> event_destinations(event_settings const& settings,
                                                          outbound::caller& calls,
                                                          clock const& time) {
  // The producer reconnects by itself during each attempt, so its pauses are short.
  constexpr auto kKafkaRetries = backoff_schedule::exponential(milliseconds{250}, 2, seconds{4});
  constexpr auto kWebhookRetries = backoff_schedule::exponential(milliseconds{250}, 2, seconds{60});
  auto out = std::vector<event_stream::destination>{};
  if (!settings.kafka_brokers.empty()) {
    out.push_back({"kafka", kafka_sink_of(settings), kKafkaRetries});
  }
  if (!settings.webhooks.empty()) {
    auto endpoints = event_stream::read_webhook_endpoints(settings.webhooks);
    if (endpoints.empty()) {
      spdlog::warn("{} has no [[endpoint]], so no webhook is called", settings.webhooks.string());
    }
    for (auto& endpoint : endpoints) {
      auto name = fmt::format("webhook:{}", endpoint.name);
      out.push_back({std::move(name),
                     event_stream::make_webhook_sink(std::move(endpoint), calls, time),
                     kWebhookRetries});
    }
  }
  return out;
}

void validate_event_settings(event_settings const& settings) {
  if (!settings.kafka_brokers.empty()) {
    kafka_sink_of(settings);
  }
  if (!settings.webhooks.empty()) {
    event_stream::read_webhook_endpoints(settings.webhooks);
  }
}

}  // namespace chepiao::app
