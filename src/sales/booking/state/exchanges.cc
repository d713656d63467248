#include "sales/booking/state/exchanges.h"

#include <algorithm>
#include <utility>

#include "platform/base/check.h"
#include "sales/booking/snapshot/snapshot_fields.h"

namespace chepiao {
namespace {

bool is_journey_change(std::pair<std::uint32_t const, exchange_row> const& entry) {
  return !entry.second.others.empty() || !entry.second.rebooks.empty();
}

void put_ticket_set(byte_writer& out, ticket_set const& set, mask_width width) {
  out.put(static_cast<std::uint32_t>(set.size()));
  for (auto const& part : set) {
    out.put(part.order.high);
    out.put(part.order.low);
    put_mask(out, part.tickets, width);
  }
}

ticket_set get_ticket_set(byte_reader& in, mask_width width) {
  auto out = ticket_set{};
  for (auto left = in.get<std::uint32_t>(); left > 0; --left) {
    out.push_back({{in.get<std::uint64_t>(), in.get<std::uint64_t>()}, get_mask(in, width)});
  }
  return out;
}

}  // namespace

void exchanges::add(std::uint32_t order, exchange_row row) {
  CHECK(row.pending && (row.tickets.any() || !row.rebooks.empty()));
  CHECK(changing_.emplace(row.old_order, order).second);
  for (auto const& part : row.others) {
    CHECK(changing_.emplace(part.order, order).second);
  }
  changes_.emplace(row.old_order, order);
  CHECK(rows_.emplace(order, std::move(row)).second);
}

void exchanges::complete(std::uint32_t order) {
  auto& row = rows_.at(order);
  CHECK(row.pending);
  changing_.erase(row.old_order);
  for (auto const& part : row.others) {
    changing_.erase(part.order);
  }
  row.old_slot = ~std::uint32_t{0};
  row.pending = false;
}

std::uint32_t exchanges::abandon(std::uint32_t order) {
  auto& row = rows_.at(order);
  auto const old = row.old_slot;
  complete(order);
  return old;
}

exchange_row const* exchanges::find(std::uint32_t order) const {
  auto const at = rows_.find(order);
  return at == rows_.end() ? nullptr : &at->second;
}

void exchanges::forget(std::uint32_t order) {
  if (auto const row = rows_.extract(order)) {
    changes_.erase({row.mapped().old_order, order});
  }
}

ticket_mask exchanges::changing_tickets(order_id old_order) const {
  if (!is_changing(old_order)) return {};
  return mask_in(find(changing_to(old_order))->parts(), old_order);
}

std::vector<std::uint32_t> exchanges::changes_of(order_id old_order) const {
  auto out = std::vector<std::uint32_t>{};
  for (auto at = changes_.lower_bound({old_order, 0});
       at != changes_.end() && at->first == old_order; ++at) {
    out.push_back(at->second);
  }
  return out;
}

void exchanges::save(byte_writer& out, mask_width width) const {
  out.put(static_cast<std::uint32_t>(rows_.size()));
  for (auto const& [order, row] : rows_) {
    out.put(order);
    out.put(row.old_order.high);
    out.put(row.old_order.low);
    out.put(row.old_slot);
    put_mask(out, row.tickets, width);
    out.put(count(row.credit));
    out.put(count(row.fee));
    out.put(static_cast<std::uint8_t>(row.pending ? 1 : 0));
  }
}

void exchanges::load(byte_reader& in, mask_width width) {
  for (auto left = in.get<std::uint32_t>(); left > 0; --left) {
    auto const order = in.get<std::uint32_t>();
    auto row = exchange_row{};
    row.old_order.high = in.get<std::uint64_t>();
    row.old_order.low = in.get<std::uint64_t>();
    row.old_slot = in.get<std::uint32_t>();
    row.tickets = get_mask(in, width);
    row.credit = minor_units{in.get<std::int64_t>()};
    row.fee = minor_units{in.get<std::int64_t>()};
    auto const pending = in.get<std::uint8_t>();
    row.pending = pending == 1;
    if (pending > 1 || !rows_.emplace(order, row).second ||
        (row.pending && !changing_.emplace(row.old_order, order).second)) {
      throw corrupt_bytes{"booking: a change of tickets that cannot be"};
    }
    changes_.emplace(row.old_order, order);
  }
}

bool exchanges::has_journey_changes() const {
  return std::ranges::any_of(rows_, is_journey_change);
}

void exchanges::save_journey_changes(byte_writer& out, mask_width width) const {
  out.put(static_cast<std::uint32_t>(std::ranges::count_if(rows_, is_journey_change)));
  for (auto const& entry : rows_) {
    if (is_journey_change(entry)) {
      out.put(entry.first);
      put_ticket_set(out, entry.second.others, width);
      put_ticket_set(out, entry.second.rebooks, width);
    }
  }
}

std::vector<std::uint32_t> exchanges::load_journey_changes(byte_reader& in, mask_width width) {
  auto out = std::vector<std::uint32_t>{};
  for (auto left = in.get<std::uint32_t>(); left > 0; --left) {
    auto const entry = rows_.find(out.emplace_back(in.get<std::uint32_t>()));
    require_intact(entry != rows_.end() && !is_journey_change(*entry), "booking: a stray change");
    auto& [order, row] = *entry;
    row.others = get_ticket_set(in, width);
    row.rebooks = get_ticket_set(in, width);
    for (auto const& part : row.others) {
      require_intact(!row.pending || changing_.emplace(part.order, order).second,
                     "booking: two pending changes of one order");
    }
  }
  return out;
}

}  // namespace chepiao
