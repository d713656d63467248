#include "server/wiring/space_reserve_module.h"

#include <cerrno>
#include <cstdint>
#include <system_error>

#include <fcntl.h>
#include <spdlog/spdlog.h>

#include "platform/base/file_descriptor.h"

namespace chepiao::app {
namespace {

// A longer write-ahead log needs a second block in its index, for which there would be no room.
constexpr auto kReservedWalBytes = std::uintmax_t{16} << 20U;
// The last free space is left to the other stores.
constexpr auto kFreeBytesToReserve = 3 * kReservedWalBytes;

// The blocks belong to the file, so no other writer can take them. Its size stays, so SQLite
// notices nothing. SQLite locks the database and the index but not this file: closing it is safe.
void reserve_wal(std::filesystem::path const& file, std::uintmax_t bytes = kReservedWalBytes) {
  auto const wal = posix::descriptor{file, O_WRONLY};
  auto error = std::error_code{};
  if (!wal.is_open() || std::filesystem::space(file, error).available < kFreeBytesToReserve) {
    return;  // a cluster's node has no such file
  }
  if (::fallocate(wal.get(), FALLOC_FL_KEEP_SIZE, 0, static_cast<off_t>(bytes)) != 0 &&
      errno != EOPNOTSUPP) {
    spdlog::warn("no space can be reserved for {}: {}", file.string(),
                 std::generic_category().message(errno));
  }
}

void reserve_wals(std::filesystem::path const& folder) {
  // It is checkpointed at 16 MiB. The rest is for the batches that are decided when the disk fills.
  reserve_wal(folder / "journal.db-wal", kReservedWalBytes + (std::uintmax_t{4} << 20U));
  reserve_wal(folder / "identity.db-wal");
  reserve_wal(folder / "logbook.db-wal");
}

}  // namespace

void space_reserve_module::start() {
  if (!env_.overrides.with_timers) {
    return;
  }
  reserve_wals(env_.config.folder);
  // Again and again, because an erasure truncates the log, which frees its blocks.
  runner_.start([this] {
    reserve_wals(env_.config.folder);
    return milliseconds::max();
  });
}

}  // namespace chepiao::app
