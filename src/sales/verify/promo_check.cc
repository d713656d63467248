#include "sales/verify/promo_check.h"

#include <algorithm>

namespace chepiao {
namespace {

bool is_valid_at(promo_code_defined const& code, instant at) {
  auto const& terms = code.terms;
  return code.enabled && (!terms.valid_from || *terms.valid_from <= at) &&
         (!terms.valid_until || at < *terms.valid_until);
}

// `ride` is a ticket or a waitlist choice.
bool covers(promo_terms const& terms, auto const& ride) {
  auto const day = ride.departure.day + ride.boards_after;
  return (!terms.first_travel_day || *terms.first_travel_day <= day) &&
         (!terms.last_travel_day || day <= *terms.last_travel_day);
}

std::int64_t due_discount(promo_terms const& terms, std::int64_t before) {
  if (before < count(terms.minimum_total)) {
    return -1;
  }
  return terms.percent_off > 0 ? (before * terms.percent_off + 50) / 100
                               : std::min(before, count(terms.amount_off));
}

// Extras are not discounted.
bool is_due_discount(promo_terms const& terms, order_reserved const& order, minor_units discount) {
  auto before = count(discount);
  for (auto const& ticket : order.tickets) {
    before += count(ticket.price) - count(ticket.offer->extras_price());
  }
  return count(discount) >= 0 && count(discount) == due_discount(terms, before);
}

// In format 3 the discount is that on the cheapest berth, and the prices are those of the dearest.
bool is_within_terms(promo_terms const& terms, waiting_wish const& wish) {
  auto before = count(wish.discount);
  for (auto const price : wish.prices) {
    before += count(price);
  }
  return count(wish.discount) > 0 && count(wish.discount) <= due_discount(terms, before);
}

}  // namespace

promo_check::code* promo_check::find(promo_use const& use, std::string const& name, findings& out) {
  auto const found = codes_.find(use.code);
  out.demand(found != codes_.end(), "promo_code_unknown", name);
  return found == codes_.end() ? nullptr : &found->second;
}

void promo_check::count_use(code& used,
                            account_id account,
                            std::string const& name,
                            findings& out) {
  auto const& terms = used.definition.terms;
  auto const uses = ++used.uses;
  auto const own_uses = ++used.uses_by_account[account];
  out.demand(terms.max_uses == 0 || uses <= terms.max_uses, "promo_code_overused", name);
  out.demand(terms.max_uses_per_account == 0 || own_uses <= terms.max_uses_per_account,
             "promo_code_overused_by_account", name);
}

void promo_check::take(code& used, order_id order, pending_use use, instant at, findings& out) {
  auto const name = to_text(order) + ": " + use.code;
  count_use(used, use.account, name, out);
  out.demand(is_valid_at(used.definition, at), "promo_code_not_valid", name);
  unpaid_.emplace(order, std::move(use));
}

void promo_check::reserved(order_reserved const& e, instant at, findings& out) {
  if (!e.promo) {
    return;
  }
  auto const name = to_text(e.order) + ": " + e.promo->code;
  auto* const used = find(*e.promo, name, out);
  if (used == nullptr) {
    return;
  }
  // A change keeps a discount, whatever has become of the code since.
  if (e.replaces) {
    out.demand(count(e.promo->discount) >= 0, "discount_of_another_amount", name);
    return;
  }
  auto const& terms = used->definition.terms;
  take(*used, e.order, {e.promo->code, e.account}, at, out);
  out.demand(std::ranges::all_of(e.tickets, [&](auto const& t) { return covers(terms, t); }),
             "promo_code_not_valid", name);
  out.demand(is_due_discount(terms, e, e.promo->discount), "discount_of_another_amount", name);
}

void promo_check::waitlisted(order_waitlisted const& e, instant at, findings& out) {
  auto const name = to_text(e.order) + (e.promo ? ": " + e.promo->code : "");
  auto* const used = e.promo ? find(*e.promo, name, out) : nullptr;
  if (!e.promo || used == nullptr) {
    return;
  }
  take(*used, e.order, {e.promo->code, e.account, true}, at, out);
  auto const& terms = used->definition.terms;
  for (auto const& wish : e.wishes) {
    if (wish.discount != minor_units{}) {
      out.demand(covers(terms, wish), "promo_code_not_valid", name);
      out.demand(is_within_terms(terms, wish), "discount_of_another_amount", name);
    }
  }
}

void promo_check::paid(order_id order) {
  if (auto const found = unpaid_.find(order); found != unpaid_.end() && !found->second.waits) {
    unpaid_.erase(found);
  }
}

void promo_check::granted(order_granted const& e, findings& out) {
  if (e.discount == minor_units{}) {
    ended(e.order);
  } else {
    out.demand(unpaid_.erase(e.order) == 1, "discount_without_promo_code", e.order);
  }
}

void promo_check::returned(order_id order,
                           std::string const& name,
                           account_id account,
                           findings& out) {
  if (name.empty()) {
    return;
  }
  auto const used = codes_.find(name);
  if (used == codes_.end() || !used->second.uses_by_account.contains(account)) {
    return out.add("promo_code_unknown", to_text(order) + ": " + name);
  }
  unpaid_.emplace(order, pending_use{name, account});
  ended(order);
}

void promo_check::retaken(order_id order,
                          std::string const& name,
                          account_id account,
                          findings& out) {
  if (name.empty()) {
    return;
  }
  auto const subject = to_text(order) + ": " + name;
  if (auto* const used = find({.code = name}, subject, out)) {
    count_use(*used, account, subject, out);
  }
}

void promo_check::ended(order_id order) {
  if (auto const found = unpaid_.find(order); found != unpaid_.end()) {
    auto const& [name, account, waits] = found->second;
    auto& used = codes_.at(name);
    --used.uses;
    if (--used.uses_by_account[account] == 0) {
      used.uses_by_account.erase(account);
    }
    unpaid_.erase(found);
  }
}

}  // namespace chepiao
