#include "sim/agency/fairness.h"

#include <algorithm>
#include <map>
#include <optional>
#include <vector>

#include "agency/dispatch/dispatcher.h"
#include "sim/agency/witness.h"
#include "sim/dice.h"

namespace chepiao::sim {

using namespace agency;

namespace {

constexpr auto kTerminals = 40U;
constexpr auto kMany = 10'000;

class office {
 public:
  explicit office(dice& chance) : chance_{chance} {
    for (auto i = 1U; i <= kTerminals; ++i) {
      terminals_.push_back(terminal_id{i});
      ask(put_terminal{terminal_id{i}, {.office = place_}});
      ask(take_tasks{terminal_id{i}});
    }
  }

  void publish(std::uint64_t user, strategy by = {}) {
    ask(accept_task{.user = account_id{user},
                    .request = request_of(++requests_),
                    .target = {.offices = {place_}},
                    .choose_by = by});
  }

  // Each terminal ends what it has and asks once. How many of the user's tasks were begun.
  int round(account_id user) {
    now_ += seconds{1};
    for (auto i = terminals_.size(); i > 1; --i) {
      std::swap(terminals_[i - 1], terminals_[chance_.below(i)]);
    }
    auto begun = 0;
    for (auto const id : terminals_) {
      desk_.heard_from(id, now_);
      if (auto const last = std::exchange(at_work_[id], std::nullopt)) {
        ask(report_task{.terminal = id, .task = last->task, .lease = last->lease});
      }
      auto const taken = std::get<taken_tasks>(ask(take_tasks{id}));
      for (auto const& each : taken.tasks) {
        at_work_[id] = each;
        ++given_[id];
        begun += desk_.find(each.task)->what.wish.user == user ? 1 : 0;
      }
    }
    return begun;
  }

  int spread() {
    auto least = given_[terminals_.front()];
    auto most = least;
    for (auto const id : terminals_) {
      least = std::min(least, given_[id]);
      most = std::max(most, given_[id]);
    }
    return most - least;
  }

 private:
  reply ask(command const& asked) {
    auto decided = desk_.decide(asked, now_).value();
    for (auto const& each : decided.happened) {
      desk_.apply(each, now_);
    }
    return std::move(decided.answer);
  }

  dice& chance_;
  office_no place_ = office_no::parse("BJP001").value();
  dispatcher desk_;
  instant now_{std::chrono::hours{24 * 365 * 50}};
  std::uint64_t requests_ = 0;
  std::vector<terminal_id> terminals_;
  std::map<terminal_id, std::optional<leased_task>> at_work_;
  std::map<terminal_id, int> given_;
};

void demand_one_among_many(dice& chance) {
  auto there = office{chance};
  // Of two users either may come first, in order of their numbers, too.
  auto const few = chance.percent(50) ? 1U : 3U;
  auto const rounds = chance.below(6);
  auto const comes_first = rounds == 0 && chance.percent(50);
  if (comes_first) {
    there.publish(few);
  }
  for (auto i = 0; i < kMany; ++i) {
    there.publish(2);
  }
  for (auto left = rounds; left > 0; --left) {
    there.round(account_id{2});
  }
  if (!comes_first) {
    there.publish(few);
  }
  demand(there.round(account_id{few}) == 1,
         "one task among {} was not begun within a round, after {}", kMany, rounds);
}

void demand_equal_shares(dice& chance, strategy by) {
  auto there = office{chance};
  // Fewer than they can keep, too.
  auto const tasks = chance.between(1, chance.percent(50) ? kTerminals : 1'000);
  for (auto i = std::uint64_t{0}; i < tasks; ++i) {
    there.publish(1, by);
  }
  while (there.round(account_id{1}) > 0) {
  }
  demand(there.spread() <= 1, "of {} tasks one of {} equal terminals did {} more than another",
         tasks, kTerminals, there.spread());
}

}  // namespace

void demand_fairness(std::uint64_t seed) {
  auto chance = dice{seed};
  demand_one_among_many(chance);
  for (auto const by : {strategy::round_robin, strategy::least_tasks, strategy::load_balance}) {
    demand_equal_shares(chance, by);
  }
}

}  // namespace chepiao::sim
