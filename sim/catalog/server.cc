#include "sim/catalog/server.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "sim/crash.h"

namespace chepiao::sim::catalog {
namespace {

constexpr auto kKeptSnapshots = std::size_t{2};

void drop_routes(record& r) {
  for (auto& one : r.events) {
    if (auto* const opened = std::get_if<departure_opened>(&one)) {
      opened->route.reset();
    } else if (auto* const waits = std::get_if<order_waitlisted>(&one)) {
      for (auto& wish : waits->wishes) {
        wish.leg.reset();
      }
    }
  }
}

}  // namespace

server::server(data_folder& data, server_options options, instant clock)
    : options_{std::move(options)},
      folder_{data.snapshots, "/snapshots"},
      log_{data.rows},
      recovered_{recover(rules_of(*options_.stored), log_, folder_)} {
  auto& machine = *recovered_.state;
  machine.use_catalog(options_.load_version(machine.version_in_force(), machine.digest_in_force()));
  options_.stored.reset();
  writer_.emplace(machine, log_.begin_epoch(std::max(clock, log_.end().at), "sim").at,
                  writer_options{.batch_records_max = options_.batch_records_max});
}

void server::report_records() {
  for (auto const& records = writer_->open().records; reported_ < records.size(); ++reported_) {
    options_.observe(records[reported_]);
  }
}

void server::follow() {
  writer_->run_due_timers();
  report_records();
}

void server::run_timers() {
  for (;;) {
    follow();
    if (!writer_->full()) {
      return;
    }
    flush();
  }
}

void server::prepare() {
  writer_->serve_waiting();
  report_records();
  if (writer_->full()) {
    flush();
  }
}

void server::decide(request&& r) {
  prepare();
  writer_->decide(std::move(r));
  report_records();
}

void server::crash_after(std::size_t appends, bool keeps_row) {
  appends_left_ = appends;
  keeps_last_row_ = keeps_row;
}

void server::flush() {
  if (std::exchange(wants_snapshot_, false)) {
    writer_->attach_state();
  }
  auto sealed = writer_->seal();
  reported_ = 0;
  if (!sealed.records.empty()) {
    auto const dies = appends_left_ && (*appends_left_)-- == 0;
    if (options_.is_first_release) {
      std::ranges::for_each(sealed.records, drop_routes);
    }
    if (!dies || keeps_last_row_) {
      log_.append(sealed.at, static_cast<std::uint32_t>(sealed.records.size()),
                  encode(sealed.records));
    }
    if (dies) {
      throw crashed{keeps_last_row_ ? "died in append, row kept" : "died in append, row lost"};
    }
  }
  writer_->durable_up_to(sealed.records_so_far);
  std::ranges::for_each(sealed.answers, [](waiting& answer) { release(answer); });
  if (sealed.state) {
    folder_.write(log_.end(), *sealed.state, kKeptSnapshots);
  }
}

}  // namespace chepiao::sim::catalog
