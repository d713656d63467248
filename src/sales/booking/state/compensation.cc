#include "platform/base/check.h"
#include "sales/booking/snapshot/snapshot_fields.h"
#include "sales/booking/state/book.h"

// The book's state of compensation for delays. Only compensated orders have any.

namespace chepiao {

std::span<ticket_amount const> book::compensated(std::uint32_t slot) const {
  auto const found = compensated_.find(slot);
  if (found == compensated_.end()) return {};
  return found->second;
}

void book::apply(tickets_compensated const& e, instant at) {
  auto const back = repayment{ledger_account::revenue, e.amount(), e.refunded_to, e.voucher};
  if (recalled_) {
    refund_recalled(back, {}, {}, at);
    return;
  }
  auto const slot = existing(e.order);
  CHECK((listed_tickets(e.tickets) & refunded(slot)).empty());
  pay_back(slot, back, at);
  add_amounts_to(compensated_[slot], e.tickets);
}

void book::save_compensation(byte_writer& out) const {
  out.put(static_cast<std::uint32_t>(compensated_.size()));
  for (auto const& [slot, tickets] : compensated_) {
    out.put(slot);
    out.put(static_cast<std::uint8_t>(tickets.size()));
    for (auto const& each : tickets) {
      out.put(each.ticket);
      out.put(count(each.amount));
    }
  }
}

void book::load_compensation(byte_reader& in) {
  for (auto left = in.get<std::uint32_t>(); left > 0; --left) {
    auto const slot = in.get<std::uint32_t>();
    require_intact(is_order(slot), "booking: compensation of no order");
    auto& tickets = compensated_[slot];
    tickets.resize(in.get<std::uint8_t>());
    for (auto& each : tickets) {
      each.ticket = in.get<std::uint8_t>();
      auto const amount = in.get<std::int64_t>();
      require_intact(
          each.ticket < orders_[slot].tickets && amount >= 0 && amount <= kReversalAmountMax,
          "booking: compensation out of range");
      each.amount = minor_units{amount};
    }
  }
}

}  // namespace chepiao
