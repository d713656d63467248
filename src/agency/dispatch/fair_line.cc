#include "agency/dispatch/fair_line.h"

#include <algorithm>

#include "platform/base/check.h"

namespace chepiao::agency {
namespace {

// Divided by a share from 1 to 100 what is left over does not matter.
constexpr auto kTurn = std::uint64_t{1'000'000};

}  // namespace

void fair_line::add(account_id user, door at, task_type type, waiting_task task) {
  auto& there = users_[user];
  if (there.tasks == 0) {
    there.turn = std::max(there.turn, now_);
  }
  put(there, user, at, type, task);
}

void fair_line::restore(account_id user, door at, task_type type, waiting_task task) {
  put(users_[user], user, at, type, task);
}

void fair_line::put(user_row& there, account_id user, door at, task_type type, waiting_task task) {
  if (there.tasks++ == 0) {
    order_.emplace(there.turn, user);
  }
  ++entries_;
  ++behind_[at][std::to_underlying(type)];
  auto& line = there.doors[at][std::to_underlying(type)];
  auto const before = line.size();
  line.insert(line.end(), task);  // mostly the last
  CHECK(line.size() == before + 1);
}

void fair_line::remove(account_id user, door at, task_type type, waiting_task task) {
  auto& there = users_.at(user);
  auto const behind = there.doors.find(at);
  CHECK(behind != there.doors.end() && behind->second[std::to_underlying(type)].erase(task) == 1);
  --entries_;
  auto const all = behind_.find(at);
  --all->second[std::to_underlying(type)];
  // Most tasks stand behind the door for all; it stays.
  if (at != door{}) {
    if (std::ranges::all_of(behind->second, [](auto const& x) { return x.empty(); })) {
      there.doors.erase(behind);
    }
    if (std::ranges::all_of(all->second, [](auto count) { return count == 0; })) {
      behind_.erase(all);
    }
  }
  if (--there.tasks == 0) {
    order_.erase({there.turn, user});
  }
}

void fair_line::charge(std::uint64_t& turn, std::uint64_t& now, std::uint8_t share) {
  now = std::max(now, turn);
  turn = now + kTurn / share;
}

void fair_line::charge(account_id user, std::uint8_t share) {
  auto& there = users_[user];
  auto const before = there.turn;
  charge(there.turn, now_, share);
  if (there.tasks > 0) {
    auto entry = order_.extract({before, user});
    entry.value().first = there.turn;
    order_.insert(std::move(entry));
  }
}

std::uint64_t fair_line::turn_of(account_id user) const {
  auto const there = users_.find(user);
  return there == users_.end() ? now_ : there->second.turn;
}

std::size_t fair_line::places_of(account_id user) const {
  auto const there = users_.find(user);
  return there == users_.end() ? 0 : there->second.tasks;
}

bool fair_line::has_any(std::span<door const> doors, std::bitset<kTaskTypes> types) const {
  return std::ranges::any_of(doors, [&](door const& each) {
    auto const found = behind_.find(each);
    auto any = false;
    for (auto type = std::size_t{0}; found != behind_.end() && type < kTaskTypes; ++type) {
      any = any || (types[type] && found->second[type] > 0);
    }
    return any;
  });
}

bool fair_line::holds(account_id user, door at, task_type type, waiting_task task) const {
  auto const there = users_.find(user);
  if (there == users_.end()) {
    return false;
  }
  auto const behind = there->second.doors.find(at);
  return behind != there->second.doors.end() &&
         behind->second[std::to_underlying(type)].contains(task);
}

}  // namespace chepiao::agency
