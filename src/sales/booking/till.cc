#include "sales/booking/till.h"

#include <algorithm>

#include "platform/base/check.h"

namespace chepiao {
namespace {

bool is_reversible(payment_row const& row) {
  return row.method == payment_method::stripe && row.state == payment_state::received;
}

instant forgotten_at(payment_row const& row) {
  return row.last_at + (is_reversible(row) ? till::kRememberedIfReversible : till::kRemembered);
}

minor_units reversed_in_state(payment_row const& row, reversal_state state) {
  auto sum = minor_units{};
  for (auto const& each : row.reversals) {
    sum += each.state == state ? each.amount : minor_units{};
  }
  return sum;
}

}  // namespace

bool payment_row::is_disputed() const {
  return reversed_in_state(*this, reversal_state::open) > minor_units{};
}

reversal const* payment_row::find_reversal(std::string_view id) const {
  auto const found = std::ranges::find(reversals, id, &reversal::reference);
  return found == reversals.end() ? nullptr : &*found;
}

minor_units payment_row::withdrawn() const {
  return reversed_in_state(*this, reversal_state::open) +
         reversed_in_state(*this, reversal_state::completed);
}

minor_units payment_row::credit() const {
  return reversed_in_state(*this, reversal_state::completed) - covered;
}

bool payment_row::owes() const {
  return std::ranges::any_of(payouts, [](payout_row const& one) { return !one.settled; });
}

payment_row const* till::find(payment_id id) const {
  auto const found = rows_.find(id);
  return found == rows_.end() ? nullptr : &found->second;
}

std::optional<payment_id> till::find_reversible(payment_method method,
                                                std::string const& reference) const {
  auto const found = reversible_.find(reference);
  if (found == reversible_.end() || find(found->second)->method != method) {
    return std::nullopt;
  }
  return found->second;
}

void till::index(payment_id id, payment_row const& row) {
  if (is_reversible(row)) {
    reversible_.emplace(row.reference, id);
  }
}

payment_row& till::existing(payment_id id) {
  auto const found = rows_.find(id);
  CHECK(found != rows_.end());
  return found->second;
}

std::size_t till::open_for(order_id order) const {
  auto const found = open_of_.find(order);
  return found == open_of_.end() ? 0 : found->second;
}

std::optional<instant> till::next_forgetting() const {
  return quiet_.empty() ? std::nullopt : std::optional{quiet_.begin()->first};
}

std::vector<payment_id> till::forgotten_by(instant now, std::size_t max) const {
  auto ids = std::vector<payment_id>{};
  for (auto const& [due, id] : quiet_) {
    if (due > now || ids.size() == max) {
      break;
    }
    ids.push_back(id);
  }
  return ids;
}

minor_units till::balance(account_id account, currency money) const {
  auto const found = balances_.find({account, money});
  return found == balances_.end() ? minor_units{} : found->second;
}

// After each change: is somebody to be asked, or is it over?
void till::note(payment_id id, payment_row const& row) {
  auto const waits = row.state == payment_state::open || row.owes();
  if (waits) {
    under_way_.insert(id);
  } else {
    under_way_.erase(id);
  }
  if (waits || used_by_.contains(id) || row.is_disputed()) {
    quiet_.erase({forgotten_at(row), id});
  } else {
    quiet_.insert({forgotten_at(row), id});
  }
}

void till::apply(payment_begun const& e, instant at) {
  auto const [place, is_new] = rows_.try_emplace(e.payment, payment_row{.order = e.order,
                                                                        .account = e.account,
                                                                        .method = e.method,
                                                                        .money = e.money,
                                                                        .amount = e.amount,
                                                                        .begun_at = at,
                                                                        .last_at = at,
                                                                        .reference = {},
                                                                        .payouts = {}});
  CHECK(is_new && e.amount > minor_units{});
  ++open_of_[e.order];
  note(e.payment, place->second);
}

// It is open no more.
void till::close(payment_row const& row) {
  auto const found = open_of_.find(row.order);
  if (--found->second == 0) {
    open_of_.erase(found);
  }
}

// Also of one that was believed to have ended: what the provider has, it has.
void till::apply(payment_received const& e, instant at) {
  auto& row = existing(e.payment);
  CHECK(row.state != payment_state::received);
  if (row.state == payment_state::open) {
    close(row);
  }
  quiet_.erase({forgotten_at(row), e.payment});
  row.state = payment_state::received;
  row.reference = e.reference;
  row.pays_for = e.pays_for;
  row.last_at = at;
  index(e.payment, row);
  if (e.pays_for) {
    funding_[*e.pays_for].push_back({e.payment, row.amount});
    ++used_by_[e.payment];
  } else {
    owe(e.payment, row, row.amount, at);
  }
  note(e.payment, row);
}

void till::apply(payment_ended const& e, instant at) {
  auto& row = existing(e.payment);
  CHECK(row.state == payment_state::open);
  close(row);
  row.state = payment_state::ended;
  row.last_at = at;
  note(e.payment, row);
}

void till::apply(payout_settled const& e, instant at) {
  auto& row = existing(e.payment);
  CHECK(e.number >= 1 && e.number <= row.payouts.size());
  auto& payout = row.payouts[e.number - 1U];
  CHECK(!payout.settled && payout.amount == e.amount);
  CHECK(e.covered >= minor_units{} && e.covered <= e.amount);
  payout.settled = true;
  payout.amount = e.amount - e.covered;
  payout.outside_provider = e.outside_provider && is_reversible(row);
  row.covered += e.covered;
  row.last_at = at;
  note(e.payment, row);
}

void till::apply(reversal_recorded const& e, instant at) {
  auto& row = existing(e.payment);
  CHECK(is_reversible(row) && e.what.amount > minor_units{});
  quiet_.erase({forgotten_at(row), e.payment});
  std::erase_if(row.reversals, [&](reversal const& r) { return r.reference == e.what.reference; });
  row.reversals.push_back(e.what);
  if (e.reopens) {
    CHECK(e.what.payout >= 1 && e.what.payout <= row.payouts.size());
    auto& payout = row.payouts[e.what.payout - 1U];
    CHECK(payout.settled && payout.amount == e.what.amount);
    payout.settled = false;
  }
  row.last_at = at;
  note(e.payment, row);
}

minor_units till::owe_uncovered(payment_id id, instant at) {
  auto& row = existing(id);
  auto const missing = minor_units{} - row.credit();
  if (missing <= minor_units{}) {
    return {};
  }
  row.covered = row.covered - missing;
  owe(id, row, missing, at);
  return missing;
}

void till::apply(payments_forgotten const& e) {
  for (auto const id : e.payments) {
    auto const& row = existing(id);
    CHECK(quiet_.erase({forgotten_at(row), id}) == 1);
    if (is_reversible(row)) {
      reversible_.erase(row.reference);
    }
    rows_.erase(id);
  }
}

void till::change_balance(account_id account, currency money, minor_units by) {
  auto const key = std::pair{account, money};
  auto const after = balance(account, money) + by;
  CHECK(after >= minor_units{});
  if (after == minor_units{}) {
    balances_.erase(key);
  } else {
    balances_[key] = after;
  }
}

void till::owe(payment_id id, payment_row& row, minor_units amount, instant at) {
  CHECK(row.payouts.size() < 0xFFFF);
  quiet_.erase({forgotten_at(row), id});
  row.payouts.push_back({.amount = amount, .since = at});
  row.last_at = at;
  note(id, row);
}

std::optional<minor_units> till::funding_left(order_id order) const {
  auto const found = funding_.find(order);
  if (found == funding_.end()) {
    return std::nullopt;
  }
  auto sum = minor_units{};
  for (auto const& source : found->second) {
    sum += source.left;
  }
  return sum;
}

void till::move(order_id from, order_id to, minor_units worth) {
  auto const found = funding_.find(from);
  if (found == funding_.end()) {
    return;
  }
  auto left = worth;
  for (auto i = found->second.size(); i-- > 0 && left > minor_units{};) {
    auto& source = found->second[i];
    auto const taken = std::min(source.left, left);
    if (taken == minor_units{}) {
      continue;
    }
    source.left = source.left - taken;
    left = left - taken;
    funding_[to].push_back({source.payment, taken});
    ++used_by_[source.payment];
  }
}

till::returned till::give_back(order_id order, minor_units amount, instant at) {
  auto out = returned{.rest = amount};
  auto const found = funding_.find(order);
  if (found == funding_.end()) {
    return out;
  }
  for (auto i = found->second.size(); i-- > 0 && out.rest > minor_units{};) {
    auto& source = found->second[i];
    auto const taken = std::min(source.left, out.rest);
    if (taken == minor_units{}) {
      continue;
    }
    source.left = source.left - taken;
    out.rest = out.rest - taken;
    auto& row = existing(source.payment);
    if (row.method == payment_method::balance) {
      change_balance(row.account, row.money, taken);
      out.to_balance += taken;
    } else {
      owe(source.payment, row, taken, at);
      out.due += taken;
    }
  }
  return out;
}

void till::release(order_id order) {
  auto const found = funding_.find(order);
  if (found == funding_.end()) {
    return;
  }
  for (auto const& source : found->second) {
    auto const users = used_by_.find(source.payment);
    if (--users->second == 0) {
      used_by_.erase(users);
      note(source.payment, existing(source.payment));
    }
  }
  funding_.erase(found);
}

}  // namespace chepiao
