#include "cli/commands/agent_command.h"

#include <chrono>
#include <cstdio>
#include <future>
#include <optional>
#include <string_view>

#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include "cli/agent/enrolment.h"
#include "cli/agent/script_driver.h"
#include "cli/agent/terminal.h"
#include "platform/http_client/dialer.h"
#include "server/listeners/stop_signals.h"
#include "server/settings/exit_code.h"
#include "server/storage/data_folder.h"

namespace chepiao::app {
namespace {

agent::playbook playbook_for(agent_arguments const& a, io& files) {
  constexpr auto kPlaybookMax = std::uint64_t{1} << 20;
  if (a.playbook.empty()) {
    return agent::read_playbook(agent::own_playbook(), "the program's playbook");
  }
  auto const bytes = files.read(a.playbook, kPlaybookMax);
  if (!bytes) {
    throw std::runtime_error{a.playbook.string() + " is missing"};
  }
  return agent::read_playbook({reinterpret_cast<char const*>(bytes->data()), bytes->size()},
                              a.playbook.string());
}

}  // namespace

void add_agent(CLI::App& app, agent_arguments& a, std::function<int()>& run) {
  auto& command = *app.add_subcommand("agent",
                                      "run an agency terminal that executes tasks on a reservation "
                                      "system (see docs/agencies/terminals.md)");
  command
      .add_option("--folder", a.folder,
                  "data folder of this terminal; do not share it with another")
      ->capture_default_str();
  auto* const server =
      command.add_option("--server", a.server, "server to enrol with, as https://HOST");
  auto* const code = command.add_option("--code", a.code, "single-use enrolment code");
  code->needs(server);
  server->needs(code);
  command.add_flag("--plain", a.may_be_plain,
                   "allow unencrypted http://; use only on a trusted network");
  command
      .add_option("--trusted-certificates", a.trusted,
                  "trusted CA certificates (PEM); default: the system's")
      ->check(CLI::ExistingFile);
  command.add_option("--playbook", a.playbook, "host commands to run for each task type (TOML)")
      ->check(CLI::ExistingFile);
  command.add_option("--script", a.script, "command that drives an external reservation system");
  command
      .add_option(
          "--driver", a.driver,
          "host: the server's own host, or that of --script; sim: the same with simulated faults")
      ->check(CLI::IsMember({"host", "sim"}))
      ->capture_default_str();
  command
      .add_option("--faults", a.faults, "fault rates for --driver sim, as percentages of commands")
      ->capture_default_str();
  command.add_flag("--pictures", a.sends_pictures, "send screens as SVG images instead of text");
  command
      .add_option("--wait", a.wait_seconds, "long-poll timeout in seconds; 0 polls without waiting")
      ->check(CLI::Range(0, 25))
      ->capture_default_str();
  command.add_flag("--show-playbook", a.shows_playbook, "print the built-in playbook and exit");
  command.callback([&a, &run] { run = [&a] { return run_agent(a); }; });
}

int run_agent(agent_arguments const& a) {
  if (a.shows_playbook) {
    fmt::print("{}", agent::own_playbook());
    return kDone;
  }
  auto const signals = stop_signals{};
  auto const folder = data_folder{a.folder, when_missing::create};
  auto files = system_io{};
  auto const time = system_clock{};
  auto const steady = system_stopwatch{};
  auto chance = system_rng{};
  auto waiting = interruptible_sleep{interruptible_sleep::after_stop::keep_waiting};
  auto names = outbound::system_resolver{};
  auto way = outbound::dialer{{.rules = {.anywhere = true}, .trusted = a.trusted}, names};
  if (!a.code.empty()) {
    agent::check_server(a.server, a.may_be_plain);
    agent::enrol(folder.path(), a.server, a.code,
                 {.calls = way, .waiting = waiting, .time = time, .chance = chance}, files);
  }
  auto who = agent::read_identity(folder.path(), files);
  agent::check_server(who.server, a.may_be_plain);
  auto script = agent::script_driver{{"/bin/sh", "-c", a.script}};
  auto terminal = agent::terminal{
      {.folder = folder.path(),
       .who = std::move(who),
       .plays = playbook_for(a, files),
       .wait = seconds{a.wait_seconds},
       .host = a.script.empty() ? nullptr : &script,
       .faults = a.driver == "sim" ? std::optional{agent::faults_in(a.faults)} : std::nullopt,
       .sends_pictures = a.sends_pictures,
       .version = CHEPIAO_VERSION,
       .calls = way,
       .waiting = waiting,
       .time = time,
       .steady = steady,
       .files = files,
       .chance = chance,
       .tell = [&time](std::string_view line) {
         fmt::print("{}  {}\n", to_rfc3339_utc(time.now()), line);
         std::fflush(stdout);
       }}};
  auto work = std::async(std::launch::async, [&terminal] { terminal.run(); });
  while (work.wait_for(seconds{0}) != std::future_status::ready && !signals.wait_for(seconds{1})) {
  }
  waiting.stop();  // what it is at is brought to its end
  work.get();
  return kDone;
}

}  // namespace chepiao::app
