#include "back_office/order_index/order_index_row.h"

namespace chepiao {
namespace {

// A change needs a changed comment in the schema, so that the index is rebuilt.
void visit_order_details(auto& row, auto& codec) {
  codec.fields(row.change_fee, row.extras_only, row.was_changed, row.redeemed);
  visit_ticket_mask(row.replaced_tickets, codec);
  visit_ticket_mask(row.live_tickets, codec);
  if (codec.presence(row.replaces)) codec.fields(row.replaces->high, row.replaces->low);
  for (auto& each : codec.length(row.passengers)) {
    codec.fields(each);
  }
  for (auto& e : codec.length(row.timeline)) {
    codec.fields(e.at, e.kind, e.amount, e.fee, e.staff, e.cause, e.reason, e.delay, e.seq,
                 e.accepted_terms);
    visit_ticket_mask(e.tickets, codec);
    if (codec.presence(e.method)) codec.fields(*e.method);
    if (codec.presence(e.other)) codec.fields(e.other->high, e.other->low);
  }
}

}  // namespace

void order_index_row::pack_details(field_packer& out) const {
  visit_order_details(*this, out);
}

void order_index_row::unpack_details(field_unpacker in) {
  visit_order_details(*this, in);
}

}  // namespace chepiao
