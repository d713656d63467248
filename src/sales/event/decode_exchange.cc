#include "sales/event/decode_parts.h"
#include "sales/event/wire.h"
#include "sales/event/wire_read.h"

namespace chepiao {

exchange take_exchange(std::string_view bytes) {
  using w = wire::Exchange;
  auto out = exchange{};
  auto order = about_order{};
  auto tickets = std::string_view{};
  for (auto in = wire_reader{bytes}; in.more();) {
    switch (in.tag()) {
      case length_tag<w::kOrderFieldNumber>:
        order.take(in.bytes());
        break;
      case length_tag<w::kTicketsFieldNumber>:
        tickets = in.bytes();
        break;
      case varint_tag<w::kFeeFieldNumber>:
        out.fee = minor_units{in.int64()};
        break;
      case varint_tag<w::kDifferenceFeeFieldNumber>:
        out.difference_fee = minor_units{in.int64()};
        break;
      default:
        wire_reader::refuse_field();
    }
  }
  out.order = order.get();
  out.tickets.assign(tickets.begin(), tickets.end());
  return out;
}

tickets_changed take_tickets_changed(std::string_view bytes) {
  using w = wire::TicketsChanged;
  auto out = tickets_changed{};
  auto order = about_order{};
  auto old_order = about_order{};
  auto cause = std::uint32_t{0};
  for (auto in = wire_reader{bytes}; in.more();) {
    switch (in.tag()) {
      case length_tag<w::kOrderFieldNumber>:
        order.take(in.bytes());
        break;
      case length_tag<w::kOldOrderFieldNumber>:
        old_order.take(in.bytes());
        break;
      case varint_tag<w::kCreditFieldNumber>:
        out.credit = minor_units{in.int64()};
        break;
      case varint_tag<w::kReturnedFieldNumber>:
        out.returned = minor_units{in.int64()};
        break;
      case varint_tag<w::kCauseFieldNumber>:
        cause = in.uint32();
        break;
      default:
        wire_reader::refuse_field();
    }
  }
  out.order = order.get();
  out.old_order = old_order.get();
  out.cause = from_wire_or_first(cause, refund_cause::disruption);
  return out;
}

}  // namespace chepiao
