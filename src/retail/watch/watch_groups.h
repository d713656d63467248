#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "retail/watch/watch_job.h"

namespace chepiao {

// Jobs of one account that need one order between them. One thread at a time.
class watch_groups {
 public:
  // Nothing for a job without a group, here as below.
  void insert(watch_job const&);
  void erase(watch_job const&);
  // Who asked first comes first.
  std::vector<place_in_line> others_of(watch_job const&) const;

 private:
  using key = std::pair<account_id, std::string>;
  static key key_of(watch_job const& job) { return {job.account, job.wish.group}; }

  std::map<key, std::set<place_in_line>> jobs_;
};

}  // namespace chepiao
