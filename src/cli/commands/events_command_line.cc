#include "cli/commands/events_command_line.h"

#include <cstdint>
#include <filesystem>
#include <memory>
#include <string>

#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include "cli/commands/server_answer.h"
#include "platform/text/ascii.h"

namespace chepiao::app {
namespace {

struct events_arguments {
  std::filesystem::path data = "data";
  std::string destination;
  std::uint64_t from = 0;  // 0: no replay
};

int run_events(events_arguments const& a) {
  return print_server_answer(
      a.data, a.from == 0
                  ? "events"
                  : fmt::format("replay-events {} {}", blank_controls(a.destination), a.from));
}

}  // namespace

void add_event_settings(CLI::App& command, event_settings& a) {
  // An empty name is how a settings file says "none".
  auto const optional_file = CLI::Validator{
      [](std::string& name) { return name.empty() ? name : CLI::ExistingFile(name); }, "FILE"};
  command.add_option("--kafka", a.kafka_brokers,
                     "Kafka brokers to publish events to, as HOST:PORT[,...] (see "
                     "docs/operations/event-delivery.md)");
  command
      .add_option("--kafka-topic-prefix", a.kafka_topic_prefix,
                  "prefix of the topics PREFIX.orders, .departures, .payments and .operations")
      ->capture_default_str();
  command
      .add_option("--kafka-properties", a.kafka_properties,
                  "librdkafka properties as name=value lines, for TLS and SASL")
      ->check(optional_file);
  command
      .add_option(
          "--webhooks", a.webhooks,
          "webhook endpoints for signed events (TOML; see docs/operations/event-delivery.md)")
      ->check(optional_file);
}

void add_events(CLI::App& app, std::function<int()>& run) {
  auto const a = std::make_shared<events_arguments>();
  auto& group =
      *app.add_subcommand("events", "show the progress of event delivery to Kafka and webhooks");
  group.fallthrough();  // --data is understood after "replay", too
  group.add_option("--data", a->data, "data folder")->capture_default_str();
  group.callback([a, &run] { run = [a] { return run_events(*a); }; });
  auto& replay = *group.add_subcommand("replay", "redeliver events from a journal position");
  replay.add_option("destination", a->destination, "kafka, or webhook:NAME")->required();
  replay.add_option("--from", a->from, "first position to deliver; 1 for all")
      ->check(CLI::PositiveNumber)
      ->required();
}

}  // namespace chepiao::app
