#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/base/ids.h"

namespace chepiao {

// Departures that are not run as they were sold, and what their passengers may be moved to; until
// everybody was moved or refunded. Part of the fold; used by the writer only.
class disruptions {
 public:
  // As in the departure's event.
  struct terms {
    std::vector<departure_id> replacements;
    bool keeps_tickets = false;
    stop_index swapped_at{};
    std::vector<order_id> absent{};
  };

  void begin(departure_id, terms);
  void served(departure_id);

  // The first of them; nothing when there is none.
  std::optional<departure_id> to_serve() const;
  std::vector<departure_id> departures() const;
  terms const& terms_of(departure_id id) const { return rows_.at(id); }

  // load() into a new one; throws corrupt_bytes.
  void save(byte_writer&) const;
  void load(byte_reader&);
  // The terms beyond the replacements, which snapshots have from version 17 on.
  bool has_further_terms() const;
  void save_further_terms(byte_writer&) const;
  void load_further_terms(byte_reader&);

 private:
  std::map<departure_id, terms> rows_;
};

}  // namespace chepiao
