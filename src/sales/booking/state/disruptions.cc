#include "sales/booking/state/disruptions.h"

#include <algorithm>
#include <utility>

#include "platform/base/check.h"
#include "sales/booking/snapshot/route_fields.h"
#include "sales/booking/snapshot/snapshot_fields.h"

namespace chepiao {

// A departure that is cut short once more, or then cancelled, has its newest replacements.
void disruptions::begin(departure_id id, terms next) {
  rows_.insert_or_assign(id, std::move(next));
}

void disruptions::served(departure_id id) {
  CHECK(rows_.erase(id) == 1);
}

std::optional<departure_id> disruptions::to_serve() const {
  return rows_.empty() ? std::nullopt : std::optional{rows_.begin()->first};
}

std::vector<departure_id> disruptions::departures() const {
  auto out = std::vector<departure_id>{};
  for (auto const& [id, row] : rows_) {
    out.push_back(id);
  }
  return out;
}

void disruptions::save(byte_writer& out) const {
  out.put(static_cast<std::uint32_t>(rows_.size()));
  for (auto const& [id, row] : rows_) {
    auto const& replacements = row.replacements;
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
      row->second.replacements.push_back(get_departure(in));
    }
  }
}

bool disruptions::has_further_terms() const {
  return std::ranges::any_of(rows_, [](auto const& entry) {
    return entry.second.keeps_tickets || entry.second.swapped_at != stop_index{} ||
           !entry.second.absent.empty();
  });
}

void disruptions::save_further_terms(byte_writer& out) const {
  for (auto const& [id, row] : rows_) {
    put_flag(out, row.keeps_tickets);
    out.put(row.swapped_at);
    out.put(static_cast<std::uint32_t>(row.absent.size()));
    for (auto const order : row.absent) {
      out.put(order.high);
      out.put(order.low);
    }
  }
}

void disruptions::load_further_terms(byte_reader& in) {
  for (auto& [id, row] : rows_) {
    row.keeps_tickets = get_flag(in);
    row.swapped_at = in.get<stop_index>();
    for (auto left = in.get<std::uint32_t>(); left > 0; --left) {
      row.absent.push_back({in.get<std::uint64_t>(), in.get<std::uint64_t>()});
    }
  }
}

}  // namespace chepiao
