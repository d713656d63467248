#include "cli/commands/encoding_option.h"

#include <fmt/format.h>

#include "platform/text/encoding.h"

namespace chepiao::app {

void add_encoding(CLI::App& command, std::string& encoding, std::string_view tables) {
  auto const standard_name = [](std::string& name) {
    auto const known = name.empty() ? name : encoding_named(name);
    if (!known) {
      return fmt::format(
          "unknown encoding {}; use one such as utf-8, utf-16le, gb18030 or windows-1252", name);
    }
    name = *known;
    return std::string{};
  };
  command
      .add_option("--encoding", encoding,
                  fmt::format("encoding of {}, such as gb18030; default: detected", tables))
      ->transform(CLI::Validator{standard_name, ""});
}

}  // namespace chepiao::app
