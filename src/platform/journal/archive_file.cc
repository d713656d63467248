#include "platform/journal/archive_file.h"

#include <cstdint>
#include <memory>
#include <new>
#include <system_error>

#include <zstd.h>

#include "platform/base/bytes.h"
#include "platform/base/check.h"
#include "platform/base/file_descriptor.h"
#include "platform/base/io.h"

namespace chepiao::journal {
namespace {

// Far above any block or chunk; a damaged header must not allocate more.
constexpr auto kArchiveFileBytesMax = std::uint64_t{1} << 30U;

void create_durable_folder(std::filesystem::path const& folder) {
  if (folder.empty() || exists(folder)) {
    return;
  }
  create_durable_folder(folder.parent_path());
  create_directory(folder);
  posix::sync_folder(folder);
}

}  // namespace

std::vector<std::byte> compress_frame(std::span<std::byte const> plain) {
  auto const context =
      std::unique_ptr<ZSTD_CCtx, decltype(&ZSTD_freeCCtx)>{ZSTD_createCCtx(), ZSTD_freeCCtx};
  if (!context) {
    throw std::bad_alloc{};
  }
  ZSTD_CCtx_setParameter(context.get(), ZSTD_c_checksumFlag, 1);
  auto out = std::vector<std::byte>(ZSTD_compressBound(plain.size()));
  auto const size =
      ZSTD_compress2(context.get(), out.data(), out.size(), plain.data(), plain.size());
  CHECK(ZSTD_isError(size) == 0);
  out.resize(size);
  return out;
}

std::vector<std::byte> decompress_frame(std::span<std::byte const> frame) {
  auto const size = ZSTD_getFrameContentSize(frame.data(), frame.size());
  if (size > kArchiveFileBytesMax) {  // the error values are, too
    throw corrupt_bytes{"a frame has no valid size"};
  }
  auto out = std::vector<std::byte>(size);
  auto const result = ZSTD_decompress(out.data(), out.size(), frame.data(), frame.size());
  if (result != size) {
    throw corrupt_bytes{ZSTD_getErrorName(result)};
  }
  return out;
}

void write_archive_file(std::filesystem::path const& file, std::span<std::byte const> bytes) {
  create_durable_folder(file.parent_path());
  system_io{}.write_atomic(file, bytes);
}

bool copy_archive_file(archive_copy const& copy,
                       std::filesystem::path const& name,
                       std::function<bool()> const& is_intact) {
  auto const target = copy.to / name;
  if (exists(target)) {
    return true;
  }
  if (!copy.earlier.empty()) {
    create_durable_folder(target.parent_path());
    auto error = std::error_code{};
    create_hard_link(copy.earlier / name, target, error);
    if (!error) {
      return true;
    }
  }
  auto const bytes = system_io{}.read(copy.from / name, kArchiveFileBytesMax);
  if (!bytes) {
    return false;
  }
  write_archive_file(target, *bytes);
  if (is_intact()) {
    return true;
  }
  std::filesystem::remove(target);
  return false;
}

}  // namespace chepiao::journal
