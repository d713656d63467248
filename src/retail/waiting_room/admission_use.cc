#include <variant>

#include "retail/waiting_room/fairness.h"
#include "sales/event/record.h"

namespace chepiao {

std::map<std::uint64_t, std::vector<admission_use>> admissions_used(journal::log& log) {
  auto out = std::map<std::uint64_t, std::vector<admission_use>>{};
  auto const look = [&](auto const& e, instant at, std::uint64_t seq) {
    if constexpr (requires { e.admitted; }) {
      if (e.admitted) {
        out[e.admitted->sale].push_back({.number = e.admitted->number, .at = at, .seq = seq});
      }
    }
  };
  log.read_after(0, [&](journal::row const& row) {
    if (row.kind != journal::row_kind::data) {
      return;
    }
    for (auto const& each : decode(row.payload)) {
      for (auto const& one : each.events) {
        std::visit([&](auto const& e) { look(e, each.at, row.seq); }, one);
      }
    }
  });
  return out;
}

}  // namespace chepiao
