#pragma once

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include "agency/dispatch/ids.h"
#include "platform/base/check.h"
#include "platform/base/instant.h"

namespace chepiao::agency {

// What has to be looked at, and when.
template <typename Id>
class due_list {
 public:
  void add(instant due, Id id) { CHECK(list_.emplace(due, id).second); }
  void remove(instant due, Id id) { CHECK(list_.erase({due, id}) == 1); }
  void move(instant due, Id id, instant later) {
    auto entry = list_.extract({due, id});
    CHECK(!entry.empty());
    entry.value().first = later;
    CHECK(list_.insert(std::move(entry)).inserted);
  }

  std::optional<instant> next() const {
    return list_.empty() ? std::nullopt : std::optional{list_.begin()->first};
  }
  std::optional<Id> due_by(instant now) const {
    return list_.empty() || now < list_.begin()->first ? std::nullopt
                                                       : std::optional{list_.begin()->second};
  }
  bool holds(instant due, Id id) const { return list_.contains({due, id}); }
  std::size_t size() const { return list_.size(); }

 private:
  std::set<std::pair<instant, Id>> list_;
};

struct due_times {
  due_list<task_id> leases;
  due_list<task_id> queues;  // tasks that have to be taken
  due_list<task_id> rests;
  due_list<task_id> deadlines;
  due_list<terminal_id> silences;
};

}  // namespace chepiao::agency
