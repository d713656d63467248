#include "sales/booking/after_sale/change_fee.h"

#include <algorithm>

#include "catalog/fare/refusals.h"
#include "sales/command/expected_times.h"
#include "sales/command/refusals.h"
#include "sales/offer/ticket_price.h"

namespace chepiao {
namespace {

void add_marks(after_sale_marks& to, after_sale_marks more) {
  to = marks_of(static_cast<std::uint8_t>(to_byte(to) | to_byte(more))).value();
}

struct given_up_leg {
  minor_units changed{};  // of its price
  minor_units left_behind{};
  after_sale_marks marks{};
};

given_up_leg give_up(book const& b, journey_leg const& leg, std::span<std::string const> without) {
  auto out = given_up_leg{};
  for (auto const id : leg.tickets) {
    auto const t = b.ticket(id);
    add_marks(out.marks, marks_of(t.marks()).value());
    if (leg.state == leg_state::lost) continue;
    auto const left = sum_of(b.offer(t)->extras, [&](sold_extra const& unit) {
      auto const stays = !unit.is_seat_fee() && std::ranges::count(without, unit.name.code) > 0;
      return stays ? unit.price : minor_units{};
    });
    out.left_behind += left;
    out.changed += t.price() - left;
  }
  return out;
}

}  // namespace

after_sale_marks change_fee::marks_of_leg(std::size_t leg, std::size_t legs) const {
  if (legs == marks.size()) return marks[leg];
  auto all = after_sale_marks{};
  for (auto const each : marks) {
    add_marks(all, each);
  }
  return all;
}

result<change_fee> fee_of_change(book const& b,
                                 replaced_legs const& old,
                                 ticket_terms const& fresh,
                                 std::span<std::string const> without_extras,
                                 instant now) {
  auto legs = std::vector<given_up_leg>{};
  for (auto const& each : old.legs) {
    legs.push_back(give_up(b, each, without_extras));
  }
  auto out = change_fee{};
  auto new_prices = proportional_shares{fresh.price, sum_of(legs, &given_up_leg::changed)};
  for (auto i = std::size_t{0}; i < legs.size(); ++i) {
    out.marks.push_back(legs[i].marks);
    if (now < old.free_until) continue;
    if (old.rules[i] == nullptr) return refuse(refusal_code::not_changeable);
    auto own = old.terms;
    own.price = legs[i].changed;
    own.marks = legs[i].marks;
    auto instead = fresh;
    instead.price = new_prices.next(own.price);
    auto const cost = TRY(cost_of_change(*old.rules[i], own, instead, now));
    out.marks.back() = cost.marks;
    out.fee += cost.fee;
    out.difference_fee += cost.difference_fee;
    own.price = legs[i].left_behind;
    own.departs = std::max(own.departs, expected_departure(old.legs[i].route));
    out.difference_fee += refund_fee(*old.rules[i], own, now).value_or(own.price);
  }
  return out;
}

}  // namespace chepiao
