#include "agency/tasks/snapshots.h"

#include <algorithm>
#include <charconv>
#include <functional>
#include <ranges>
#include <string_view>
#include <system_error>
#include <utility>

#include <fmt/format.h>
#include <sys/resource.h>
#include <unistd.h>

#include "agency/dispatch/codec.h"
#include "agency/tasks/replay.h"
#include "platform/base/bytes.h"
#include "platform/crypto/hash.h"

// A file is "chpbrau1", the row's seq, epoch, time and hash, the SHA-256 of all that and the state,
// and the state.

namespace chepiao::bureau {
namespace {

constexpr auto kMagic = std::string_view{"chpbrau1"};
constexpr auto kSuffix = std::string_view{".snap"};
constexpr auto kDigits = std::size_t{20};
constexpr auto kBytesMax = std::uint64_t{16} << 30;
constexpr auto kKept = 2;
constexpr auto kUntilRung = milliseconds{3'600'000};
constexpr auto kNiceness = 10;  // whoever is to be answered comes first

std::optional<std::uint64_t> seq_of(std::string_view name) {
  if (name.size() != kDigits + kSuffix.size() || !name.ends_with(kSuffix)) {
    return std::nullopt;
  }
  auto seq = std::uint64_t{0};
  auto const* const end = name.data() + kDigits;
  auto const read = std::from_chars(name.data(), end, seq);
  return read.ec == std::errc{} && read.ptr == end ? std::optional{seq} : std::nullopt;
}

digest256 digest_in(byte_reader& in) {
  auto out = digest256{};
  std::ranges::copy(in.get_bytes(out.size()), out.begin());
  return out;
}

byte_writer head_of(journal::position const& at) {
  auto out = byte_writer{};
  out.put_bytes(std::as_bytes(std::span{kMagic}));
  out.put(at.seq);
  out.put(at.epoch);
  out.put(std::int64_t{at.at.time_since_epoch().count()});
  out.put_bytes(at.hash);
  return out;
}

digest256 sum_of(byte_writer const& head, std::span<std::byte const> state) {
  return sha256{}.update(head.bytes()).update(state).finish();
}

}  // namespace

snapshots::snapshots(io& files, std::filesystem::path folder, agency::dispatch_rules rules)
    : files_{files}, folder_{std::move(folder)}, rules_{rules} {
  thread_.start([this] {
    ::setpriority(PRIO_PROCESS, static_cast<id_t>(::gettid()), kNiceness);
    return work();
  });
}

snapshots::~snapshots() {
  stop();
}

std::filesystem::path snapshots::path_of(std::uint64_t seq) const {
  return folder_ / fmt::format("{:020}{}", seq, kSuffix);
}

std::vector<std::uint64_t> snapshots::seqs() const {
  auto found = std::vector<std::uint64_t>{};
  for (auto const& name : files_.list(folder_)) {
    if (auto const seq = seq_of(name)) {
      found.push_back(*seq);
    }
  }
  std::ranges::sort(found, std::ranges::greater{});
  return found;
}

snapshot snapshots::read(std::uint64_t seq) const {
  auto const bytes = files_.read(path_of(seq), kBytesMax);
  if (!bytes) {
    throw corrupt_bytes{"the snapshot is gone"};
  }
  auto in = byte_reader{*bytes};
  if (!std::ranges::equal(in.get_bytes(kMagic.size()), std::as_bytes(std::span{kMagic}))) {
    throw corrupt_bytes{"not a snapshot of this version"};
  }
  auto out = snapshot{};
  out.at.seq = in.get<std::uint64_t>();
  out.at.epoch = in.get<std::uint64_t>();
  out.at.at = instant{milliseconds{in.get<std::int64_t>()}};
  out.at.hash = digest_in(in);
  auto const sum = digest_in(in);
  auto const state = in.get_bytes(in.left());
  if (sum != sum_of(head_of(out.at), state)) {
    throw corrupt_bytes{"the snapshot's checksum does not match"};
  }
  out.state.assign(state.begin(), state.end());
  return out;
}

void snapshots::write(snapshot const& s) {
  auto out = head_of(s.at);
  out.put_bytes(sum_of(out, s.state));
  out.put_bytes(s.state);
  files_.create_folders(folder_);
  files_.write_atomic(path_of(s.at.seq), out.bytes());
  for (auto const seq : seqs() | std::views::drop(kKept)) {
    files_.remove(path_of(seq));
  }
}

void snapshots::write_later(snapshot s) {
  take(std::move(s));
}

void snapshots::write_later(journal_tail tail) {
  take(std::move(tail));
}

void snapshots::take(order what) {
  {
    auto const lock = std::lock_guard{mutex_};
    waiting_ = std::move(what);
    is_busy_ = true;
  }
  thread_.ring();
}

snapshot snapshots::made_of(order what) const {
  if (auto* const whole = std::get_if<snapshot>(&what)) {
    return std::move(*whole);
  }
  auto const& tail = std::get<journal_tail>(what);
  auto const state = last_.value() == 0 ? std::make_unique<agency::dispatcher>(rules_)
                                        : state_in(rules_, read(*last_));
  for (auto const& row : tail.rows) {
    apply_all(*state, agency::decode(row));
  }
  return snapshot_of(*state, tail.end);
}

milliseconds snapshots::work() {
  auto given = [&] {
    auto const lock = std::lock_guard{mutex_};
    return std::exchange(waiting_, std::nullopt);
  }();
  if (given) {
    try {
      auto const made = made_of(*std::move(given));
      write(made);
      last_ = made.at.seq;
    } catch (std::exception const&) {  // the journal holds everything; the next one may succeed
      last_.reset();
      ++failed_;
    }
    is_busy_ = false;
  }
  return kUntilRung;
}

void snapshots::stop() {
  thread_.stop();
  work();
}

}  // namespace chepiao::bureau
