#pragma once

#include <cstdint>

#include "agency/directory/change.h"
#include "agency/directory/price_rule.h"
#include "agency/directory/reach.h"
#include "agency/directory/record_file.h"
#include "platform/base/result.h"

namespace chepiao::offices {

// What tasks cost. Whoever may change prices of a part of the operator can make everything free
// there: a permission to give with care. Any thread; what a call answers is durable. Refusals
// beside those named: invalid_field (of what is given), not_found (no such rule, or none of theirs
// to see), storage_full, overloaded.
class price_desk {
 public:
  explicit price_desk(record_file& file) : file_{file} {}

  struct kept {
    std::uint64_t number = 0;
    change what;
  };
  // Makes a rule, or changes the one with that number; tasks that were accepted keep their price.
  // Refusals: not_allowed (scope; user: nobody sets their own price), unknown_account (user),
  // not_found (office).
  result<kept> put(price_rule, editor const&);
  result<change> drop(std::uint64_t number, editor const&);

 private:
  record_file& file_;
};

}  // namespace chepiao::offices
