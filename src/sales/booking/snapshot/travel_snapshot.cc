// The part of a snapshot that holds blocked coaches, split orders, returned promo codes, and the
// rights of disrupted tickets.

#include <algorithm>
#include <string>
#include <vector>

#include "sales/booking/snapshot/route_fields.h"
#include "sales/booking/snapshot/snapshot_fields.h"
#include "sales/booking/state/book.h"

namespace chepiao {
namespace {

constexpr auto kHasTravelRights = [](auto const& entry) {
  return entry.second.rights != travel_rights{};
};
constexpr auto kHasTravelFlags = [](auto const& entry) {
  return entry.second.is_split || entry.second.has_returned_code;
};

void put_blocked_coaches(byte_writer& out, std::vector<blocked_coach> const& coaches) {
  out.put(static_cast<std::uint32_t>(coaches.size()));
  for (auto const& each : coaches) {
    out.put_text(each.coach);
    out.put(static_cast<std::uint32_t>(each.leaving.size()));
    for (auto const station : each.leaving) out.put(station);
    out.put(static_cast<std::uint32_t>(each.released.size()));
    for (auto const& label : each.released) out.put_text(label);
  }
}

std::vector<blocked_coach> get_blocked_coaches(byte_reader& in) {
  auto out = std::vector<blocked_coach>{};
  for (auto left = in.get<std::uint32_t>(); left > 0; --left) {
    auto& each = out.emplace_back();
    each.coach = in.get_text();
    for (auto stations = in.get<std::uint32_t>(); stations > 0; --stations) {
      each.leaving.push_back(in.get<station_id>());
    }
    for (auto seats = in.get<std::uint32_t>(); seats > 0; --seats) {
      each.released.emplace_back(in.get_text());
    }
  }
  return out;
}

}  // namespace

bool book::has_travel_state() const {
  auto found = disruptions_.has_further_terms() ||
               std::ranges::any_of(histories_, kHasTravelRights) ||
               std::ranges::any_of(supplements_, kHasTravelFlags);
  visit_departures(
      [&](departure_row const& row) { found = found || !row.blocked_coaches.empty(); });
  return found;
}

void book::save_travel(byte_writer& out) const {
  disruptions_.save_further_terms(out);
  visit_departures([&](departure_row const& row) {
    put_blocked_coaches(out, row.blocked_coaches);
    put_flag(out, to_block_.contains(slot_of(row.id)));
  });
  out.put(static_cast<std::uint32_t>(std::ranges::count_if(histories_, kHasTravelRights)));
  for (auto const& entry : histories_) {
    if (auto const& rights = entry.second.rights; kHasTravelRights(entry)) {
      out.put(entry.first);
      put_flag(out, rights.is_lasting);
      put_flag(out, rights.may_alight);
      put_flag(out, rights.is_kept);
      put_flag(out, rights.may_be_moved);
    }
  }
  out.put(static_cast<std::uint32_t>(std::ranges::count_if(supplements_, kHasTravelFlags)));
  for (auto const& entry : supplements_) {
    if (kHasTravelFlags(entry)) {
      out.put(entry.first);
      put_flag(out, entry.second.is_split);
      put_flag(out, entry.second.has_returned_code);
    }
  }
}

void book::load_travel(byte_reader& in) {
  disruptions_.load_further_terms(in);
  for (auto slot = std::uint32_t{0}; slot < departures_.slots(); ++slot) {
    auto& row = departures_[slot];
    if (row.stops == 0) continue;
    row.blocked_coaches = get_blocked_coaches(in);
    if (get_flag(in)) {
      require_intact(row.stock.has_value(), "travel: a closed departure with seats to block");
      to_block_.insert(slot);
    }
  }
  for (auto left = in.get<std::uint32_t>(); left > 0; --left) {
    auto const history = histories_.find(in.get<std::uint32_t>());
    require_intact(history != histories_.end(), "travel: the rights of no ticket");
    history->second.rights = {.is_lasting = get_flag(in),
                              .may_alight = get_flag(in),
                              .is_kept = get_flag(in),
                              .may_be_moved = get_flag(in)};
  }
  for (auto left = in.get<std::uint32_t>(); left > 0; --left) {
    auto const row = supplements_.find(in.get<std::uint32_t>());
    require_intact(row != supplements_.end(), "travel: the flags of no order");
    row->second.is_split = get_flag(in);
    row->second.has_returned_code = get_flag(in);
  }
}

}  // namespace chepiao
