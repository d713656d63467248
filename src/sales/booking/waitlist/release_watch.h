#pragma once

#include <map>
#include <optional>
#include <set>
#include <utility>

#include "platform/base/ids.h"
#include "platform/base/instant.h"

namespace chepiao {

// When those who wait for a departure are to be looked at though nothing freed seats there: quotas
// let seats go at set times. Not part of the fold: the times follow from the quotas.
class release_watch {
 public:
  // At most one time for a departure; nothing: it need not be looked at any more.
  void await(departure_id, std::optional<instant>);
  void forget(departure_id id) { await(id, std::nullopt); }

  std::optional<instant> next() const;
  std::optional<departure_id> due(instant now) const;  // the one whose time came first

 private:
  std::map<departure_id, instant> times_;
  std::set<std::pair<instant, departure_id>> in_order_;
};

}  // namespace chepiao
