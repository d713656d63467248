#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "catalog/timetable/timetable.h"
#include "platform/base/bytes.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/result.h"
#include "sales/event/event.h"

namespace chepiao {

// Sales with a waiting room: which departures are sold to those only who were let in, and who of
// them has bought. Part of the fold; used by the writer only.
class halls {
 public:
  struct hall {
    service_day first_day{};
    service_day last_day{};            // included
    std::vector<service_id> services;  // rising; none: all
    instant ends_at{};
    std::set<std::uint32_t> used;  // admissions with which somebody holds or held seats
    bool covers(timetable const&, departure_id) const;
    bool meets(hall const&) const;  // some departures would belong to both
  };
  static constexpr auto kHallsMax = std::size_t{64};

  hall const* find(std::uint64_t sale) const;
  // May it be sold to whoever shows this? Refusals: waiting_room (nothing shown), admission_invalid
  // (of another sale, or used).
  result<void> admits(timetable const&,
                      departure_id,
                      std::optional<hall_admission> const&,
                      instant now) const;
  std::optional<instant> next_end() const;
  std::optional<std::uint64_t> ended_by(instant) const;
  std::size_t size() const { return halls_.size(); }
  bool is_taken(hall const&) const;  // one that is there covers some of the same departures

  // --- the fold
  void apply(hall_opened const&);
  void apply(hall_closed const&);
  void use(hall_admission);

  // load() into a new one; throws corrupt_bytes.
  void save(byte_writer&) const;
  void load(byte_reader&);

 private:
  std::map<std::uint64_t, hall> halls_;
};

}  // namespace chepiao
