#include "cli/watch/entry_files.h"

#include <algorithm>
#include <optional>
#include <span>
#include <stdexcept>
#include <tuple>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <toml++/toml.h>

#include "cli/watch/trouble.h"
#include "cli/watch/watch_file.h"
#include "platform/text/settings_text.h"

namespace chepiao::upstream {
namespace {

constexpr auto kEntryBytesMax = std::uint64_t{1} << 20U;

std::string read_entry(std::filesystem::path const& file, io& files) {
  auto out = std::string{};
  for (auto const byte : files.read(file, kEntryBytesMax).value_or(std::vector<std::byte>{})) {
    out += static_cast<char>(byte);
  }
  return out;
}

void write_entry(std::filesystem::path const& file, std::string const& text, io& files) {
  files.write_atomic(file, std::as_bytes(std::span{text}));
}

struct split_file {
  std::string entry;
  std::string rest;
};

// The first line after `line` on which a top-level table begins.
std::size_t next_table_line(toml::table const& file, std::size_t line) {
  auto out = std::string::npos;
  auto const add = [&](toml::node const& node) {
    if (node.source().begin.line > line) {
      out = std::min<std::size_t>(out, node.source().begin.line);
    }
  };
  for (auto const& each : file) {
    add(each.second);
    if (auto const* const entries = each.second.as_array(); entries != nullptr) {
      std::for_each(entries->begin(), entries->end(), add);
    }
  }
  return out;
}

// Comments after the entry's last setting stay, since they may be about what follows.
split_file split_lines(std::string_view text, std::size_t first, std::size_t end) {
  auto out = split_file{};
  auto comments = std::string{};
  for (auto number = std::size_t{1}; !text.empty(); ++number) {
    auto const line = text.substr(0, std::min(text.find('\n'), text.size() - 1) + 1);
    text.remove_prefix(line.size());
    auto const start = line.find_first_not_of(" \t\r\n");
    if (number < first || number >= end) {
      (out.rest += std::exchange(comments, {})) += line;
    } else if (start == std::string_view::npos || line[start] == '#') {
      comments += line;
    } else {
      (out.entry += std::exchange(comments, {})) += line;
    }
  }
  out.rest += comments;
  return out;
}

// Nothing unless the text has a table [[kind]] of that name.
std::optional<split_file> split_entry(std::string const& text,
                                      std::string const& kind,
                                      std::string const& name) {
  auto const file = toml::parse(text);
  auto const* const entries = file[kind].as_array();
  for (auto i = std::size_t{0}; entries != nullptr && i < entries->size(); ++i) {
    auto const* const entry = entries->get(i)->as_table();
    if (entry != nullptr && !entry->is_inline() && (*entry)["name"].value<std::string>() == name) {
      auto const first = std::size_t{entry->source().begin.line};
      return split_lines(text, first, next_table_line(file, first));
    }
  }
  return std::nullopt;
}

[[noreturn]] void fail_name_taken(std::filesystem::path const& file) {
  auto const name = file.filename().string();
  throw std::runtime_error{
      coded_message("name_taken", fmt::format("{} 已存在，请换一个名称", name),
                    fmt::format("{} already exists; choose another name", name))};
}

}  // namespace

void add_watch_file(std::filesystem::path const& file, std::string const& text, io& files) {
  if (std::filesystem::exists(file)) {
    fail_name_taken(file);
  }
  std::filesystem::create_directories(file.parent_path());
  write_entry(file, text, files);
  try {
    read_watch_folder(file.parent_path());
  } catch (std::exception const&) {
    files.remove(file);
    throw;
  }
}

// Names may have any letters.
std::filesystem::path entry_files::file_for(std::string const& name) const {
  auto stem = name;
  std::ranges::replace_if(
      stem, [](char c) { return c == '/' || c == '\\' || (c >= 0 && c < ' '); }, '_');
  return folder_ / fmt::format("{}-{}.toml", kind_, stem);
}

bool entry_files::has_own_file(std::string const& name) const {
  auto const file = file_for(name);
  if (!std::filesystem::exists(file)) {
    return false;
  }
  try {
    auto const table = toml::parse(read_entry(file, files_));
    auto const* const entries = table[kind_].as_array();
    return table.size() == 1 && entries != nullptr && entries->size() == 1 &&
           table[kind_][0]["name"].value<std::string>() == name;
  } catch (toml::parse_error const&) {
    return false;
  }
}

std::filesystem::path entry_files::add(std::string const& name, std::string const& text) const {
  auto file = file_for(name);
  add_watch_file(file, text, files_);
  return file;
}

// The new file comes first, so that a crash leaves a duplicate name to correct and loses nothing.
void entry_files::take_over(std::string const& name) const {
  if (has_own_file(name)) {
    return;
  }
  read_watch_folder(folder_);  // reports errors with their place
  auto const own = file_for(name);
  if (std::filesystem::exists(own)) {
    fail_name_taken(own);
  }
  for (auto const& each : std::filesystem::directory_iterator{folder_}) {
    auto const before = each.path().extension() == ".toml" ? read_settings_text(each.path()) : "";
    auto const parts = split_entry(before, kind_, name);
    if (!parts) {
      continue;
    }
    write_entry(own, parts->entry, files_);
    try {
      write_entry(each.path(), parts->rest, files_);
      read_watch_folder(folder_);
    } catch (std::exception const&) {
      write_entry(each.path(), before, files_);
      files_.remove(own);
      throw;
    }
    return;
  }
  throw std::runtime_error{coded_message(
      "shared_file", fmt::format("“{}”不是单独的 [[{}]] 表，请在文件中修改", name, kind_),
      fmt::format("'{}' is not a [[{}]] table of its own; edit it in its file", name, kind_))};
}

std::string entry_files::read(std::string const& name) const {
  if (!has_own_file(name)) {
    throw std::runtime_error{coded_message(
        "shared_file", fmt::format("“{}”与其他设置写在同一个文件中，请在该文件中修改", name),
        fmt::format("The {} '{}' shares a file with other settings; edit it there", kind_, name))};
  }
  return read_entry(file_for(name), files_);
}

void entry_files::change(std::string const& name, std::string const& text) const {
  auto const before = read(name);
  write_entry(file_for(name), text, files_);
  try {
    read_watch_folder(folder_);
  } catch (std::exception const&) {
    write_entry(file_for(name), before, files_);
    throw;
  }
}

// Not validated: removing an entry may be what repairs the folder.
void entry_files::remove(std::string const& name) const {
  std::ignore = read(name);
  files_.remove(file_for(name));
}

}  // namespace chepiao::upstream
