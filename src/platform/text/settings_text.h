#pragma once

#include <filesystem>
#include <stdexcept>
#include <string>
#include <string_view>

// Decoding of files that people edit by hand: TOML, JSON, YAML, INI, lists.

namespace chepiao {

// A settings file that cannot be decoded. The message has the file, line, cause and remedy.
class unreadable_settings : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

// The content as UTF-8 with '\n' line ends and no byte order mark, from any encoding that
// detect_encoding knows. Throws unreadable_settings when a line is damaged or its encoding is
// uncertain, unless that is within a comment. Messages never quote the content.
std::string settings_text(std::string_view bytes, std::string_view file_name);

// The same for a file. Also throws when it cannot be read or is larger than 16 MiB.
std::string read_settings_text(std::filesystem::path const&);

// A line up to a '#' outside quotes; empty when it starts with ';'.
std::string_view without_comment(std::string_view line);

}  // namespace chepiao
