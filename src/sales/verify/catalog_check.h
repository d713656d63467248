#pragma once

#include <optional>
#include <set>
#include <tuple>

#include "sales/event/record.h"
#include "sales/verify/findings.h"

namespace chepiao {

// Checks catalog activations: versions rise, each is followed to its end before anything else is
// decided, and an order gets at most one notice of each.
class catalog_check {
 public:
  // Before the record's events are folded.
  void record_begins(record const&, findings&) const;
  void activated(catalog_activated const&, findings&);
  void followed(catalog_followed const&, findings&);
  void revised(departure_revised const&, bool loses_places, findings&) const;
  void cancelled(departure_cancelled const&, findings&) const;
  void affected(order_affected const&, findings&);

  static auto members(auto& self) {
    auto& [version, following, notified] = self;
    return std::tie(version, following, notified);
  }

 private:
  catalog_version version_{};
  std::optional<conflict_policy> following_;  // between catalog_activated and catalog_followed
  std::set<order_id> notified_;               // of the version that is being followed
};

}  // namespace chepiao
