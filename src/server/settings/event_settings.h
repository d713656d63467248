#pragma once

#include <filesystem>
#include <string>

namespace chepiao::app {

// The --kafka* and --webhooks options of `chepiao serve`: docs/operations/event-delivery.md.
struct event_settings {
  std::string kafka_brokers = {};  // empty: no Kafka
  std::string kafka_topic_prefix = "chepiao";
  std::filesystem::path kafka_properties = {};
  std::filesystem::path webhooks = {};
};

}  // namespace chepiao::app
