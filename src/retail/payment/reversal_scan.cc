#include "retail/payment/reversal_scan.h"

#include <algorithm>
#include <chrono>
#include <mutex>
#include <utility>
#include <vector>

#include <spdlog/spdlog.h>

#include "sales/command/refusals.h"

namespace chepiao::payment {
namespace {

constexpr auto kScanEvery = std::chrono::hours{1};
constexpr auto kFullScanEvery = std::chrono::hours{24};

}  // namespace

struct reversal_scan::progress {
  std::function<void()> wake;
  std::mutex mutex;
  std::vector<reversal_report> reports;  // listed and not yet recorded
  bool is_waiting = false;
  bool has_failed = false;  // the next scan must cover the same time again

  void resume(bool failed) {
    {
      auto const lock = std::lock_guard{mutex};
      is_waiting = false;
      has_failed = has_failed || failed;
    }
    wake();
  }
};

reversal_scan::reversal_scan(brand by, std::function<void()> wake)
    : by_{by}, progress_{std::make_shared<progress>()} {
  progress_->wake = std::move(wake);
}

void reversal_scan::work(provider& from, till& into, instant now) {
  auto lock = std::unique_lock{progress_->mutex};
  while (!progress_->is_waiting && (!progress_->reports.empty() || now >= next_scan_)) {
    progress_->is_waiting = true;
    if (!progress_->reports.empty()) {
      auto const report = std::move(progress_->reports.back());
      progress_->reports.pop_back();
      lock.unlock();
      record(into, report);
    } else {
      // Scans overlap, to allow for the provider's clock and for payments recorded late.
      if (!std::exchange(progress_->has_failed, false)) {
        scanned_since_ = scanned_at_ - kScanEvery;
      }
      if (now >= next_full_scan_) {
        next_full_scan_ = now + kFullScanEvery;
        scanned_since_ = now - kRefundsCanFailFor;
      }
      scanned_at_ = now;
      next_scan_ = now + kScanEvery;
      lock.unlock();
      list(from, scanned_since_);
    }
    lock.lock();
  }
}

instant reversal_scan::next() const {
  auto const lock = std::lock_guard{progress_->mutex};
  if (progress_->is_waiting) {
    return instant::max();
  }
  return progress_->reports.empty() ? next_scan_ : instant{};
}

void reversal_scan::list(provider& from, instant since) {
  from.list_reversals(since, [by = by_, state = progress_](
                                 std::expected<std::vector<reversal_report>, trouble> listed) {
    auto const has_failed = !listed;
    if (listed) {
      auto const lock = std::lock_guard{state->mutex};
      state->reports = *std::move(listed);
    } else if (listed.error().is == trouble::kind::refusal) {
      spdlog::warn("{} refuses to list refunds and disputes: {}", name_of(by), listed.error().said);
    }
    state->resume(has_failed);
  });
}

void reversal_scan::record(till& into, reversal_report const& report) {
  into.report(by_, report, [state = progress_](result<void> done) {
    state->resume(!done && done.error().code != refusal_code::unknown_payment);
  });
}

}  // namespace chepiao::payment
