#include "sim/agency/server.h"

#include <algorithm>
#include <utility>

#include "agency/dispatch/codec.h"

namespace chepiao::sim {
namespace {

using namespace agency;

constexpr auto kTick = milliseconds{100};
constexpr auto kChecksPerSnapshot = 10;

std::vector<std::byte> bytes_of(dispatcher const& state) {
  auto out = byte_writer{};
  state.save(out);
  return out.take();
}

void load(dispatcher& into, std::vector<std::byte> const& saved) {
  auto in = byte_reader{saved};
  into.load(in);
}

void apply_all(dispatcher& to, std::vector<record> const& records) {
  for (auto const& each : records) {
    for (auto const& happened : each.events) {
      to.apply(happened, each.at);
    }
  }
}

}  // namespace

server::server(world& w, witness& books, dispatch_rules rules, pace how)
    : world_{w},
      witness_{books},
      rules_{rules},
      pace_{how},
      state_{std::make_unique<dispatcher>(rules)} {
  start();
  tick();
}

void server::start() {
  is_up_ = true;
  clock_.emplace(wall_, stopwatch_, nullptr);
  log_ = std::make_unique<journal::memory_log>(disk_);
  // Log time never falls, whatever the wall clock says by now.
  now_ = std::max(log_->end().at, clock_->now());
  log_->begin_epoch(std::max(now_, log_->end().at), "simulator");
  state_->resume(now_);
}

// What a machine does all the time, up or down.
void server::tick() {
  if (is_up_) {
    look_at_clock();
    pass_time();
    plan_flush();
    if (world_.now() >= next_check_) {
      check();
      next_check_ = world_.now() + pace_.between_checks;
    }
    if (world_.goes_wrong(static_cast<std::uint64_t>(10'000 * kTick / pace_.between_deaths) + 1)) {
      world_.future.after(world_.between({}, kTick), [this] { die(); });
    }
  }
  if (world_.goes_wrong(2)) {
    wall_.ahead = world_.between(-kClockWrongMax, kClockWrongMax);
  }
  world_.future.after(kTick, [this] { tick(); });
}

void server::look_at_clock() {
  now_ = std::max(now_, clock_->now());
}

void server::pass_time() {
  for (auto due = state_->next_due(); due && *due <= now_; due = state_->next_due()) {
    auto const before = open_.size();
    demand(carry_out(agency::pass_time{}).has_value() && open_.size() > before,
           "a timer that is due changes nothing");
  }
}

result<reply> server::carry_out(command const& asked) {
  auto decided = state_->decide(asked, now_);
  if (!decided) {
    return std::unexpected{std::move(decided).error()};
  }
  if (!decided->happened.empty()) {
    open_.push_back({now_, std::move(decided->happened)});
    for (auto const& each : open_.back().events) {
      state_->apply(each, now_);
    }
  }
  return std::move(decided->answer);
}

void server::ask(command const& asked, answer tell) {
  if (!is_up_) {
    return;
  }
  look_at_clock();
  pass_time();
  answers_.push_back([tell = std::move(tell), said = carry_out(asked)]() mutable { tell(said); });
  plan_flush();
}

std::optional<server::news> server::hear(terminal_id id, std::span<lease_id const> at_work) {
  if (!is_up_) {
    return std::nullopt;
  }
  look_at_clock();
  state_->heard_from(id, at_work, now_);
  auto out = news{.cancel = state_->to_be_cancelled_at(id), .leases = {}};
  for (auto const& each : state_->leases_of(id)) {
    if (each.ends_at <= now_) {
      continue;  // over, though nobody has looked yet
    }
    out.leases.emplace(each.lease, left_of(each));
    if (std::ranges::find(at_work, each.lease) != at_work.end()) {
      witness_.hear(each.task, now_);
    }
  }
  return out;
}

void server::plan_flush() {
  if (is_flush_planned_ || (open_.empty() && answers_.empty())) {
    return;
  }
  is_flush_planned_ = true;
  auto const time = world_.goes_wrong(10) ? world_.between(seconds{1}, seconds{4})
                                          : world_.between(milliseconds{5}, milliseconds{25});
  world_.future.after(time, [this, life = life_] {
    if (life == life_) {
      is_flush_planned_ = false;
      write_down();
      for (auto& tell : std::exchange(answers_, {})) {
        tell();
      }
    }
  });
}

void server::write_down() {
  if (open_.empty()) {
    return;
  }
  log_->append(now_, static_cast<std::uint32_t>(open_.size()), encode(open_));
  for (auto const& each : std::exchange(open_, {})) {
    witness_.see(each);
    ++seen_.records;
  }
}

// At any moment: before the journal has what was decided, or between that and the answers.
void server::die() {
  if (!is_up_) {
    return;
  }
  auto const before = bytes_of(*state_);
  if (world_.chance.percent(50)) {
    write_down();
  }
  auto const lost = std::exchange(open_, {});
  seen_.answers_lost += std::exchange(answers_, {}).size();
  seen_.records_lost += lost.size();
  ++seen_.deaths;
  witness_.note_restart();
  ++life_;
  is_up_ = is_flush_planned_ = false;
  state_ = std::make_unique<dispatcher>(recovered());
  demand_nothing_forgotten(before, lost);
  world_.future.after(world_.between(seconds{1}, seconds{20}), [this] { start(); });
}

// The newest snapshot and what the journal has after it; every row is checked against the one
// before it.
dispatcher server::recovered() const {
  auto out = dispatcher{rules_};
  if (!snapshot_.empty()) {
    load(out, snapshot_);
  }
  auto log = journal::memory_log{disk_};
  log.read_after(snapshot_seq_, [&](journal::row const& row) {
    if (row.kind == journal::row_kind::data) {
      apply_all(out, decode(row.payload));
    }
  });
  return out;
}

// What came back is what there was, but for what nobody had been told.
void server::demand_nothing_forgotten(std::vector<std::byte> const& before,
                                      std::vector<record> const& lost) const {
  auto again = dispatcher{rules_};
  load(again, bytes_of(*state_));
  apply_all(again, lost);
  demand(bytes_of(again) == before, "the state after a restart is not the one before");
}

void server::check() {
  if (!is_up_) {
    return;
  }
  write_down();
  auto const wrong = state_->flaw();
  demand(!wrong, "flaw: {}", wrong.value_or(""));
  witness_.compare(*state_);
  if (++seen_.checks % kChecksPerSnapshot == 0) {
    take_snapshot();
  }
}

// Rows before it are of no more use here but for their place in the chain.
void server::take_snapshot() {
  auto saved = bytes_of(*state_);
  demand(bytes_of(recovered()) == saved, "the fold of the journal is not the state");
  for (auto i = snapshot_seq_; i < disk_->rows.size(); ++i) {
    disk_->rows[i].payload = {};
  }
  snapshot_ = std::move(saved);
  snapshot_seq_ = disk_->rows.size();
}

}  // namespace chepiao::sim
