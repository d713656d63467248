#include "cli/agent/lease_keeper.h"

#include <algorithm>
#include <utility>

namespace chepiao::agent {
namespace {

constexpr auto kAskAgain = milliseconds{1'000};
constexpr auto kBeatEvery = milliseconds{10'000};

}  // namespace

void lease_keeper::begin(handed_task const& task,
                         seconds lease,
                         milliseconds asked_at,
                         milliseconds lasts) {
  task_ = task.id;
  lease_ = task.lease;
  between_beats_ = std::min(milliseconds{lease} / 3, kBeatEvery);
  last_beat_ = asked_at;
  held_ = {asked_at, lasts};
  is_unwanted_ = false;
}

void lease_keeper::end() {
  task_.clear();
  lease_.clear();
}

bool lease_keeper::beat() {
  last_beat_ = with_.time.elapsed();
  auto what = heartbeat{.lease = lease_, .commands = commands_, .machine = with_.machine.look()};
  if (std::exchange(wants_screen_, false)) {
    what.screen = screen_;
  }
  auto const asked_at = last_beat_;
  auto const told = with_.server.beat(what);
  if (!told) {
    return false;
  }
  if (auto const mine = told->leases.find(lease_); mine != told->leases.end()) {
    held_.hear(asked_at, mine->second);
  } else {
    held_.lose();
  }
  is_unwanted_ = std::ranges::find(told->cancel, task_) != told->cancel.end();
  wants_screen_ = told->wants_screen;
  return true;
}

void lease_keeper::look(bool wants_screen) {
  wants_screen_ = wants_screen_ || wants_screen;
  auto const is_due = !lease_.empty() && with_.time.elapsed() - last_beat_ >= between_beats_;
  if (is_due || wants_screen_) {
    beat();
  }
}

void lease_keeper::pause(milliseconds time) {
  auto const until = with_.time.elapsed() + time;
  for (auto left = time; left > milliseconds{0} && !with_.waiting.is_over();
       left = until - with_.time.elapsed()) {
    with_.waiting.wait(std::min(left, kAskAgain));
    look();
  }
}

// A machine that slept meanwhile, however long, has to ask again.
lease_keeper::leave lease_keeper::ask_leave() {
  do {
    if (beat()) {
      if (is_unwanted_) {
        return leave::unwanted;
      }
      if (held_.allows_change(with_.time.elapsed())) {
        return leave::given;
      }
    }
    if (with_.waiting.is_over()) {
      break;
    }
    pause(kAskAgain);
  } while (!held_.is_over(with_.time.elapsed()));
  return leave::over;
}

}  // namespace chepiao::agent
