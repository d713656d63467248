#include "cli/commands/key_file_commands.h"

#include <filesystem>
#include <memory>

#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include "platform/crypto/key_generations.h"
#include "server/settings/exit_code.h"
#include "server/storage/storage_error.h"

namespace chepiao::app {
namespace {

key_generation random_generation(std::uint32_t number) {
  auto out = key_generation{.number = number};
  system_rng{}.fill(out.key);
  return out;
}

int create_key_file(std::filesystem::path const& file) {
  if (exists(symlink_status(file))) {
    throw storage_error{"key_file_exists",
                        fmt::format("{} exists and is not replaced", file.string()),
                        "该文件已存在，不会被覆盖"};
  }
  auto disk = system_io{};
  write_generations(disk, file, {random_generation(0)});
  fmt::print("created {}. Copy it to every node, and keep a copy: the data is lost without it\n",
             file.string());
  return kDone;
}

int add_key_to_file(std::filesystem::path const& file) {
  auto disk = system_io{};
  auto all = read_generations(disk, file);
  all.insert(all.begin(), random_generation(all.front().number + 1));
  write_generations(disk, canonical(file), all);
  fmt::print("added key {} to {}. Copy the file to every node, then run `chepiao keys rotate`\n",
             all.front().number, file.string());
  return kDone;
}

}  // namespace

void add_key_file_commands(CLI::App& keys, std::function<int()>& run) {
  auto const add = [&](char const* name, char const* what,
                       int (*action)(std::filesystem::path const&)) {
    auto const file = std::make_shared<std::filesystem::path>();
    auto& command = *keys.add_subcommand(name, what);
    command.add_option("file", *file, "key file")->required();
    command.callback([&run, file, action] { run = [file, action] { return action(*file); }; });
  };
  add("create", "create the key file for a new cluster", create_key_file);
  add("add", "add a new key to a cluster's key file, before `keys rotate`", add_key_to_file);
}

}  // namespace chepiao::app
