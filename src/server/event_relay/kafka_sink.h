#pragma once

#include <memory>

#include "server/event_relay/event_sink.h"
#include "server/event_relay/kafka_settings.h"

namespace chepiao::event_stream {

// An idempotent Kafka producer that waits for all in-sync replicas. It does not wait for a broker
// here. Throws std::invalid_argument for properties that librdkafka refuses.
std::unique_ptr<event_sink> make_kafka_sink(kafka_settings);

}  // namespace chepiao::event_stream
