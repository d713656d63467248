#include "cli/commands/serve_config.h"

#include <map>
#include <sstream>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include "platform/text/ascii.h"
#include "platform/text/nearest_name.h"
#include "platform/text/scan.h"
#include "platform/text/settings_text.h"
#include "platform/text/utf8.h"

// CLI11 keeps the first of two settings and cuts a quoted value at '#', both without a word, and
// its errors name no line. So the file is checked, and its comments removed, before CLI11 sees it.

namespace chepiao::app {
namespace {

class config_keys {
 public:
  config_keys(CLI::App const& command, std::string file)
      : command_{command}, file_{std::move(file)} {}

  void add(std::string const& key, int line) {
    auto const* const option = command_.get_option_no_throw("--" + key);
    if (option == nullptr) {
      refuse_unknown(key, line);
    }
    auto const [first, is_new] = lines_.emplace(option, line);
    // CLI11 joins the items of a list that is repeated on consecutive lines, so none is lost.
    auto const continues_list = option == previous_ && option->get_expected_max() > 1;
    if (!is_new && !continues_list) {
      throw CLI::ConfigError{fmt::format("{}: line {}: {} is already set on line {}; keep only one",
                                         file_, line, key, first->second)};
    }
    previous_ = option;
  }

 private:
  [[noreturn]] void refuse_unknown(std::string const& key, int line) const {
    auto names = std::vector<std::string>{};
    for (auto const* const option : command_.get_options()) {
      names.insert(names.end(), option->get_lnames().begin(), option->get_lnames().end());
    }
    // Only the first word is shown: without its '=', the line may hold a secret.
    auto const word = std::string_view{key}.substr(0, key.find_first_of(" \t:"));
    auto const hint = did_you_mean(word, names);
    throw CLI::ConfigError{
        word == key
            ? fmt::format("{}: line {}: {} is not a setting{}", file_, line, shortened(word, 60),
                          hint.empty() ? "; `chepiao settings` lists them" : hint)
            : fmt::format("{}: line {}: write a setting as name = value", file_, line)};
  }

  CLI::App const& command_;
  std::string file_;
  std::map<CLI::Option const*, int> lines_;
  CLI::Option const* previous_ = nullptr;
};

std::string checked_config(std::string_view text, config_keys keys) {
  auto out = std::string{};
  auto in_list = false;
  for (auto number = 1; !text.empty(); ++number) {
    auto const line = trim(without_comment(take_field(text, '\n')), kWhitespace);
    if (in_list) {
      in_list = !line.ends_with(']');
    } else if (line.size() >= 3 && !line.starts_with('[')) {  // CLI11 skips shorter lines
      auto value = line;
      keys.add(std::string{trim(take_field(value, '='), " \t\"'")}, number);
      value = trim(value, kWhitespace);
      in_list = value.starts_with('[') && !value.ends_with(']');
    }
    out.append(line).append(in_list ? "" : "\n");
  }
  return out;
}

}  // namespace

void apply_config_file(CLI::App& command, std::filesystem::path const& file) {
  auto text = std::string{};
  try {
    text = read_settings_text(file);
  } catch (unreadable_settings const& error) {
    throw CLI::ConfigError{error.what()};
  }
  auto in = std::istringstream{checked_config(text, {command, file.string()})};
  command.get_config_formatter_base()->comment('\0');
  command.allow_config_extras(CLI::config_extras_mode::error);
  command.parse_from_stream(in);
}

}  // namespace chepiao::app
