#include "sales/verify/promo_check.h"

#include <algorithm>

namespace chepiao {
namespace {

bool is_valid_for(promo_code_defined const& code, order_reserved const& order, instant at) {
  auto const& terms = code.terms;
  auto const travels_outside = [&](held_ticket const& ticket) {
    auto const day = ticket.departure.day + ticket.boards_after;
    return (terms.first_travel_day && day < *terms.first_travel_day) ||
           (terms.last_travel_day && day > *terms.last_travel_day);
  };
  return code.enabled && (!terms.valid_from || *terms.valid_from <= at) &&
         (!terms.valid_until || at < *terms.valid_until) &&
         std::ranges::none_of(order.tickets, travels_outside);
}

bool is_due_discount(promo_terms const& terms, order_reserved const& order, minor_units discount) {
  auto before = count(discount);
  for (auto const& ticket : order.tickets) {
    before += count(ticket.price);
  }
  auto const due = terms.percent_off > 0 ? (before * terms.percent_off + 50) / 100
                                         : std::min(before, count(terms.amount_off));
  return before >= count(terms.minimum_total) && count(discount) == due;
}

}  // namespace

void promo_check::reserved(order_reserved const& e, instant at, findings& out) {
  if (!e.promo) {
    return;
  }
  auto const name = to_text(e.order) + ": " + e.promo->code;
  auto const found = codes_.find(e.promo->code);
  if (found == codes_.end()) {
    out.add("promo_code_unknown", name);
    return;
  }
  // A change keeps a discount, whatever has become of the code since.
  if (e.replaces) {
    out.demand(count(e.promo->discount) >= 0, "discount_of_another_amount", name);
    return;
  }
  auto& used = found->second;
  auto const& terms = used.definition.terms;
  auto const uses = ++used.uses;
  auto const own_uses = ++used.uses_by_account[e.account];
  out.demand(terms.max_uses == 0 || uses <= terms.max_uses, "promo_code_overused", name);
  out.demand(terms.max_uses_per_account == 0 || own_uses <= terms.max_uses_per_account,
             "promo_code_overused_by_account", name);
  out.demand(is_valid_for(used.definition, e, at), "promo_code_not_valid", name);
  out.demand(is_due_discount(terms, e, e.promo->discount), "discount_of_another_amount", name);
  unpaid_.emplace(e.order, std::pair{e.promo->code, e.account});
}

void promo_check::ended(order_id order) {
  if (auto const found = unpaid_.find(order); found != unpaid_.end()) {
    auto const& [name, account] = found->second;
    auto& used = codes_.at(name);
    --used.uses;
    if (--used.uses_by_account[account] == 0) {
      used.uses_by_account.erase(account);
    }
    unpaid_.erase(found);
  }
}

}  // namespace chepiao
