#include "cli/commands/events_command_line.h"

#include <cstdint>
#include <filesystem>
#include <memory>
#include <stdexcept>
#include <string>
#include <string_view>

#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include "platform/text/ascii.h"
#include "platform/text/scan.h"
#include "server/control/control.h"
#include "server/settings/exit_code.h"

namespace chepiao::app {
namespace {

struct events_arguments {
  std::filesystem::path data = "data";
  std::string destination;
  std::uint64_t from = 0;  // 0: no replay
};

int run_events(events_arguments const& a) {
  auto const answer = ask_server(
      a.data, a.from == 0
                  ? "events"
                  : fmt::format("replay-events {} {}", blank_controls(a.destination), a.from));
  if (!answer) {
    throw std::runtime_error{fmt::format(
        "no server is running in {}; start it first (该目录没有运行中的服务器，请先启动)",
        a.data.string())};
  }
  auto rest = std::string_view{*answer};
  if (take_field(rest, '\t') != "ok") {
    throw std::runtime_error{*answer};
  }
  while (!rest.empty()) {
    fmt::print("{}\n", take_field(rest, '\t'));
  }
  return kDone;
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
