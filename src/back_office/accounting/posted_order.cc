#include "back_office/accounting/posted_order.h"

#include <algorithm>

namespace chepiao::accounting {
namespace {

void visit_tax_line(auto& line, auto& codec) {
  codec.fields(line.rate.country, line.rate.permille, line.base, line.tax, line.item);
}

void visit_posted_order(auto& o, auto& codec) {
  codec.fields(o.money.code[0], o.money.code[1], o.money.code[2], o.booking.high, o.booking.low,
               o.ordered_at, o.method, o.is_test, o.prepaid, o.gift_card, o.fee_rate.country,
               o.fee_rate.permille, o.fees, o.change_fee);
  for (auto& t : codec.length(o.tickets)) {
    codec.fields(t.travels_on.days, t.compensated, t.pass.high, t.pass.low, t.takes_ride);
    for (auto& line : codec.length(t.lines)) visit_tax_line(line, codec);
  }
  if (codec.presence(o.pass)) {
    codec.fields(o.pass->first_day.days, o.pass->last_day.days, o.pass->rides, o.pass->rides_used);
    for (auto& line : codec.length(o.pass->lines)) visit_tax_line(line, codec);
  }
  for (auto& part : codec.length(o.replaces)) {
    codec.fields(part.order.high, part.order.low);
    visit_ticket_mask(part.tickets, codec);
  }
  for (auto& part : codec.length(o.funded_by)) codec.fields(part.refunded_to, part.left);
}

}  // namespace

std::vector<posted_order::funding> posted_order::take_funding(minor_units amount) {
  auto taken = std::vector<funding>{};
  while (amount > minor_units{} && !funded_by.empty()) {
    auto& newest = funded_by.back();
    auto const share = std::min(amount, newest.left);
    taken.push_back({newest.refunded_to, share});
    amount = amount - share;
    newest.left = newest.left - share;
    if (newest.left == minor_units{}) funded_by.pop_back();
  }
  return taken;
}

void posted_order::pack(field_packer& out) const {
  visit_posted_order(*this, out);
}

void posted_order::unpack(field_unpacker in) {
  visit_posted_order(*this, in);
}

}  // namespace chepiao::accounting
