#include "sales/booking/money/voucher_state.h"

#include "platform/crypto/hash.h"
#include "sales/booking/orders/booking_orders.h"

namespace chepiao {
namespace {

// A replacement keeps these bits of an id, so that a chargeback finds it years later.
constexpr auto kInheritedBits = (std::uint64_t{1} << 44U) - 1;

}  // namespace

voucher_id voucher_of(order_id order, bool is_test) {
  auto text = byte_writer{};
  text.put_text("voucher");
  text.put(order.high);
  text.put(order.low);
  auto const digest = sha256_of(text.bytes());
  return voucher_from(byte_reader{digest}.get<std::uint64_t>(), is_test);
}

voucher_id replacement_of(voucher_id voided, order_id booking) {
  auto text = byte_writer{};
  text.put_text("replacement");
  text.put(voided);
  text.put(booking.high);
  text.put(booking.low);
  auto const digest = sha256_of(text.bytes());
  auto const own = byte_reader{digest}.get<std::uint64_t>() & ~kInheritedBits;
  auto const inherited = std::to_underlying(voided) & kInheritedBits;
  auto const out = voucher_id{own | inherited};
  return out != voided ? out : voucher_id{(~own & ~kInheritedBits) | inherited};
}

bool is_replacement_of(voucher_id voided, voucher_id other) {
  return other != voided &&
         ((std::to_underlying(voided) ^ std::to_underlying(other)) & kInheritedBits) == 0;
}

voucher_view view_of(book const& b, voucher_id id, currency money) {
  return {.balance = b.payments().balance(id, money),
          .blocked = b.payments().blocks().blocked(id),
          .is_void = b.payments().blocks().is_void(id)};
}

voucher_id voucher_bought_by(book const& b, payment_row const& row) {
  if (!row.pays_for) return {};
  auto booking = *row.pays_for;
  if (auto const slot = b.slot_of(booking); slot != book::kNone) {
    booking = booking_id(b, slot);
    for (auto const each : booking_slots(b, slot)) {
      if (auto const id = b.supplement(each).vouchers.voucher; id != voucher_id{}) return id;
    }
  }
  for (auto const is_test : {false, true}) {
    auto const id = voucher_of(booking, is_test);
    if (b.payments().is_in_use(id, row.money)) return id;
  }
  return {};
}

}  // namespace chepiao
