#include "cli/commands/clock_command_line.h"

#include <filesystem>
#include <memory>

#include <CLI/CLI.hpp>

#include "cli/commands/server_answer.h"

namespace chepiao::app {

void add_clock(CLI::App& app, std::function<int()>& run) {
  auto const data = std::make_shared<std::filesystem::path>("data");
  auto& group = *app.add_subcommand("clock", "show whether the server trusts the system clock");
  group.fallthrough();  // --data is understood after "confirm", too
  group.add_option("--data", *data, "data folder")->capture_default_str();
  auto const* const confirm =
      group.add_subcommand("confirm", "confirm that the system clock is right");
  group.callback([data, confirm, &run] {
    run = [data, line = confirm->parsed() ? "confirm-clock" : "clock"] {
      return print_server_answer(*data, line);
    };
  });
}

}  // namespace chepiao::app
