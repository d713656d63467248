#pragma once

#include <cstddef>
#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

namespace chepiao::event_stream {

struct kafka_property {
  std::string name;
  std::string value;  // may be a password
  std::size_t line = 0;
};

struct kafka_settings {
  std::string brokers;
  std::string topic_prefix;
  std::string file;  // that the properties came from, for messages
  std::vector<kafka_property> properties;
};

// Checks the flags and reads the properties file, if one is named. Throws std::invalid_argument
// with the code invalid_kafka_settings; its message quotes no value from the file.
kafka_settings read_kafka_settings(std::string const& brokers,
                                   std::string const& topic_prefix,
                                   std::filesystem::path const& properties);

[[noreturn]] void reject_kafka_property(kafka_settings const&,
                                        kafka_property const&,
                                        std::string_view why);

}  // namespace chepiao::event_stream
