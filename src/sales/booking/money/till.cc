#include "sales/booking/money/till.h"

#include <algorithm>
#include <chrono>
#include <string_view>

#include "platform/base/check.h"

namespace chepiao {
namespace {

// A card payment can be disputed for 120 days from the day of travel, and at most 540 from the
// payment. The rest is time for the report to arrive. Alipay and WeChat Pay refund for a year.
constexpr auto kDisputableFor = std::chrono::days{540} + till::kRemembered;

instant forgotten_at(payment_row const& row) {
  return row.last_at + (row.is_reversible() ? kDisputableFor : till::kRemembered);
}

// On a full minute, so that one event archives many.
instant archived_at(payment_row const& row) {
  return std::chrono::ceil<std::chrono::minutes>(row.last_at + till::kArchivedAfter);
}

bool needs_provider(payment_row const& row) {
  return row.state == payment_state::open || row.owes();
}

std::uint64_t hash_of_reference(std::string_view reference) {
  return mixed(std::hash<std::string_view>{}(reference));
}

voucher_id voucher_that_paid(payment_row const& row) {
  return row.method == payment_method::voucher ? voucher_id{std::to_underlying(row.account)}
                                               : voucher_id{};
}

// A balance of nothing has no entry.
void add_to_balance(auto& balances, auto const& key, minor_units by) {
  auto& balance = balances[key];
  balance += by;
  CHECK(balance >= minor_units{});
  if (balance == minor_units{}) {
    balances.erase(key);
  }
}

}  // namespace

payment_row const* till::find(payment_id id) const {
  auto const slot = rows_.slot_of(id);
  return slot == kNone ? nullptr : &rows_[slot].row;
}

std::optional<payment_id> till::find_reversible(payment_method method,
                                                std::string const& reference) const {
  auto const slot = reversible_.find(hash_of_reference(reference), [&](std::uint32_t each) {
    return rows_[each].row.reference == reference && rows_[each].row.method == method;
  });
  return slot == kNone ? std::nullopt : std::optional{rows_.key_at(slot)};
}

std::uint64_t till::order_hash(std::uint32_t slot) const {
  return hash_of(rows_[slot].row.order);
}

std::uint64_t till::reference_hash(std::uint32_t slot) const {
  return hash_of_reference(rows_[slot].row.reference);
}

void till::index_reference(std::uint32_t slot) {
  if (rows_[slot].row.is_reversible()) {
    reversible_.insert(slot, [this](std::uint32_t each) { return reference_hash(each); });
  }
}

std::uint32_t till::existing(payment_id id) const {
  auto const slot = rows_.slot_of(id);
  CHECK(slot != kNone);
  return slot;
}

std::vector<std::uint32_t> till::begun_for(order_id order) const {
  auto slots = std::vector<std::uint32_t>{};
  by_order_.find(hash_of(order), [&](std::uint32_t slot) {
    if (rows_[slot].row.order == order) {
      slots.push_back(slot);
    }
    return false;
  });
  return slots;
}

std::size_t till::open_for(order_id order) const {
  return static_cast<std::size_t>(
      std::ranges::count(begun_for(order), payment_state::open,
                         [this](std::uint32_t slot) { return rows_[slot].row.state; }));
}

std::vector<payment_id> till::counter_payments_for(order_id order) const {
  auto out = std::vector<payment_id>{};
  for (auto const slot : begun_for(order)) {
    if (rows_[slot].row.method == payment_method::counter && rows_[slot].parts > 0) {
      out.push_back(rows_.key_at(slot));
    }
  }
  std::ranges::sort(out);
  return out;
}

std::vector<payment_id> till::payments_with(voucher_id voucher) const {
  auto out = std::vector<payment_id>{};
  if (!voucher_payments_.contains(voucher)) return out;
  rows_.visit([&](std::uint32_t slot) {
    if (voucher_that_paid(rows_[slot].row) == voucher) out.push_back(rows_.key_at(slot));
  });
  std::ranges::sort(out, std::greater{},
                    [this](payment_id id) { return std::pair{find(id)->begun_at, id}; });
  return out;
}

std::set<voucher_id> till::vouchers_in_use() const {
  auto out = std::set<voucher_id>{};
  for (auto const& [key, balance] : vouchers_) {
    out.insert(key.first);
  }
  for (auto const& [voucher, payments] : voucher_payments_) {
    out.insert(voucher);
  }
  return out;
}

std::optional<instant> till::next_leaving() const {
  return quiet_.empty() ? std::nullopt : std::optional{quiet_.begin()->first};
}

std::vector<event> till::leaving(instant now, std::size_t max) const {
  auto forgotten = payments_forgotten{};
  auto archived = payments_archived{.number = archive_number_ + 1, .payments = {}};
  for (auto const& [due, id] : quiet_) {
    if (due > now || forgotten.payments.size() + archived.payments.size() == max) {
      break;
    }
    auto const& row = rows_[existing(id)].row;
    // Staff can refund a provider's payment at any time, from its archived copy.
    if (forgotten_at(row) <= now && !(is_provider(row.method) && row.pays_for)) {
      forgotten.payments.push_back(id);
    } else {
      archived.payments.push_back({.payment = id, .row = row, .kept_until = forgotten_at(row)});
    }
  }
  auto events = std::vector<event>{};
  if (!forgotten.payments.empty()) {
    events.emplace_back(std::move(forgotten));
  }
  if (!archived.payments.empty()) {
    events.emplace_back(std::move(archived));
  }
  return events;
}

minor_units till::balance(account_id account, currency money) const {
  auto const found = balances_.find({account, money});
  return found == balances_.end() ? minor_units{} : found->second;
}

minor_units till::balance(voucher_id voucher, currency money) const {
  auto const found = vouchers_.find({voucher, money});
  return found == vouchers_.end() ? minor_units{} : found->second;
}

bool till::is_in_use(voucher_id voucher, currency money) const {
  return vouchers_.contains({voucher, money}) || voucher_payments_.contains(voucher);
}

bool till::is_quiet(entry const& e) {
  return !needs_provider(e.row) && e.parts == 0 && !e.row.is_disputed();
}

// After each change: is somebody to be asked, or is it over?
void till::note(std::uint32_t slot) {
  auto const id = rows_.key_at(slot);
  auto& e = rows_[slot];
  if (needs_provider(e.row)) {
    under_way_.insert(id);
  } else {
    under_way_.erase(id);
  }
  quiet_.erase({e.leaves_at, id});
  if (is_quiet(e)) {
    // While its order is in memory, the row keeps its id from being used again.
    auto const is_archived = is_provider(e.row.method) && !e.has_order;
    e.leaves_at = is_archived ? archived_at(e.row) : forgotten_at(e.row);
    quiet_.insert({e.leaves_at, id});
  }
}

void till::add(payment_id id, entry fresh) {
  if (fresh.row.method == payment_method::voucher) {
    ++voucher_payments_[voucher_that_paid(fresh.row)];
  }
  auto const slot = rows_.add(id, std::move(fresh));
  by_order_.insert(slot, [this](std::uint32_t each) { return order_hash(each); });
  index_reference(slot);
  note(slot);
}

void till::remove(std::uint32_t slot) {
  CHECK(quiet_.erase({rows_[slot].leaves_at, rows_.key_at(slot)}) == 1);
  if (rows_[slot].row.is_reversible()) {
    reversible_.erase(slot, [this](std::uint32_t each) { return reference_hash(each); });
  }
  if (auto const& row = rows_[slot].row;
      row.method == payment_method::voucher && --voucher_payments_[voucher_that_paid(row)] == 0) {
    voucher_payments_.erase(voucher_that_paid(row));
  }
  by_order_.erase(slot, [this](std::uint32_t each) { return order_hash(each); });
  rows_.remove(slot);
}

void till::add_part(order_id order, part paid) {
  auto const known = funding_.slot_of(order);
  funding_[known == kNone ? funding_.add(order, {}) : known].push_back(paid);
  auto const slot = existing(paid.payment);
  ++rows_[slot].parts;
  note(slot);
}

void till::apply(payment_begun const& e, instant at) {
  CHECK(e.amount > minor_units{});
  add(e.payment, {.row = {.order = e.order,
                          .account = e.account,
                          .method = e.method,
                          .money = e.money,
                          .amount = e.amount,
                          .begun_at = at,
                          .last_at = at,
                          .reference = e.tender.code,
                          .payouts = {}},
                  .has_order = true});
}

// Also of one that was believed to have ended: what the provider has, it has.
void till::apply(payment_received const& e, instant at) {
  auto const slot = existing(e.payment);
  auto& row = rows_[slot].row;
  CHECK(row.state != payment_state::received);
  row.state = payment_state::received;
  if (!row.is_other_tender()) {
    row.reference = e.reference;
  }
  row.pays_for = e.pays_for;
  row.last_at = at;
  index_reference(slot);
  if (e.pays_for) {
    CHECK(e.excess < row.amount);
    add_part(*e.pays_for, {e.payment, row.amount - e.excess});
  }
  if (auto const back = e.pays_for ? e.excess : row.amount; back > minor_units{}) {
    owe(slot, back, at);
  }
}

void till::apply(payment_ended const& e, instant at) {
  auto const slot = existing(e.payment);
  auto& row = rows_[slot].row;
  CHECK(row.state == payment_state::open);
  row.state = payment_state::ended;
  row.last_at = at;
  note(slot);
}

void till::apply(payout_settled const& e, instant at) {
  auto const slot = existing(e.payment);
  auto& row = rows_[slot].row;
  CHECK(e.number >= 1 && e.number <= row.payouts.size());
  auto& payout = row.payouts[e.number - 1U];
  CHECK(!payout.settled && payout.amount == e.amount);
  CHECK(e.covered >= minor_units{} && e.covered <= e.amount);
  payout.settled = true;
  payout.amount = e.amount - e.covered;
  // Only Stripe's refunds can fail later, and archived rows of other payments lack the flag.
  payout.outside_provider = e.outside_provider && row.method == payment_method::stripe;
  row.covered += e.covered;
  blocks_.follow(e.payment, {}, row);
  row.last_at = at;
  note(slot);
}

void till::apply(reversal_recorded const& e, instant at) {
  auto const slot = existing(e.payment);
  auto& row = rows_[slot].row;
  CHECK(row.is_reversible() && e.what.amount > minor_units{});
  std::erase_if(row.reversals, [&](reversal const& r) { return r.reference == e.what.reference; });
  row.reversals.push_back(e.what);
  if (e.reopens) {
    CHECK(e.what.payout >= 1 && e.what.payout <= row.payouts.size());
    auto& payout = row.payouts[e.what.payout - 1U];
    CHECK(payout.settled && payout.amount == e.what.amount);
    payout.settled = false;
  }
  blocks_.follow(e.payment, e.voucher, row);
  row.last_at = at;
  note(slot);
}

minor_units till::owe_uncovered(payment_id id, instant at) {
  auto const slot = existing(id);
  auto& row = rows_[slot].row;
  auto const missing = minor_units{} - row.credit();
  if (missing <= minor_units{}) {
    return {};
  }
  row.covered = row.covered - missing;
  blocks_.follow(id, {}, row);
  owe(slot, missing, at);
  return missing;
}

void till::apply(payments_forgotten const& e) {
  for (auto const id : e.payments) {
    remove(existing(id));
  }
}

void till::apply(payments_archived const& e) {
  CHECK(e.number == archive_number_ + 1);
  archive_number_ = e.number;
  for (auto const& each : e.payments) {
    auto const slot = existing(each.payment);
    CHECK(rows_[slot].row == each.row);
    remove(slot);
  }
}

void till::apply(payment_restored const& e) {
  add(e.what.payment, {.row = e.what.row});
}

void till::change_balance(account_id account, currency money, minor_units by) {
  add_to_balance(balances_, std::pair{account, money}, by);
}

void till::change_voucher(voucher_id voucher, currency money, minor_units by) {
  add_to_balance(vouchers_, std::pair{voucher, money}, by);
}

void till::apply(voucher_adjusted const& e, instant at) {
  change_voucher(e.voucher, e.money, e.amount);
  if (e.is_final) {
    blocks_.make_void(e.voucher);
  }
  std::erase_if(recent_goodwill_,
                [&](auto const& each) { return each.second + kRemembered <= at; });
  if (e.amount > minor_units{}) {
    recent_goodwill_[e.voucher] = at;
  }
}

void till::apply(voucher_redeemed const& e, instant at) {
  change_voucher(e.voucher, e.money, minor_units{} - e.amount);
  apply(payment_begun{.payment = e.payment,
                      .order = e.order,
                      .account = account_id{std::to_underlying(e.voucher)},
                      .method = payment_method::voucher,
                      .money = e.money,
                      .amount = e.amount},
        at);
  apply(payment_received{.payment = e.payment, .pays_for = e.order, .reference = {}}, at);
}

void till::owe(std::uint32_t slot, minor_units amount, instant at) {
  auto& row = rows_[slot].row;
  CHECK(row.payouts.size() < 0xFFFF);
  row.payouts.push_back({.amount = amount, .since = at});
  row.last_at = at;
  note(slot);
}

std::optional<minor_units> till::funding_left(order_id order) const {
  auto const found = funding_.slot_of(order);
  if (found == kNone) {
    return std::nullopt;
  }
  auto sum = minor_units{};
  for (auto const& source : funding_[found]) {
    sum += source.left;
  }
  return sum;
}

std::vector<payment_id> till::funders_of(order_id order) const {
  auto out = std::vector<payment_id>{};
  if (auto const found = funding_.slot_of(order); found != kNone) {
    for (auto const& source : funding_[found]) {
      out.push_back(source.payment);
    }
  }
  return out;
}

void till::move(order_id from, order_id to, minor_units worth) {
  auto const found = funding_.slot_of(from);
  if (found == kNone) {
    return;
  }
  auto left = worth;
  for (auto i = funding_[found].size(); i-- > 0 && left > minor_units{};) {
    auto& source = funding_[found][i];
    auto const taken = std::min(source.left, left);
    if (taken == minor_units{}) {
      continue;
    }
    source.left = source.left - taken;
    left = left - taken;
    add_part(to, {source.payment, taken});
  }
}

refund_part till::part_of(payment_id id, minor_units amount) const {
  auto const& row = rows_[existing(id)].row;
  return {.payment = id,
          .method = row.method,
          .tender = row.is_other_tender() ? row.reference : "",
          .voucher = voucher_that_paid(row),
          .amount = amount};
}

refund_route till::parts_of(order_id order) const {
  auto out = refund_route{};
  if (auto const found = funding_.slot_of(order); found != kNone) {
    for (auto const& source : funding_[found]) {
      out.push_back(part_of(source.payment, source.left));
    }
  }
  return out;
}

refund_route till::take_last(order_id order, minor_units amount) {
  auto out = refund_route{};
  auto const found = funding_.slot_of(order);
  for (auto i = found == kNone ? 0 : funding_[found].size(); i-- > 0;) {
    auto& source = funding_[found][i];
    if (auto const taken = std::min(source.left, amount); taken > minor_units{}) {
      source.left = source.left - taken;
      amount = amount - taken;
      out.push_back(part_of(source.payment, taken));
    }
  }
  return out;
}

void till::take(std::span<order_id const> orders, refund_part const& wanted) {
  auto missing = wanted.amount;
  for (auto const order : orders) {
    auto const found = funding_.slot_of(order);
    for (auto& source : found == kNone ? std::span<part>{} : std::span{funding_[found]}) {
      auto const taken =
          source.payment == wanted.payment ? std::min(source.left, missing) : minor_units{};
      source.left = source.left - taken;
      missing = missing - taken;
    }
  }
  CHECK(missing == minor_units{});
}

void till::apply(order_recalled const& e, instant at) {
  CHECK(e.number == recall_number_ + 1);
  recall_number_ = e.number;
  for (auto const& each : e.stand_ins) {
    add(each.payment, {.row = {.order = e.order,
                               .account = e.account,
                               .method = each.method,
                               .money = e.money,
                               .amount = each.amount,
                               .begun_at = at,
                               .last_at = at,
                               .state = payment_state::received,
                               .pays_for = e.order,
                               .reference = each.tender,
                               .payouts = {}}});
  }
}

void till::apply(tender_corrected const& e) {
  CHECK(e.number == recall_number_ + 1);
  recall_number_ = e.number;
  for (auto const id : e.payments) {
    auto& row = rows_[existing(id)].row;
    CHECK(row.method == payment_method::counter && row.reference == e.from && !row.owes());
    row.reference = e.to.code;
  }
}

void till::release(order_id order) {
  for (auto const slot : begun_for(order)) {
    rows_[slot].has_order = false;
    note(slot);
  }
  auto const found = funding_.slot_of(order);
  if (found == kNone) {
    return;
  }
  for (auto const& source : funding_[found]) {
    auto const slot = existing(source.payment);
    --rows_[slot].parts;
    note(slot);
  }
  funding_.remove(found);
}

}  // namespace chepiao
