#pragma once

#include <cstddef>
#include <cstdint>
#include <istream>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/journal/journal.h"
#include "sales/verify/findings.h"

// Was a sale fair? Recomputed from the record of its waiting room, which anybody may have, by the
// rules of docs/guide/waiting-room.md. Shares no code with the room that decided.

namespace chepiao {

// An admission that bought something, as the journal tells it.
struct admission_use {
  std::uint32_t number = 0;  // the place
  instant at{};
  std::uint64_t seq = 0;  // row of the journal
};

struct fairness_report {
  std::uint64_t sale = 0;
  std::string name;
  std::uint64_t lines = 0;
  std::uint32_t entered = 0;
  std::uint32_t drawn = 0;  // of them by lot
  std::uint32_t let_in = 0;
  std::size_t uses = 0;
  digest256 seal{};         // of the last page: whoever has the same has the same record
  milliseconds lull_max{};  // longest time in which nobody was let in though somebody waited
  std::uint64_t findings_total = 0;
  std::vector<audit_finding> findings;  // `seq`: the line, or the row of the journal

  // Where the person stood that was asked for, if the record has them; the last time.
  struct person {
    std::uint32_t place = 0;  // 0: not drawn
    std::optional<instant> let_in_at{};
  };
  std::optional<person> asked_for{};

  bool clean() const { return findings_total == 0; }
};

// By sale, in the order of the journal. Throws journal::corrupt_journal, corrupt_bytes.
std::map<std::uint64_t, std::vector<admission_use>> admissions_used(journal::log&);

// `person`: as the record names them; 0: nobody. What does not follow the rules is a finding; after
// a page that was changed nothing more is believed.
fairness_report check_fairness(std::istream& record,
                               std::vector<admission_use> const& uses = {},
                               std::uint64_t person = 0);

}  // namespace chepiao
