#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <list>
#include <mutex>
#include <vector>

#include "back_office/reports/breakdown_log.h"
#include "platform/db/sql.h"

namespace chepiao::reports {

struct breakdown_order {
  std::size_t value = 0;  // index into breakdown_values; equal ones are ordered by key
  bool descending = true;
  friend bool operator==(breakdown_order const&, breakdown_order const&) = default;
};

struct breakdown_query {
  breakdown_range range;
  breakdown_order order;
  std::size_t count = 0;                                // at least 1
  std::function<bool(std::uint64_t key)> matches = {};  // empty: every key
};

struct breakdown_ranking {
  std::vector<breakdown_entry> first;  // at most `count`
  std::size_t keys = 0;                // that match
  breakdown_values total{};            // of those
};

// The sums of recently requested ranges, kept up to date from the breakdown log.
//
// The first query of a range reads all its batches. A later one reads only the new batches and,
// unless it filters or changes the order, looks only at the leading keys. Any thread.
class breakdown_cache {
 public:
  breakdown_cache();
  ~breakdown_cache();
  breakdown_cache(breakdown_cache const&) = delete;
  breakdown_cache& operator=(breakdown_cache const&) = delete;

  breakdown_ranking rank(sql::connection&, breakdown_query const&);

 private:
  class range_sums;

  void evict();

  std::mutex mutex_;
  std::list<range_sums> ranges_;  // most recently used first
};

}  // namespace chepiao::reports
