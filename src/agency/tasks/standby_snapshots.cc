#include "agency/tasks/standby_snapshots.h"

#include <algorithm>
#include <exception>
#include <utility>

#include <spdlog/spdlog.h>

#include "agency/dispatch/codec.h"
#include "agency/tasks/replay.h"
#include "platform/crypto/hash.h"
#include "platform/journal/chain.h"
#include "platform/journal/recovery.h"

namespace chepiao::bureau {
namespace {

constexpr auto kStandbyReadBytes = std::size_t{1} << 20;
constexpr auto kStandbyTailBytes = std::uint64_t{256} << 10;
constexpr auto kStandbySnapshotsKept = std::size_t{2};
constexpr auto kStandbyPollInterval = milliseconds{1000};

}  // namespace

standby_snapshots::standby_snapshots(io& files,
                                     std::filesystem::path const& folder,
                                     open_function open)
    : files_{files},
      path_{folder / "snapshots"},
      folder_{files, path_.string()},
      open_{std::move(open)} {}

standby_snapshots::~standby_snapshots() {
  thread_.stop();
}

void standby_snapshots::start() {
  thread_.start([this] { return work(); });
}

// Rules only matter to decisions, and none is made here.
void standby_snapshots::load() {
  files_.create_folders(path_);
  auto state = std::make_unique<agency::dispatcher>(agency::dispatch_rules{});
  at_ = {};
  tail_bytes_ = snapshot_bytes_ = 0;
  journal::load_newest_snapshot(*log_, folder_, [&](snapshot const& found) {
    state = state_in({}, found.state);
    at_ = found.at;
    snapshot_bytes_ = found.state.size();
  });
  state_ = std::move(state);
}

bool standby_snapshots::advance() {
  if (!log_) {
    log_ = open_();
  }
  if (!state_) {
    load();
  }
  auto const rows = log_->some_after(at_.seq, kStandbyReadBytes);
  auto state = std::move(state_);  // a row that fails leaves it half changed
  auto bytes = std::size_t{0};
  for (auto const& row : rows) {
    journal::chain{row.book, at_}.accept(row);
    if (row.kind == journal::row_kind::data) {
      apply_all(*state, agency::decode(row.payload));
    }
    at_ = journal::position_of(row);
    bytes += row.payload.size() + sizeof(row);
  }
  state_ = std::move(state);
  tail_bytes_ += bytes;
  auto const is_behind = bytes >= kStandbyReadBytes / 2;
  // A large state is saved less often.
  if (!is_behind && tail_bytes_ >= std::max(kStandbyTailBytes, snapshot_bytes_ / 4)) {
    auto const saved = snapshot_of(*state_, at_);
    folder_.write({.at = saved.at, .state_root = sha256_of(saved.state), .state = saved.state},
                  kStandbySnapshotsKept);
    snapshot_bytes_ = saved.state.size();
    tail_bytes_ = 0;
  }
  return is_behind;
}

milliseconds standby_snapshots::work() {
  try {
    auto const is_behind = advance();
    is_failing_ = false;
    return is_behind ? milliseconds{0} : kStandbyPollInterval;
  } catch (std::exception const& e) {
    if (!std::exchange(is_failing_, true)) {
      spdlog::warn("the agency journal cannot be followed now: {}", e.what());
    }
    log_.reset();
    return kStandbyPollInterval;
  }
}

}  // namespace chepiao::bureau
