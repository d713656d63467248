#include "server/offsite/position_file.h"

#include <string>

#include <fmt/format.h>
#include <sys/stat.h>

#include "platform/base/io.h"
#include "platform/text/byte_view.h"
#include "platform/text/scan.h"

namespace chepiao::app::offsite {
namespace {

constexpr auto kPositionFile = "offsite.position";
constexpr auto kPositionBytes = 160;

// Some file systems renumber their files at each mount, so the number serves only without a time.
std::uint64_t identity_of(int fd, std::filesystem::path const& path) {
  constexpr auto kNanoseconds = std::uint64_t{1'000'000'000};
  struct statx about{};
  if (::statx(fd, "", AT_EMPTY_PATH, STATX_BTIME | STATX_INO, &about) != 0)
    posix::fail(path, "statx");
  if ((about.stx_mask & STATX_BTIME) == 0 || about.stx_btime.tv_sec == 0) return about.stx_ino;
  return static_cast<std::uint64_t>(about.stx_btime.tv_sec) * kNanoseconds +
         about.stx_btime.tv_nsec;
}

}  // namespace

std::optional<position_file::content> position_file::read(
    std::filesystem::path const& data_folder) {
  auto const path = data_folder / kPositionFile;
  auto const bytes = system_io{}.read(path, kPositionBytes);
  if (!bytes || bytes->empty()) return std::nullopt;
  auto text = chars_of(*bytes);
  auto const next = [&] { return parse_integer<std::uint64_t>(take_field(text, ' ')).value_or(0); };
  auto out = content{};
  out.is_copy = next() != identity_of(posix::descriptor{path, O_RDONLY}.get(), path);
  auto& [last, shared_row] = out.position.emplace();
  last.run = {next(), next()};
  last.number = next();
  last.is_last = next() == 1;
  shared_row = next();
  if (last.run.number == 0) out.position.reset();
  return out;
}

position_file::position_file(std::filesystem::path const& data_folder)
    : path_{data_folder / kPositionFile}, file_{path_, O_WRONLY | O_CREAT, S_IRUSR | S_IWUSR} {
  if (!file_.is_open()) posix::fail(path_, "open");
  posix::sync_folder(path_);
}

void position_file::write(copy_position const& position) {
  auto const& [last, shared_row] = position;
  auto text = fmt::format("{} {} {} {} {:d} {}", identity_of(file_.get(), path_), last.run.number,
                          last.run.token, last.number, last.is_last, shared_row);
  text.resize(kPositionBytes, ' ');
  ::lseek(file_.get(), 0, SEEK_SET);
  posix::write_all(file_.get(), bytes_of(text), path_);
  if (::fdatasync(file_.get()) != 0) posix::fail(path_, "fdatasync");
}

}  // namespace chepiao::app::offsite
