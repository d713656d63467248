#include "sales/booking/exchanges.h"

#include "platform/base/check.h"

namespace chepiao {

void exchanges::add(std::uint32_t order, exchange_row row) {
  CHECK(row.pending && row.tickets != 0);
  CHECK(changing_.emplace(row.old_slot, order).second);
  CHECK(rows_.emplace(order, row).second);
}

void exchanges::complete(std::uint32_t order) {
  auto& row = rows_.at(order);
  CHECK(row.pending);
  changing_.erase(row.old_slot);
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

void exchanges::save(byte_writer& out) const {
  out.put(static_cast<std::uint32_t>(rows_.size()));
  for (auto const& [order, row] : rows_) {
    out.put(order);
    out.put(row.old_order.high);
    out.put(row.old_order.low);
    out.put(row.old_slot);
    out.put(row.tickets);
    out.put(count(row.credit));
    out.put(count(row.fee));
    out.put(static_cast<std::uint8_t>(row.pending ? 1 : 0));
  }
}

void exchanges::load(byte_reader& in) {
  for (auto left = in.get<std::uint32_t>(); left > 0; --left) {
    auto const order = in.get<std::uint32_t>();
    auto row = exchange_row{};
    row.old_order.high = in.get<std::uint64_t>();
    row.old_order.low = in.get<std::uint64_t>();
    row.old_slot = in.get<std::uint32_t>();
    row.tickets = in.get<std::uint64_t>();
    row.credit = minor_units{in.get<std::int64_t>()};
    row.fee = minor_units{in.get<std::int64_t>()};
    auto const pending = in.get<std::uint8_t>();
    row.pending = pending == 1;
    if (pending > 1 || !rows_.emplace(order, row).second ||
        (row.pending && !changing_.emplace(row.old_slot, order).second)) {
      throw corrupt_bytes{"booking: a change of tickets that cannot be"};
    }
  }
}

}  // namespace chepiao
