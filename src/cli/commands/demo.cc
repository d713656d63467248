#include <algorithm>
#include <array>
#include <filesystem>
#include <span>
#include <string_view>

#include <fmt/format.h>

#include "cli/commands/demo_files.h"
#include "cli/demo/demo_agency.h"
#include "platform/base/io.h"
#include "server/listeners/stop_signals.h"
#include "server/settings/commands.h"
#include "server/settings/exit_code.h"
#include "server/storage/data_folder.h"

namespace chepiao::app {
namespace {

struct demo_network {
  std::string_view name;
  std::string_view embedded_folder;
  std::string_view unpacked_folder;  // in the data folder
};
constexpr auto kDemoNetworks = std::to_array<demo_network>({
    {"rail", "/", "demo-timetable"},
    {"coach", "/coach", "demo-coach-timetable"},
});
constexpr auto kCoachWording = std::string_view{"/coach/texts/wording.json"};

// Writes the embedded timetable into the data folder. True if it replaces a different one. A
// restored backup has none, and keeps its catalog.
bool unpack_timetable(std::filesystem::path const& data, demo_network const& network) {
  auto const target = data / network.unpacked_folder;
  constexpr auto kFileBytesMax = 16U << 20U;
  auto const lock = data_folder{data, when_missing::create, kRestartLockTimeout};
  auto files = system_io{};
  auto const had_one = exists(target);
  files.create_folders(target);
  auto differs = false;
  for (auto const& file : demo_files()) {
    auto const embedded = std::filesystem::path{file.path};
    if (embedded.parent_path() != network.embedded_folder) {
      continue;
    }
    auto const path = target / embedded.filename();
    auto const bytes = std::as_bytes(std::span{file.bytes});
    auto const stored = files.read(path, kFileBytesMax);
    if (!stored || !std::ranges::equal(*stored, bytes)) {
      files.write_atomic(path, bytes);
      differs = true;
    }
  }
  return had_one && differs;
}

}  // namespace

int run_demo(demo_arguments const& arguments) {
  for (auto const& other : kDemoNetworks) {
    if (other.name != arguments.network && exists(arguments.data / other.unpacked_folder)) {
      fmt::print(stderr,
                 "chepiao: {} holds the {} demo; choose another folder with --data "
                 "(该目录属于另一个演示网络，请用 --data 指定其他目录)\n",
                 arguments.data.string(), other.name);
      return kBadUsage;
    }
  }
  auto const& network = *std::ranges::find(kDemoNetworks, arguments.network, &demo_network::name);
  auto feed = import_arguments{};
  feed.feed = import_arguments::format::native;
  feed.source = arguments.data / network.unpacked_folder;
  feed.data = arguments.data;
  auto const is_newer = unpack_timetable(feed.data, network);
  auto const in_force = arguments.data / "catalogue" / "current";
  auto const is_loaded = std::filesystem::exists(in_force);
  if (!is_loaded || is_newer) {
    fmt::print("Loading the demo timetable\n");
    // A newer one may be refused for the tickets that were sold: then the one in force goes on.
    if (auto const done = import_feed(feed); done != kDone && !is_loaded) {
      return done;
    }
  }
  auto selling = serve_arguments{};
  selling.data = arguments.data;
  selling.listen = fmt::format("127.0.0.1:{}", arguments.port);
  selling.run = serve_arguments::mode::demo;
  auto const mail = arguments.data / "demo-mail";
  create_directories(mail);
  selling.mail = {.server = mail.string(), .from = "tickets@example.org"};
  fmt::print("Emails are written to {}; open them with a mail program\n", mail.string());
  if (network.name == "coach") {  // the demo's agency sells only on the rail network
    auto const files = demo_files();
    selling.demo_wording = std::ranges::find(files, kCoachWording, &embedded_file::path)->bytes;
    return serve(selling);
  }
  [[maybe_unused]] auto const signals = stop_signals{};  // before the agency starts its threads
  auto agency = demo::demo_agency{arguments.data / "demo-terminals"};
  selling.callback_networks = {"127.0.0.1/32"};
  selling.callback_ports = {agency.callback_port()};
  return serve(selling, &agency);
}

}  // namespace chepiao::app
