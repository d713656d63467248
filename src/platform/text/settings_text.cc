#include "platform/text/settings_text.h"

#include <array>
#include <fstream>

#include <fmt/format.h>

#include "platform/text/ascii.h"
#include "platform/text/encoding.h"
#include "platform/text/scan.h"
#include "platform/text/utf8.h"

namespace chepiao {
namespace {

constexpr std::size_t kSettingsBytesMax = std::size_t{16} << 20U;

std::string with_line_feeds(std::string_view text) {
  auto out = std::string{};
  out.reserve(text.size());
  for (auto i = std::size_t{0}; i < text.size(); ++i) {
    if (text[i] != '\r') {
      out += text[i];
    } else if (!text.substr(i + 1).starts_with('\n')) {
      out += '\n';
    }
  }
  return out;
}

}  // namespace

std::string_view without_comment(std::string_view line) {
  if (trim(line, kSpaceOrTab).starts_with(';')) {
    return {};
  }
  auto starts_value = true;
  for (auto i = std::size_t{0}; i < line.size(); ++i) {
    auto const c = line[i];
    if (c == '#') {
      return line.substr(0, i);
    }
    // The apostrophe of a bare O'Hare opens nothing, and neither does a quote that never closes.
    if (starts_value && (c == '"' || c == '\'')) {
      auto const close = line.find(c, i + 1);
      i = close == std::string_view::npos ? i : close;
    }
    starts_value = std::string_view{"=:[{, \t"}.contains(c);
  }
  return line;
}

std::string settings_text(std::string_view bytes, std::string_view file_name) {
  // Valid UTF-8 is what the formats prescribe, so it is never second-guessed.
  auto const is_standard = is_utf8(bytes) && !unmarked_utf16(bytes);
  auto const encoding = is_standard ? detected_encoding{} : detect_encoding(bytes);
  auto text = with_line_feeds(to_utf8(bytes, encoding.name));
  auto rest = is_standard ? std::string_view{} : std::string_view{text};
  for (auto number = 1; !rest.empty(); ++number) {
    auto const line = without_comment(take_field(rest, '\n'));
    if (line.contains(kUtf8Replacement)) {
      throw unreadable_settings{
          fmt::format("{}: line {}: some bytes are not {}; retype them and save the file as UTF-8",
                      file_name, number, encoding.name)};
    }
    if (!encoding.certain && !is_ascii_text(line)) {
      throw unreadable_settings{fmt::format(
          "{}: line {}: the encoding cannot be detected reliably; save the file as UTF-8",
          file_name, number)};
    }
  }
  return text;
}

std::string read_settings_text(std::filesystem::path const& path) {
  auto in = std::ifstream{path, std::ios::binary};
  auto bytes = std::string{};
  auto buffer = std::array<char, 16'384>{};
  while (in && bytes.size() <= kSettingsBytesMax) {
    in.read(buffer.data(), buffer.size());
    bytes.append(buffer.data(), static_cast<std::size_t>(in.gcount()));
  }
  if (bytes.size() > kSettingsBytesMax) {
    throw unreadable_settings{path.string() + ": the file is larger than 16 MiB"};
  }
  if (!in.eof()) {
    throw unreadable_settings{path.string() +
                              ": the file cannot be read; check its name and permissions"};
  }
  return settings_text(bytes, path.string());
}

}  // namespace chepiao
