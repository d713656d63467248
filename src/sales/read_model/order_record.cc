#include "sales/read_model/order_record.h"

#include <algorithm>

#include "platform/db/packed_fields.h"

// A stored order is its fields in the order of visit_order. A change needs a new schema version.
// What products add, the funding and delays come last, and are left out if there is none.

namespace chepiao {
namespace {

void visit_funding(auto& funding, auto& codec) {
  auto const visit_share = [&](auto& s) {
    codec.fields(s.source.method, s.source.tender.code, s.source.tender.name, s.source.voucher,
                 s.amount);
  };
  codec.length(funding.left);
  std::ranges::for_each(funding.left, visit_share);
  codec.length(funding.refunds);
  for (auto& each : funding.refunds) {
    codec.fields(each.at);
    visit_share(each.share);
  }
  codec.fields(funding.paid_out);
}

template <typename Row, typename Codec>
void visit_order(Row& o, Codec& codec) {
  codec.fields(o.id.high, o.id.low, o.account, o.previous, o.status, o.money.code[0],
               o.money.code[1], o.money.code[2], o.total, o.returned, o.credit, o.created_at,
               o.expires_at, o.refunded.words[0], o.changed.words[0], o.replaces, o.waits_for);
  if (codec.presence(o.promo)) {
    codec.fields(o.promo->code, o.promo->discount);
  }
  codec.length(o.tickets);
  for (auto& t : o.tickets) {
    auto& h = t.held;
    codec.fields(h.passenger, h.document, h.type, h.leg, h.departure.service, h.departure.day.days,
                 h.place_class, h.from, h.to, h.seat, h.price, h.coach, h.label, h.place,
                 h.boards_after, h.public_price, h.rules, h.marks, t.route_no, t.sold_route_no,
                 t.sold_from, t.sold_to, t.not_run, t.fee_free, t.alternative);
  }
  if (o.tickets.size() > ticket_mask::kWordBits) {
    visit_ticket_mask(o.refunded, codec);
    visit_ticket_mask(o.changed, codec);
  }
  codec.length(o.money_lines);
  for (auto& m : o.money_lines) {
    codec.fields(m.at, m.what, m.method, m.amount);
  }
  if (codec.has_products(o)) {
    codec.fields(o.card, o.rides_used, o.vouchers.redeemed, o.vouchers.credited,
                 o.vouchers.voucher);
    for (auto& t : o.tickets) {
      codec.offer(t.held.offer);
    }
  }
  if (codec.has_funding(o)) {
    visit_funding(o.funding, codec);
  }
  if (codec.has_delays(o)) {
    for (auto& t : o.tickets) {
      codec.fields(t.announced.departure, t.announced.arrival);
    }
    for (auto& each : codec.length(o.compensated)) {
      codec.fields(each.ticket, each.amount);
    }
  }
  if (codec.is_opening(o)) {
    codec.fields(o.is_opening);
  }
}

struct order_packer : field_packer {
  using field_packer::field_packer;

  static bool is_opening(order_record const& o) { return o.is_opening; }
  static bool has_delays(order_record const& o) {
    auto const was_late = [](auto const& t) { return t.announced != announced_delays{}; };
    return is_opening(o) || !o.compensated.empty() || std::ranges::any_of(o.tickets, was_late);
  }
  static bool has_funding(order_record const& o) {
    return o.funding != stored_funding{} || has_delays(o);
  }
  static bool has_products(order_record const& o) {
    return !o.card.empty() || has_funding(o) || o.vouchers != voucher_amounts{} ||
           std::ranges::any_of(o.tickets, [](auto const& t) { return !t.held.offer.empty(); });
  }
  void offer(shared_offer const& value) { fields(encode_offer(value)); }
};

struct order_unpacker : field_unpacker {
  using field_unpacker::field_unpacker;

  bool has_products(order_record& o) const {
    o.card.clear();
    o.rides_used = 0;
    o.vouchers = {};
    for (auto& t : o.tickets) {
      t.held.offer = {};
    }
    return !at_end();
  }
  bool has_funding(order_record& o) const {
    o.funding = {};
    return !at_end();
  }
  bool has_delays(order_record& o) const {
    o.compensated.clear();
    for (auto& t : o.tickets) {
      t.announced = {};
    }
    return !at_end();
  }
  bool is_opening(order_record& o) const {
    o.is_opening = false;
    return !at_end();
  }
  void offer(shared_offer& value) {
    auto bytes = std::vector<std::byte>{};
    fields(bytes);
    value = decode_offer(bytes);
  }
};

}  // namespace

std::span<std::byte const> pack_order(order_record const& order, std::vector<std::byte>& buffer) {
  auto packer = order_packer{buffer};
  visit_order(order, packer);
  return packer.bytes();
}

void unpack_order(std::span<std::byte const> form, order_record& out) {
  auto unpacker = order_unpacker{form};
  out.refunded = out.changed = {};
  visit_order(out, unpacker);
  unpacker.finish();
}

}  // namespace chepiao
