#include <fstream>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "server/event_relay/kafka_sink.h"
#include "server/event_relay/webhook_settings.h"
#include "test/support/temporary_folder.h"

namespace chepiao::event_stream {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;
using testing::StartsWith;
using testing::ThrowsMessage;
using refusal_cases = std::vector<std::pair<std::string, std::string>>;

class event_settings_file : public testing::Test {
 protected:
  std::filesystem::path file_of(std::string const& text) const {
    auto path = folder.path() / "settings";
    std::ofstream{path} << text;
    return path;
  }

  test::temporary_folder folder;
};

TEST_F(event_settings_file, bad_webhooks_are_named_without_their_secrets) {
  auto const start =
      std::string{"[[endpoint]]\nname = 'a'\nurl = 'https://example.org/?private'\n"};
  auto const good = start + "secret = 'whsec_privateAAAAAAAAAAAAAAAAAAAAAAAAA'\n";
  EXPECT_EQ(read_webhook_endpoints(file_of(good)).at(0).topics.size(), kTopicNames.size());
  for (auto const& [text, why] : refusal_cases{
           {start, "secret must be one secret"},
           {start + "secret = 'whsec_privateA'", "24 to 64"},
           {start + "secret = private", "line 4: this is not valid TOML"},
           {good + "batch_size = 0", "from 1 to 1000"},
           {good + "timeout_seconds = '5'", "from 1 to 120"},
           {good + "topics = ['order']", "topics must be"},
           {good + "topics = []", "topics must be"},
           {good + "secrets = 'private'", "line 5: secrets is not a setting"},
           {good + good, "two endpoints"},
           {"[[endpoint]]\nname = 'a b'", "name must be"},
           {"[[endpoint]]\nname = 'a'\nurl = 'https://me:private@example.org'", "url must be"},
           {"endpoint = 'private'", "[[endpoint]]"}}) {
    auto const file = file_of(text);
    EXPECT_THAT(
        [&] { read_webhook_endpoints(file); },
        ThrowsMessage<std::invalid_argument>(AllOf(StartsWith("invalid_webhook_settings"),
                                                   HasSubstr(why), Not(HasSubstr("private")))));
  }
}

TEST_F(event_settings_file, a_kafka_property_keeps_the_signs_in_its_value) {
  auto const settings = read_kafka_settings("a:1, [::1]:2", "x",
                                            file_of("# note\r\n\r\n sasl.password = a=b#c \r\n"));
  ASSERT_EQ(settings.properties.size(), 1U);
  EXPECT_EQ(settings.properties[0].name, "sasl.password");
  EXPECT_EQ(settings.properties[0].value, "a=b#c");
}

// Each is refused before a producer exists, so nothing connects.
TEST_F(event_settings_file, bad_kafka_settings_are_named_without_their_values) {
  for (auto const& [text, why] :
       refusal_cases{{"private", "line 1: write a property as"},
                     {"\nacks=1", "line 2: acks is set by the server"},
                     {"topic.acks=1", "acks is set by the server"},
                     {"private=x", "no such property"},
                     {"security.protocol=private", "security.protocol"}}) {
    auto const file = file_of(text);
    EXPECT_THAT(
        [&] { make_kafka_sink(read_kafka_settings("127.0.0.1:1", "x", file)); },
        ThrowsMessage<std::invalid_argument>(AllOf(StartsWith("invalid_kafka_settings"),
                                                   HasSubstr(why), Not(HasSubstr("private")))));
  }
  for (auto const* const brokers :
       {"host", "host:0", "host:99999", "a:1,,b:2", "me:secret@host:1"}) {
    EXPECT_THROW(read_kafka_settings(brokers, "x", {}), std::invalid_argument) << brokers;
  }
  EXPECT_THROW(read_kafka_settings("a:1", "a/b", {}), std::invalid_argument);
}

}  // namespace
}  // namespace chepiao::event_stream
