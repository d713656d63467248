#include "agency/signing/nonce_log.h"

#include <unistd.h>

#include <chrono>
#include <fstream>
#include <span>
#include <system_error>
#include <tuple>
#include <utility>

#include "platform/base/bytes.h"
#include "platform/base/io.h"

namespace chepiao::signing {
namespace {

// A file is: closed flag, format, run, boot id, remembers_from, then entries.
constexpr auto kLogFormat = std::uint8_t{1};
constexpr auto kEntryBytes = std::size_t{16};
constexpr auto kEntriesPerFileMax = std::uint64_t{16'000'000};
constexpr auto kLogFileBytesMax = (2 * kEntriesPerFileMax + 64) * kEntryBytes;
// Twice the longest signing window. A file is set aside after this time, and dropped after twice.
constexpr auto kLoggedFor = std::chrono::minutes{20};

std::filesystem::path with_suffix(std::filesystem::path file, char const* suffix) {
  return file += suffix;
}

void put_entry(byte_writer& out, logged_nonce entry) {
  out.put(entry.digest);
  out.put(entry.at.time_since_epoch().count());
}

bool write_all(std::FILE* to, std::span<std::byte const> bytes) {
  return std::fwrite(bytes.data(), 1, bytes.size(), to) == bytes.size() && std::fflush(to) == 0;
}

struct log_header {
  bool is_closed = false;
  std::uint64_t run = 0;
  std::string boot{};
  instant remembers_from{};
};

// Appends the entries that still matter. Nothing if there is no such file. A torn last entry is of
// a call that was never handled.
std::optional<log_header> read_log_file(std::filesystem::path const& file,
                                        instant now,
                                        std::vector<logged_nonce>& into) {
  auto const bytes = system_io{}.read(file, kLogFileBytesMax);
  if (!bytes) {
    return std::nullopt;
  }
  auto in = byte_reader{*bytes};
  auto out = log_header{.is_closed = in.get<std::uint8_t>() == 1};
  if (in.get<std::uint8_t>() != kLogFormat) {
    throw corrupt_bytes{"a nonce log of another format"};
  }
  out.run = in.get<std::uint64_t>();
  out.boot = in.get_text();
  out.remembers_from = instant{milliseconds{in.get<std::int64_t>()}};
  while (in.left() >= kEntryBytes) {
    auto const digest = in.get<std::uint64_t>();
    auto const at = instant{milliseconds{in.get<std::int64_t>()}};
    if (at + kLoggedFor >= now) {
      into.push_back({digest, at});
    }
  }
  return out;
}

}  // namespace

std::string current_boot_id() {
  auto out = std::string{};
  auto in = std::ifstream{"/proc/sys/kernel/random/boot_id"};
  std::getline(in, out);
  return out;
}

void nonce_log::file_closer::operator()(std::FILE* open) const {
  std::ignore = std::fclose(open);
}

std::optional<nonce_log::history> nonce_log::read(nonce_log_options const& options) {
  try {
    auto out = history{};
    read_log_file(with_suffix(options.file, ".old"), options.now, out.nonces);
    auto const header = read_log_file(options.file, options.now, out.nonces);
    auto const is_same_boot = header && !options.boot.empty() && header->boot == options.boot;
    if (!header || header->run + 1 != options.run || !(header->is_closed || is_same_boot)) {
      return std::nullopt;
    }
    out.remembers_from = header->remembers_from;
    return out;
  } catch (corrupt_bytes const&) {
    return std::nullopt;
  } catch (std::system_error const&) {
    return std::nullopt;
  }
}

nonce_log::nonce_log(nonce_log_options options, history const& known)
    : options_{std::move(options)}, remembers_from_{known.remembers_from} {
  if (start_file(known.nonces, options_.now)) {
    auto ignored = std::error_code{};  // its entries would only be read twice
    std::filesystem::remove(with_suffix(options_.file, ".old"), ignored);
  }
}

// The flag is set only after everything before it is on the disk.
nonce_log::~nonce_log() {
  auto const flush = [](std::filesystem::path const& path) {
    auto const open = file{std::fopen(path.c_str(), "re")};
    return open && ::fsync(::fileno(open.get())) == 0;
  };
  auto const old = with_suffix(options_.file, ".old");
  auto unknown = std::error_code{};
  auto const is_old_safe = flush(old) || (!std::filesystem::exists(old, unknown) && !unknown);
  if (file_ && is_old_safe && flush(options_.file) && flush(options_.file.parent_path())) {
    auto const closed = std::uint8_t{1};
    if (::pwrite(::fileno(file_.get()), &closed, 1, 0) == 1) {
      flush(options_.file);
    }
  }
}

// By way of a temporary file, so that a log never lacks what it began with.
bool nonce_log::start_file(std::vector<logged_nonce> const& nonces, instant now) {
  auto out = byte_writer{};
  out.put(std::uint8_t{0});
  out.put(kLogFormat);
  out.put(options_.run);
  out.put_text(options_.boot);
  out.put(remembers_from_.time_since_epoch().count());
  for (auto const& each : nonces) {
    put_entry(out, each);
  }
  auto const temporary = with_suffix(options_.file, ".new");
  auto next = file{std::fopen(temporary.c_str(), "we")};
  if (!next || !write_all(next.get(), out.bytes()) ||
      std::rename(temporary.c_str(), options_.file.c_str()) != 0) {
    return false;
  }
  file_ = std::move(next);
  started_at_ = now;
  entries_ = nonces.size();
  return true;
}

bool nonce_log::rotate(instant now) {
  return std::rename(options_.file.c_str(), with_suffix(options_.file, ".old").c_str()) == 0 &&
         start_file({}, now);
}

bool nonce_log::append(logged_nonce entry) {
  auto out = byte_writer{};
  put_entry(out, entry);
  auto const lock = std::lock_guard{mutex_};
  if (file_ && (entry.at - started_at_ <= kLoggedFor || rotate(entry.at)) &&
      ++entries_ <= kEntriesPerFileMax && write_all(file_.get(), out.bytes())) {
    return true;
  }
  file_.reset();
  if (!is_deleted_) {
    auto failed = std::error_code{};
    std::filesystem::remove(options_.file, failed);
    is_deleted_ = !failed;
  }
  return is_deleted_;
}

}  // namespace chepiao::signing
