#include "catalog/export/export_files.h"

#include <zip.h>

#include <cerrno>
#include <cstdint>
#include <fstream>
#include <memory>
#include <system_error>

#include "catalog/feed/zip_gate.h"
#include "platform/text/ascii.h"

namespace chepiao {
namespace {

// 1980-01-01, the first date that a zip archive can hold.
constexpr auto kZipFirstDate = zip_uint16_t{(1U << 5U) | 1U};
constexpr auto kZipLevel = zip_uint32_t{6};
constexpr auto kZipFileMode = zip_uint32_t{0100644};

struct zip_releaser {
  void operator()(zip_source_t* source) const { zip_source_free(source); }
  void operator()(zip_t* archive) const { zip_discard(archive); }
};
using zip_buffer = std::unique_ptr<zip_source_t, zip_releaser>;
using zip_handle = std::unique_ptr<zip_t, zip_releaser>;

// In memory, libzip fails only for lack of it.
void require_zip(bool done) {
  if (!done) {
    throw std::system_error{std::make_error_code(std::errc::not_enough_memory),
                            "cannot build a zip archive"};
  }
}

zip_handle open_in(zip_buffer const& buffer, int flags) {
  auto archive = zip_handle{zip_open_from_source(buffer.get(), flags, nullptr)};
  require_zip(archive != nullptr);
  zip_source_keep(buffer.get());
  return archive;
}

zip_buffer packed(export_files const& files, std::vector<bool> const& is_stored) {
  auto buffer = zip_buffer{zip_source_buffer_create(nullptr, 0, 0, nullptr)};
  require_zip(buffer != nullptr);
  auto archive = open_in(buffer, ZIP_TRUNCATE);
  for (auto i = std::size_t{0}; i < files.size(); ++i) {
    auto const& [name, text] = files[i];
    auto content = zip_buffer{zip_source_buffer(archive.get(), text.data(), text.size(), 0)};
    require_zip(content && zip_file_add(archive.get(), name.c_str(), content.get(), 0) >= 0);
    [[maybe_unused]] auto* const owned_by_archive = content.release();
    auto const method = is_stored[i] ? ZIP_CM_STORE : ZIP_CM_DEFLATE;
    require_zip(zip_set_file_compression(archive.get(), i, method, kZipLevel) == 0 &&
                zip_file_set_dostime(archive.get(), i, 0, kZipFirstDate, 0) == 0 &&
                zip_file_set_external_attributes(archive.get(), i, 0, ZIP_OPSYS_UNIX,
                                                 kZipFileMode << 16U) == 0);
  }
  require_zip(zip_close(archive.get()) == 0);
  [[maybe_unused]] auto* const freed_by_closing = archive.release();
  return buffer;
}

// The files that shrank so much that pass_zip_gate would take them for a bomb.
std::vector<bool> suspicious_files(zip_buffer const& buffer, std::size_t count) {
  auto const limits = zip_limits{};
  auto const archive = open_in(buffer, ZIP_RDONLY);
  auto out = std::vector<bool>(count);
  for (auto i = std::size_t{0}; i < count; ++i) {
    auto about = zip_stat_t{};
    require_zip(zip_stat_index(archive.get(), i, 0, &about) == 0);
    out[i] = about.size >= limits.ratio_matters_from && about.comp_size * limits.ratio < about.size;
  }
  return out;
}

std::string bytes_of(zip_buffer const& buffer) {
  auto about = zip_stat_t{};
  require_zip(zip_source_stat(buffer.get(), &about) == 0 && zip_source_open(buffer.get()) == 0);
  auto out = std::string(about.size, '\0');
  auto const size = zip_source_read(buffer.get(), out.data(), out.size());
  zip_source_close(buffer.get());
  require_zip(size == std::ssize(out));
  return out;
}

void write_text(std::filesystem::path const& path, std::string const& text) {
  auto out = std::ofstream{path, std::ios::binary};
  if (!out.write(text.data(), std::ssize(text)).flush()) {
    throw std::system_error{errno, std::generic_category(), "cannot write " + path.string()};
  }
}

}  // namespace

std::string zip_archive(export_files const& files) {
  auto const none = std::vector<bool>(files.size());
  auto const compressed = packed(files, none);
  auto const stored = suspicious_files(compressed, files.size());
  return stored == none ? bytes_of(compressed) : bytes_of(packed(files, stored));
}

void write_export(export_files const& files, std::filesystem::path const& target) {
  if (lower_case(target.extension().string()) == ".zip") {
    write_text(target, zip_archive(files));
    return;
  }
  std::filesystem::create_directories(target);
  if (!std::filesystem::is_empty(target)) {
    throw std::system_error{std::make_error_code(std::errc::directory_not_empty),
                            "cannot export to " + target.string()};
  }
  for (auto const& [name, text] : files) {
    write_text(target / name, text);
  }
}

}  // namespace chepiao
