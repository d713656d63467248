#include "cli/commands/server_answer.h"

#include <stdexcept>
#include <string_view>

#include <fmt/format.h>

#include "platform/text/scan.h"
#include "server/control/control.h"
#include "server/settings/exit_code.h"

namespace chepiao::app {

int print_server_answer(std::filesystem::path const& data_folder, std::string const& line) {
  auto const answer = ask_server(data_folder, line);
  if (!answer) {
    throw std::runtime_error{fmt::format(
        "no server is running in {}; start it first (该目录没有运行中的服务器，请先启动)",
        data_folder.string())};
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

}  // namespace chepiao::app
