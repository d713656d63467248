#include "platform/journal/recovery.h"

#include <algorithm>
#include <chrono>
#include <stdexcept>
#include <system_error>

#include <fmt/format.h>

#include "platform/base/bytes.h"
#include "platform/base/guarded_clock.h"

namespace chepiao::journal {
namespace {

// An earlier start may have believed a clock that was so far ahead.
constexpr auto kClockBehindMax = std::chrono::days{kClockGapDays};

corrupt_journal lost_row(std::uint64_t seq, std::string_view evidence) {
  return {seq,
          fmt::format("{} proves that it was durable, but it is missing or another", evidence)};
}

// A snapshot is written only after its row is durable.
void require_row_of(log& source, snapshot const& s) {
  constexpr auto kEvidence = "a snapshot";
  if (require_row(source, s.at.seq, s.at.hash, kEvidence).epoch != s.at.epoch) {
    throw lost_row(s.at.seq, kEvidence);
  }
}

}  // namespace

snapshot_choice load_newest_snapshot(log& source,
                                     snapshot_folder const& folder,
                                     std::function<void(snapshot const&)> const& load) {
  auto choice = snapshot_choice{};
  for (auto const seq : folder.seqs()) {
    auto const skip = [&](std::exception const& why) {
      choice.notes.push_back(fmt::format("snapshot {} passed over: {}", seq, why.what()));
    };
    try {
      folder.visit(seq, [&](std::span<std::byte const> bytes) {
        auto const s = parse_snapshot(bytes);
        require_row_of(source, s);
        load(s);
        choice.seq = s.at.seq;
      });
      break;
    } catch (corrupt_bytes const& e) {
      skip(e);
    } catch (std::system_error const& e) {
      skip(e);
    }
  }
  return choice;
}

position require_row(log& source,
                     std::uint64_t seq,
                     digest256 const& hash,
                     std::string_view evidence) {
  auto const found = source.find(seq);
  if (!found || found->hash != hash) {
    throw lost_row(seq, evidence);
  }
  return *found;
}

instant epoch_start_time(log const& source, instant now, std::string_view name) {
  auto const end = source.end().at;
  if (end - now > kClockBehindMax) {
    throw std::runtime_error{fmt::format(
        "the clock is behind {} by {} s (clock {}, journal {}): set the clock. If it is right, "
        "restore a backup from before the wrong time",
        name, std::chrono::floor<seconds>(end - now).count(), to_rfc3339_utc(now),
        to_rfc3339_utc(end))};
  }
  return std::max(end, now);
}

}  // namespace chepiao::journal
