#include "catalog/bundle_import/unpacked_archive.h"

#include <array>
#include <cerrno>
#include <climits>
#include <cstdlib>
#include <fstream>
#include <system_error>

#include "catalog/feed/feed_source.h"
#include "catalog/feed/import_report.h"

namespace chepiao {
namespace {

std::filesystem::path new_private_folder(std::filesystem::path parent) {
  parent = parent.empty() ? std::filesystem::temp_directory_path() : parent;
  std::filesystem::create_directories(parent);
  auto name = (parent / "chepiao-feed-XXXXXX").string();
  if (::mkdtemp(name.data()) == nullptr) {
    throw std::system_error{errno, std::generic_category(), "cannot create " + name};
  }
  return name;
}

void copy_to_file(byte_source& source, std::filesystem::path const& path) {
  auto out = std::ofstream{path, std::ios::binary};
  auto buffer = std::array<char, std::size_t{64} * 1024>{};
  for (auto size = source.read(buffer); size > 0 && out; size = source.read(buffer)) {
    out.write(buffer.data(), static_cast<std::streamsize>(size));
  }
  if (!out.flush()) {
    throw std::system_error{errno, std::generic_category(), "cannot write " + path.string()};
  }
}

}  // namespace

unpacked_archive::unpacked_archive(std::filesystem::path const& archive,
                                   std::filesystem::path const& parent,
                                   std::function<bool(std::string_view)> const& is_wanted) {
  auto const feed = open_zip_feed(archive, {}, feed_content::tables_and_toml);
  try {
    for (auto const& file : feed->files()) {
      // No file of a feed has a name that is too long for the file system.
      if (file.name.size() <= NAME_MAX && is_wanted(file.name)) {
        folder_ = folder_.empty() ? new_private_folder(parent) : folder_;
        copy_to_file(*feed->open(file.name), folder_ / file.name);
      }
    }
  } catch (...) {
    remove();
    throw;
  }
}

unpacked_archive::~unpacked_archive() {
  remove();
}

void unpacked_archive::remove() const {
  auto ignored = std::error_code{};
  if (!folder_.empty()) {
    std::filesystem::remove_all(folder_, ignored);
  }
}

}  // namespace chepiao
