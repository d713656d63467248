#include "sales/booking/state/disruptions.h"

#include <utility>

#include "platform/base/check.h"
#include "sales/booking/snapshot/snapshot_fields.h"

namespace chepiao {

// A departure that is cut short once more, or then cancelled, has its newest replacements.
void disruptions::begin(departure_id id, std::vector<departure_id> replacements) {
  rows_.insert_or_assign(id, std::move(replacements));
}

void disruptions::served(departure_id id) {
  CHECK(rows_.erase(id) == 1);
}

std::optional<departure_id> disruptions::to_serve() const {
  return rows_.empty() ? std::nullopt : std::optional{rows_.begin()->first};
}

std::vector<departure_id> disruptions::departures() const {
  auto out = std::vector<departure_id>{};
  for (auto const& [id, replacements] : rows_) {
    out.push_back(id);
  }
  return out;
}

void disruptions::save(byte_writer& out) const {
  out.put(static_cast<std::uint32_t>(rows_.size()));
  for (auto const& [id, replacements] : rows_) {
    put(out, id);
    out.put(static_cast<std::uint32_t>(replacements.size()));
    for (auto const other : replacements) {
      put(out, other);
    }
  }
}

void disruptions::load(byte_reader& in) {
  for (auto left = in.get<std::uint32_t>(); left > 0; --left) {
    auto const [row, fresh] = rows_.try_emplace(get_departure(in));
    if (!fresh) {
      throw corrupt_bytes{"booking: a departure disrupted twice"};
    }
    for (auto others = in.get<std::uint32_t>(); others > 0; --others) {
      row->second.push_back(get_departure(in));
    }
  }
}

}  // namespace chepiao
