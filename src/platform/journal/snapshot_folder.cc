#include "platform/journal/snapshot_folder.h"

#include <algorithm>
#include <charconv>
#include <ranges>
#include <string_view>

#include <fmt/format.h>

#include "platform/base/bytes.h"
#include "platform/base/large_file.h"
#include "platform/crypto/hash.h"

namespace chepiao {
namespace {

constexpr auto kSuffix = std::string_view{".snap"};
constexpr auto kUnfinishedSuffix = std::string_view{".snap.tmp"};
constexpr auto kDigits = std::size_t{20};
constexpr auto kBytesMax = std::uint64_t{64} << 30;

std::optional<std::uint64_t> seq_of(std::string_view name) {
  if (name.size() != kDigits + kSuffix.size() || !name.ends_with(kSuffix)) {
    return std::nullopt;
  }
  auto seq = std::uint64_t{0};
  auto const digits = name.substr(0, kDigits);
  auto const [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), seq);
  auto const whole = error == std::errc{} && end == digits.data() + digits.size();
  return whole ? std::optional{seq} : std::nullopt;
}

}  // namespace

std::string snapshot_folder::path_of(std::uint64_t seq) const {
  return fmt::format("{}/{:020}{}", folder_, seq, kSuffix);
}

std::vector<std::uint64_t> snapshot_folder::seqs() const {
  auto found = std::vector<std::uint64_t>{};
  for (auto const& name : files_.list(folder_)) {
    if (auto const seq = seq_of(name)) {
      found.push_back(*seq);
    }
  }
  std::ranges::sort(found, std::ranges::greater{});
  return found;
}

std::vector<std::byte> snapshot_folder::read(std::uint64_t seq) const {
  auto bytes = files_.read(path_of(seq), kBytesMax);
  if (!bytes) {
    throw corrupt_bytes{"the snapshot is gone"};
  }
  return std::move(*bytes);
}

bool snapshot_folder::is_local() const {
  return dynamic_cast<system_io const*>(&files_) != nullptr;
}

void snapshot_folder::visit(std::uint64_t seq,
                            std::function<void(std::span<std::byte const>)> const& use) const {
  if (is_local()) {
    use(mapped_file{path_of(seq)}.bytes());
  } else {
    use(read(seq));
  }
}

void snapshot_folder::write(snapshot const& s, std::size_t kept) {
  prepare();
  files_.write_atomic(path_of(s.at.seq), to_bytes(s));
  prune(kept);
}

std::uint64_t snapshot_folder::write(journal::position const& at,
                                     deferred_bytes const& state,
                                     std::size_t kept) {
  if (!is_local()) {
    auto const bytes = state.to_vector();
    write({.at = at, .state_root = sha256_of(bytes), .state = bytes}, kept);
    return bytes.size();
  }
  prepare();
  auto const size = stream_snapshot(path_of(at.seq), at, state);
  prune(kept);
  return size;
}

// What a crash or a failed write has left behind may be gigabytes.
void snapshot_folder::prepare() {
  files_.create_folders(folder_);
  for (auto const& name : files_.list(folder_)) {
    if (name.ends_with(kUnfinishedSuffix)) {
      files_.remove(fmt::format("{}/{}", folder_, name));
    }
  }
}

void snapshot_folder::prune(std::size_t kept) {
  for (auto const seq : seqs() | std::views::drop(std::max<std::size_t>(kept, 1))) {
    files_.remove(path_of(seq));
  }
}

}  // namespace chepiao
