#include "sales/verify/order_table.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace chepiao {
namespace {

constexpr auto kPackedTicketsMax = std::size_t{16};

bool is_packable(audited_order const& o) {
  auto const is_small = [](std::int64_t amount) { return std::in_range<std::int32_t>(amount); };
  auto const is_plain_ticket = [&](held_ticket const& t) {
    return is_small(count(t.price)) && !t.offer->pass;
  };
  auto const is_plain_payment = [&](funding_part const& part) {
    return is_small(part.left) && part.voucher == voucher_id{};
  };
  auto const marked = o.refunded | o.changed | o.rebooked | o.checked_in | o.fee_free;
  return !o.replaces && !o.waits_for && o.changing_to == order_id{} && !o.card &&
         o.outlasts_check_in.empty() && o.tickets.size() <= kPackedTicketsMax &&
         (marked & ~ticket_mask::first(kPackedTicketsMax)).empty() && is_small(o.price) &&
         is_small(o.paid) && is_small(o.given_back) && is_small(o.fees) &&
         std::ranges::all_of(o.tickets, is_plain_ticket) &&
         std::ranges::all_of(o.funding, is_plain_payment);
}

}  // namespace

std::optional<std::uint32_t> order_table::number_of(order_id id) const {
  return numbers_.find(id.high, id.low, [&](std::uint32_t n) { return rows_[n].id == id; });
}

std::optional<std::uint32_t> order_table::add(order_id id, audited_order order) {
  if (number_of(id)) {
    return std::nullopt;
  }
  auto const number = static_cast<std::uint32_t>(rows_.size());
  numbers_.insert(id.high, id.low, number);
  attach_unpacked(rows_.emplace_back(row{.id = id})) = std::move(order);
  touched_.push_back(number);
  return number;
}

audited_order& order_table::operator[](std::uint32_t number) {
  auto& stored = rows_[number];
  if (stored.unpacked == kPacked) {
    unpack(stored, attach_unpacked(stored));
  }
  touched_.push_back(number);
  return unpacked_[stored.unpacked];
}

audited_order* order_table::find(order_id id) {
  auto const number = number_of(id);
  return number ? &(*this)[*number] : nullptr;
}

void order_table::pack() {
  for (auto const number : touched_) {
    auto& stored = rows_[number];
    if (stored.unpacked != kPacked && is_packable(unpacked_[stored.unpacked])) {
      pack(unpacked_[stored.unpacked], stored);
      free_unpacked_.push_back(std::exchange(stored.unpacked, kPacked));
    }
  }
  touched_.clear();
}

std::vector<std::uint32_t> order_table::forget_settled(instant by, forgotten_order_ids& ids) {
  auto old = std::exchange(*this, {});
  old.numbers_ = {};
  forgotten_ = std::move(old.forgotten_);
  auto new_numbers = std::vector<std::uint32_t>{};
  new_numbers.reserve(old.rows_.size());
  // Rows are freed as they are copied, so that the table is never in memory twice.
  for (; !old.rows_.empty(); old.rows_.pop_front()) {
    auto stored = old.rows_.front();
    auto const forget = [&](auto const& o) {
      if (!o.settled || o.expires_at > by) {
        return false;
      }
      ++forgotten_[o.status];
      if (o.id_has_time) {
        ids.add(stored.id);
      }
      return true;
    };
    if (stored.unpacked == kPacked ? forget(stored) : forget(old.unpacked_[stored.unpacked])) {
      new_numbers.push_back(kForgotten);
      continue;
    }
    if (stored.unpacked != kPacked) {
      auto& order = old.unpacked_[stored.unpacked];
      attach_unpacked(stored) = std::move(order);
    }
    auto const first_ticket =
        std::exchange(stored.first_ticket, static_cast<std::uint32_t>(tickets_.size()));
    std::copy_n(old.tickets_.begin() + first_ticket, stored.tickets, std::back_inserter(tickets_));
    new_numbers.push_back(static_cast<std::uint32_t>(rows_.size()));
    numbers_.insert(stored.id.high, stored.id.low, new_numbers.back());
    rows_.push_back(stored);
  }
  return new_numbers;
}

std::size_t order_table::size() const {
  auto total = rows_.size();
  for (auto const& [status, orders] : forgotten_) {
    total += orders;
  }
  return total;
}

std::size_t order_table::in_status(order_status status) const {
  auto const remembered = std::ranges::count_if(rows_, [&](row const& each) {
    return (each.unpacked == kPacked ? each.status : unpacked_[each.unpacked].status) == status;
  });
  auto const forgotten = forgotten_.find(status);
  return static_cast<std::size_t>(remembered) +
         (forgotten == forgotten_.end() ? 0 : forgotten->second);
}

audited_order& order_table::attach_unpacked(row& stored) {
  if (free_unpacked_.empty()) {
    stored.unpacked = static_cast<std::uint32_t>(unpacked_.size());
    return unpacked_.emplace_back();
  }
  stored.unpacked = free_unpacked_.back();
  free_unpacked_.pop_back();
  return unpacked_[stored.unpacked];
}

// `out` is new or was packed, so nothing is pending in it.
void order_table::unpack(row const& stored, audited_order& out) const {
  out.status = stored.status;
  out.expires_at = stored.expires_at;
  out.price = stored.price;
  out.paid = stored.paid;
  out.given_back = stored.given_back;
  out.fees = stored.fees;
  out.refunded.words[0] = stored.refunded;
  out.changed.words[0] = stored.changed;
  out.rebooked.words[0] = stored.rebooked;
  out.checked_in.words[0] = stored.checked_in;
  out.fee_free.words[0] = stored.fee_free;
  out.outlasts_check_in = {};
  out.settled = stored.settled;
  out.id_has_time = stored.id_has_time;
  out.last_key = stored.last_key;
  out.account = stored.account;
  out.funding.clear();
  add_funding(out.funding, {.left = stored.funded});
  out.tickets.clear();
  for (auto i = std::size_t{0}; i < stored.tickets; ++i) {
    auto const& t = tickets_[stored.first_ticket + i];
    out.tickets.push_back({.departure = t.departure,
                           .place_class = t.place_class,
                           .from = t.from,
                           .to = t.to,
                           .seat = t.seat,
                           .price = minor_units{t.price},
                           .coach = {},
                           .label = {},
                           .place = t.place});
  }
}

void order_table::pack(audited_order const& o, row& out) {
  if (o.tickets.size() > out.tickets) {
    out.first_ticket = static_cast<std::uint32_t>(tickets_.size());
    tickets_.resize(tickets_.size() + o.tickets.size());
  }
  out.tickets = static_cast<std::uint8_t>(o.tickets.size());
  out.status = o.status;
  out.expires_at = o.expires_at;
  out.price = static_cast<std::int32_t>(o.price);
  out.paid = static_cast<std::int32_t>(o.paid);
  out.given_back = static_cast<std::int32_t>(o.given_back);
  out.fees = static_cast<std::int32_t>(o.fees);
  out.funded = o.funding.empty() ? 0 : static_cast<std::int32_t>(o.funding.front().left);
  out.refunded = static_cast<std::uint16_t>(o.refunded.words[0]);
  out.changed = static_cast<std::uint16_t>(o.changed.words[0]);
  out.rebooked = static_cast<std::uint16_t>(o.rebooked.words[0]);
  out.checked_in = static_cast<std::uint16_t>(o.checked_in.words[0]);
  out.fee_free = static_cast<std::uint16_t>(o.fee_free.words[0]);
  out.settled = o.settled;
  out.id_has_time = o.id_has_time;
  out.last_key = o.last_key;
  out.account = o.account;
  for (auto i = std::size_t{0}; i < o.tickets.size(); ++i) {
    auto const& t = o.tickets[i];
    tickets_[out.first_ticket + i] = {.departure = t.departure,
                                      .price = static_cast<std::int32_t>(count(t.price)),
                                      .from = t.from,
                                      .to = t.to,
                                      .seat = t.seat,
                                      .place_class = t.place_class,
                                      .place = t.place};
  }
}

}  // namespace chepiao
