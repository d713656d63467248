#pragma once

#include <array>
#include <bitset>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <utility>

#include "agency/dispatch/ids.h"
#include "agency/dispatch/task.h"
#include "platform/base/ids.h"

namespace chepiao::agency {

// Which terminals of an office are let to a task: those of the group, and this one; 0: any.
struct door {
  terminal_group group{};
  terminal_id terminal{};
  friend auto operator<=>(door const&, door const&) = default;
};

// A task in line. Of one user's tasks the one with the least rank comes first.
struct waiting_task {
  std::int64_t rank = 0;
  task_id task{};
  terminal_id shunned{};
  friend bool operator<(waiting_task const& a, waiting_task const& b) {
    return a.rank != b.rank ? a.rank < b.rank : a.task < b.task;
  }
};

// Whose turn it is: the least comes first.
struct turn {
  std::uint64_t at = 0;
  account_id user{};
  std::int64_t rank = 0;
  task_id task{};
  friend auto operator<=>(turn const&, turn const&) = default;
};

// The tasks that wait at one office for a terminal. Start-time fair queueing over users: each time
// that a terminal begins a task of a user, their next turn moves back by 1/share. Who comes new has
// the turn of who was served last; so nobody waits longer than one task of each of the others,
// however many they have, and nobody saves up turns.
class fair_line {
 public:
  void add(account_id, door, task_type, waiting_task);     // requires that it is not there
  void remove(account_id, door, task_type, waiting_task);  // requires that it is

  // A terminal begins a task of the user.
  void charge(account_id, std::uint8_t share);
  // What a turn becomes by that, and the time of the line.
  static void charge(std::uint64_t& turn, std::uint64_t& now, std::uint8_t share);
  std::uint64_t turn_of(account_id) const;
  std::uint64_t now() const { return now_; }
  // Not served in this round yet. Whoever asks next should begin a task of theirs.
  bool is_due(account_id user) const { return turn_of(user) <= now_; }

  // The first task behind one of these doors and of one of these types that `wants(waiting_task)`;
  // it is asked for so many of a user's tasks of a type at most. `turn_of(user, turn)` may move a
  // user back, never forward.
  template <typename TurnOf, typename Wants>
  std::optional<turn> first(std::span<door const> doors,
                            std::bitset<kTaskTypes> types,
                            std::size_t looks_max,
                            TurnOf const& turn_of,
                            Wants const& wants) const {
    auto best = std::optional<turn>{};
    if (!has_any(doors, types)) {
      return best;  // else each user would be looked at in vain
    }
    for (auto const& [at, user] : order_) {
      auto const is_beaten_at = [&best, user](std::uint64_t turn) {
        return best && std::pair{best->at, best->user} < std::pair{turn, user};
      };
      if (is_beaten_at(at)) {
        break;
      }
      auto const own_turn = turn_of(user, at);
      if (is_beaten_at(own_turn)) {
        continue;
      }
      auto const found = first_of(users_.find(user)->second, doors, types, looks_max, wants);
      if (found) {
        best = turn{own_turn, user, found->rank, found->task};
      }
    }
    return best;
  }

  bool holds(account_id, door, task_type, waiting_task) const;
  // In how many places the user's tasks stand: one that may go to several terminals has several.
  std::size_t places_of(account_id) const;
  std::size_t entries() const { return entries_; }

  // For saving and loading: turns in order of user. Tasks are added again afterwards.
  template <typename Visit>
  void each_turn(Visit const& visit) const {
    for (auto const& [user, there] : users_) {
      visit(user, there.turn);
    }
  }
  std::size_t users() const { return users_.size(); }
  void restore(std::uint64_t now) { now_ = now; }
  void restore(account_id user, std::uint64_t turn) { users_[user].turn = turn; }
  // add() while loading: turns stay as they were saved.
  void restore(account_id, door, task_type, waiting_task);

 private:
  using tasks_by_type = std::array<std::set<waiting_task>, kTaskTypes>;
  struct user_row {
    std::uint64_t turn = 0;
    std::size_t tasks = 0;
    std::map<door, tasks_by_type> doors;
  };
  void put(user_row&, account_id, door, task_type, waiting_task);
  bool has_any(std::span<door const> doors, std::bitset<kTaskTypes> types) const;

  template <typename Wants>
  static std::optional<waiting_task> first_of(user_row const& user,
                                              std::span<door const> doors,
                                              std::bitset<kTaskTypes> types,
                                              std::size_t looks_max,
                                              Wants const& wants) {
    auto best = std::optional<waiting_task>{};
    for (auto const& each : doors) {
      auto const behind = user.doors.find(each);
      for (auto type = std::size_t{0}; behind != user.doors.end() && type < kTaskTypes; ++type) {
        auto looks = types[type] ? looks_max : 0;
        for (auto task = behind->second[type].begin();
             looks > 0 && task != behind->second[type].end() && (!best || *task < *best);
             ++task, --looks) {
          if (wants(*task)) {
            best = *task;
          }
        }
      }
    }
    return best;
  }

  std::uint64_t now_ = 0;  // the turn of who was served last
  std::map<account_id, user_row> users_;
  std::set<std::pair<std::uint64_t, account_id>> order_;        // of those with tasks in line
  std::map<door, std::array<std::size_t, kTaskTypes>> behind_;  // how many of all users
  std::size_t entries_ = 0;
};

}  // namespace chepiao::agency
