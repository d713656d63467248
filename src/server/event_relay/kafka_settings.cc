#include "server/event_relay/kafka_settings.h"

#include <algorithm>
#include <array>
#include <stdexcept>

#include <fmt/format.h>

#include "platform/text/ascii.h"
#include "platform/text/scan.h"
#include "platform/text/settings_text.h"

namespace chepiao::event_stream {
namespace {

// Kafka allows 249 characters for a topic's whole name.
constexpr auto kTopicPrefixMax = std::size_t{200};

// The guarantees of delivery depend on these.
constexpr auto kFixedProperties = std::to_array<std::string_view>(
    {"bootstrap.servers", "metadata.broker.list", "acks", "request.required.acks",
     "enable.idempotence", "enable.gapless.guarantee", "transactional.id", "message.timeout.ms",
     "delivery.timeout.ms", "delivery.report.only.error", "partitioner"});

[[noreturn]] void reject_kafka_settings(std::string_view why) {
  throw std::invalid_argument{fmt::format("invalid_kafka_settings: {}", why)};
}

bool is_kafka_name(std::string_view text) {
  return !text.empty() && std::ranges::all_of(text, [](char c) {
    return is_alnum(c) || c == '.' || c == '_' || c == '-';
  });
}

bool is_broker_address(std::string_view text) {
  auto const colon = text.rfind(':');
  if (colon == std::string_view::npos) {
    return false;
  }
  auto const host = text.substr(0, colon);
  auto const is_ipv6 = host.starts_with('[') && host.ends_with(']');
  return (is_ipv6 || is_kafka_name(host)) &&
         parse_integer<std::uint16_t>(text.substr(colon + 1)).value_or(0) != 0;
}

void check_brokers(std::string_view brokers) {
  while (!brokers.empty()) {
    if (!is_broker_address(trim(take_field(brokers, ','), kSpaceOrTab))) {
      reject_kafka_settings(
          "--kafka must be HOST:PORT, or several with commas between them "
          "(须为“主机:端口”，多个以逗号分隔)");
    }
  }
}

void add_properties(kafka_settings& to, std::string_view text) {
  for (auto number = std::size_t{1}; !text.empty(); ++number) {
    auto line = trim(take_field(text, '\n'), kWhitespace);
    if (line.empty() || line.starts_with('#') || line.starts_with('!')) {
      continue;
    }
    auto const has_value = line.contains('=');
    auto const name = trim(take_field(line, '='), kWhitespace);
    auto property = kafka_property{
        .name = std::string{name}, .value = std::string{trim(line, kWhitespace)}, .line = number};
    if (!has_value || !is_kafka_name(name)) {
      reject_kafka_property(to, property, "write a property as name=value (请按“名称=值”填写)");
    }
    // librdkafka takes a topic's properties with this prefix, too.
    auto const plain = name.starts_with("topic.") ? name.substr(name.find('.') + 1) : name;
    if (std::ranges::find(kFixedProperties, plain) != kFixedProperties.end()) {
      reject_kafka_property(
          to, property,
          fmt::format("{} is set by the server; remove it (该属性由服务器设定，请删除)", plain));
    }
    to.properties.push_back(std::move(property));
  }
}

}  // namespace

void reject_kafka_property(kafka_settings const& settings,
                           kafka_property const& property,
                           std::string_view why) {
  reject_kafka_settings(fmt::format("{}: line {}: {}", settings.file, property.line, why));
}

kafka_settings read_kafka_settings(std::string const& brokers,
                                   std::string const& topic_prefix,
                                   std::filesystem::path const& properties) {
  check_brokers(brokers);
  if (!is_kafka_name(topic_prefix) || topic_prefix.size() > kTopicPrefixMax) {
    reject_kafka_settings(
        fmt::format("--kafka-topic-prefix must be 1 to {0} letters, digits, '.', '_' or '-' (须为 "
                    "1 到 {0} 个字母、数字、点、下划线或连字符)",
                    kTopicPrefixMax));
  }
  auto out = kafka_settings{.brokers = brokers,
                            .topic_prefix = topic_prefix,
                            .file = properties.string(),
                            .properties = {}};
  try {
    add_properties(out, properties.empty() ? std::string{} : read_settings_text(properties));
  } catch (unreadable_settings const& e) {
    reject_kafka_settings(e.what());
  }
  return out;
}

}  // namespace chepiao::event_stream
