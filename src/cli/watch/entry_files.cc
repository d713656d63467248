#include "cli/watch/entry_files.h"

#include <algorithm>
#include <span>
#include <stdexcept>
#include <tuple>
#include <vector>

#include <fmt/format.h>
#include <toml++/toml.h>

#include "cli/watch/trouble.h"
#include "cli/watch/watch_file.h"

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

}  // namespace

void add_watch_file(std::filesystem::path const& file, std::string const& text, io& files) {
  if (std::filesystem::exists(file)) {
    auto const name = file.filename().string();
    throw std::runtime_error{
        coded_message("name_taken", fmt::format("{} 已存在，请换一个名称", name),
                      fmt::format("{} already exists; choose another name", name))};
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
