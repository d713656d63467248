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
  void begin(departure_id, std::vector<departure_id> replacements);
  void served(departure_id);

  // The first of them; nothing when there is none.
  std::optional<departure_id> to_serve() const;
  std::vector<departure_id> departures() const;
  std::vector<departure_id> const& replacements(departure_id id) const { return rows_.at(id); }

  // load() into a new one; throws corrupt_bytes.
  void save(byte_writer&) const;
  void load(byte_reader&);

 private:
  std::map<departure_id, std::vector<departure_id>> rows_;
};

}  // namespace chepiao
