#include "back_office/departure_board/board_orders.h"

namespace chepiao {
namespace {

void visit_board_order(auto& order, auto& codec) {
  codec.fields(order.is_paid, order.is_test, order.borrows_places, order.gives_back);
  for (auto& t : codec.length(order.tickets)) {
    codec.fields(t.departure.service, t.departure.day.days, t.place_class, t.place, t.from, t.to,
                 t.is_gone);
  }
  for (auto& each : codec.length(order.wishes)) {
    codec.fields(each.departure.service, each.departure.day.days, each.is_counted);
  }
  if (!order.wishes.empty()) {
    codec.fields(order.passengers, order.paid_at);
  }
}

}  // namespace

void board_order::pack(field_packer& out) const {
  visit_board_order(*this, out);
}

void board_order::unpack(field_unpacker in) {
  visit_board_order(*this, in);
}

}  // namespace chepiao
