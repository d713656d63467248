#include "sales/booking/state/cards.h"

#include <span>
#include <variant>

#include "platform/base/check.h"
#include "sales/booking/snapshot/snapshot_fields.h"
#include "sales/event/record.h"

namespace chepiao {

card_row const* cards::find(std::uint32_t order) const {
  auto const found = rows_.find(order);
  return found == rows_.end() ? nullptr : &found->second;
}

std::vector<std::uint32_t> cards::open_of(account_id account) const {
  auto out = std::vector<std::uint32_t>{};
  for (auto at = by_account_.lower_bound({account, 0});
       at != by_account_.end() && at->first == account; ++at) {
    out.push_back(at->second);
  }
  return out;
}

std::optional<instant> cards::next_closing() const {
  return closings_.empty() ? std::nullopt : std::optional{closings_.begin()->first};
}

std::vector<std::uint32_t> cards::closing_by(instant now, std::size_t max) const {
  auto out = std::vector<std::uint32_t>{};
  for (auto const& [at, order] : closings_) {
    if (at > now || out.size() == max) {
      break;
    }
    out.push_back(order);
  }
  return out;
}

void cards::add(std::uint32_t order, account_id account, card_terms terms) {
  auto const is_new = rows_.emplace(order, card_row{std::move(terms), account}).second;
  CHECK(is_new);
}

void cards::open(std::uint32_t order) {
  auto& row = rows_.at(order);
  CHECK(!row.is_open);
  row.is_open = true;
  closings_.emplace(row.terms.closes_at, order);
  by_account_.emplace(row.account, order);
}

void cards::close(std::uint32_t order) {
  auto& row = rows_.at(order);
  CHECK(row.is_open);
  row.is_open = false;
  closings_.erase({row.terms.closes_at, order});
  by_account_.erase({row.account, order});
}

void cards::count_use(std::uint32_t order, pass_use const& use, int step) {
  auto const found = rows_.find(order);
  if (found == rows_.end()) {
    return;
  }
  auto& row = found->second;
  if (use.takes_ride) {
    CHECK(step > 0 || row.rides_used > 0);
    row.rides_used = step > 0 ? row.rides_used + 1 : row.rides_used - 1;
  }
  row.fares_used += minor_units{count(use.fare) * step};
}

// The terms are stored as the journal has them.
void cards::save(byte_writer& out) const {
  out.put(static_cast<std::uint32_t>(rows_.size()));
  for (auto const& [order, row] : rows_) {
    auto const sale =
        record{.identity = {},
               .result = {},
               .events = {card_ordered{
                   .order = {}, .account = row.account, .money = {}, .card = row.terms}}};
    out.put(order);
    out.put_blob(encode(std::span{&sale, 1}));
    out.put(static_cast<std::uint8_t>(row.is_open ? 1 : 0));
    out.put(row.rides_used);
    out.put(count(row.fares_used));
  }
}

std::vector<std::uint32_t> cards::load(byte_reader& in) {
  auto orders = std::vector<std::uint32_t>{};
  for (auto left = in.get<std::uint32_t>(); left > 0; --left) {
    auto const order = orders.emplace_back(in.get<std::uint32_t>());
    auto const sale = decode(in.get_blob());
    auto const* const ordered = sale.size() == 1 && sale[0].events.size() == 1
                                    ? std::get_if<card_ordered>(sale[0].events.data())
                                    : nullptr;
    if (ordered == nullptr || rows_.contains(order)) {
      throw corrupt_bytes{"booking: a card that cannot be"};
    }
    add(order, ordered->account, ordered->card);
    auto const is_open = in.get<std::uint8_t>();
    require_intact(is_open <= 1, "booking: a card neither open nor closed");
    if (is_open == 1) {
      open(order);
    }
    rows_[order].rides_used = in.get<std::uint32_t>();
    rows_[order].fares_used = minor_units{in.get<std::int64_t>()};
  }
  return orders;
}

}  // namespace chepiao
