#include "server/offsite/folder_store.h"

#include <algorithm>
#include <future>
#include <system_error>
#include <vector>

#include "platform/base/io.h"
#include "platform/journal/archive_file.h"
#include "platform/text/byte_view.h"
#include "server/offsite/mount_call.h"
#include "server/offsite/object_names.h"

namespace chepiao::app::offsite {
namespace {

namespace fs = std::filesystem;

constexpr auto kObjectTimeout = seconds{120};
constexpr auto kSetupTimeout = seconds{15};  // an administrator waits

void require_marker(fs::path const& folder) {
  if (!folder_store::is_marked(folder)) {
    throw store_unavailable{folder.string() +
                            " holds no off-site copy. Mount its disk, or save the settings again "
                            "to begin on a new one"};
  }
}

}  // namespace

auto folder_store::run(seconds timeout, auto work) const {
  auto task = std::packaged_task<decltype(work(folder_))()>{
      [work = std::move(work), folder = folder_] { return work(folder); }};
  auto outcome = task.get_future();
  try {
    call_on_mount(folder_, std::move(task), timeout, stop_);
    return outcome.get();
  } catch (std::system_error const& e) {
    throw store_unavailable{e.what()};
  }
}

bool folder_store::is_marked(fs::path const& folder) {
  auto ignored = std::error_code{};
  return exists(folder / kStoreMarker, ignored) || exists(folder / kBases, ignored);
}

bool folder_store::probe() const {
  return run(kSetupTimeout, [](fs::path const& folder) {
    if (is_marked(folder)) return true;
    auto const place = is_directory(folder) ? folder : (folder / "").parent_path().parent_path();
    if (!is_directory(place)) {
      throw store_unavailable{place.string() + " does not exist. Check the path and its mount"};
    }
    journal::write_archive_file(place / "chepiao-write-test", {});
    fs::remove(place / "chepiao-write-test");
    return false;
  });
}

void folder_store::mark() const {
  run(kSetupTimeout,
      [](fs::path const& folder) { journal::write_archive_file(folder / kStoreMarker, {}); });
}

void folder_store::put(std::string const& name, std::string_view bytes) {
  run(kObjectTimeout, [name, content = std::string{bytes}](fs::path const& folder) {
    require_marker(folder);
    journal::write_archive_file(folder / name, bytes_of(content));
  });
}

std::optional<std::string> folder_store::get(std::string const& name) {
  return run(kObjectTimeout, [name](fs::path const& folder) -> std::optional<std::string> {
    auto const bytes = system_io{}.read(folder / name, kObjectBytesMax);
    if (bytes) return std::string{chars_of(*bytes)};
    require_marker(folder);
    return std::nullopt;
  });
}

void folder_store::remove(std::string const& name) {
  run(kObjectTimeout, [name](fs::path const& folder) {
    require_marker(folder);
    auto const file = folder / name;
    fs::remove(file);
    auto not_empty = std::error_code{};
    fs::remove(file.parent_path(), not_empty);
  });
}

void folder_store::list(std::string const& folder, name_visitor const& visit) {
  auto const names = run(kObjectTimeout, [folder](fs::path const& store) {
    require_marker(store);
    auto out = std::vector<std::string>{};
    auto const root = store / folder;
    if (!exists(root)) return out;
    for (auto const& each : fs::recursive_directory_iterator{root}) {
      if (each.is_regular_file())
        out.push_back(folder + each.path().lexically_relative(root).string());
    }
    return out;
  });
  for (auto const& name : names) {
    visit(name);
  }
}

std::vector<std::string> folder_store::names_after(std::string const& folder,
                                                   std::string const& name) {
  auto out = std::vector<std::string>{};
  list(folder, [&](std::string const& each) {
    if (each > name) out.push_back(each);
  });
  std::ranges::sort(out);
  out.resize(std::min(out.size(), kNamesPerPage));
  return out;
}

}  // namespace chepiao::app::offsite
