#include "server/offsite/folder_store.h"

#include <system_error>

#include "platform/base/io.h"
#include "platform/journal/archive_file.h"
#include "platform/text/byte_view.h"

namespace chepiao::app::offsite {
namespace {

auto on_file_system(auto const& work) {
  try {
    return work();
  } catch (std::system_error const& e) {
    throw store_unavailable{e.what()};
  }
}

}  // namespace

bool folder_store::is_marked(std::filesystem::path const& folder) {
  auto ignored = std::error_code{};
  return exists(folder / kStoreMarker, ignored);
}

void folder_store::mark() const {
  on_file_system([&] { journal::write_archive_file(folder_ / kStoreMarker, {}); });
}

void folder_store::require_marker() const {
  if (!is_marked(folder_)) {
    throw store_unavailable{folder_.string() +
                            " holds no off-site copy. Mount its disk, or save the settings again "
                            "to begin on a new one"};
  }
}

void folder_store::put(std::string const& name, std::string_view bytes) {
  require_marker();
  on_file_system([&] { journal::write_archive_file(folder_ / name, bytes_of(bytes)); });
}

std::optional<std::string> folder_store::get(std::string const& name) {
  auto const bytes =
      on_file_system([&] { return system_io{}.read(folder_ / name, kObjectBytesMax); });
  if (bytes) return std::string{chars_of(*bytes)};
  require_marker();
  return std::nullopt;
}

void folder_store::remove(std::string const& name) {
  require_marker();
  auto const file = folder_ / name;
  on_file_system([&] { std::filesystem::remove(file); });
  auto not_empty = std::error_code{};
  std::filesystem::remove(file.parent_path(), not_empty);
}

void folder_store::list(std::string const& folder, name_visitor const& visit) {
  require_marker();
  on_file_system([&] {
    auto const root = folder_ / folder;
    if (!exists(root)) return;
    for (auto const& each : std::filesystem::recursive_directory_iterator{root}) {
      if (each.is_regular_file()) visit(folder + each.path().lexically_relative(root).string());
    }
  });
}

}  // namespace chepiao::app::offsite
