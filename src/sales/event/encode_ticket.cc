#include <utility>

#include "sales/event/encode_parts.h"
#include "sales/event/wire.h"

namespace chepiao {
namespace {

// Where all is as it always was nothing is said.
void put_terms(wire_writer& out, int field, held_ticket const& in) {
  using w = wire::TicketTerms;
  if (in.place == ticket_place::seat && in.boards_after == 0 && in.public_price == minor_units{} &&
      in.rules == rule_set_id{} && in.marks == 0) {
    return;
  }
  out.message(field, [&] {
    out.uint32(w::kPlaceFieldNumber, std::to_underlying(in.place));
    out.uint32(w::kBoardsAfterFieldNumber, in.boards_after);
    out.int64(w::kPublicPriceFieldNumber, count(in.public_price));
    out.uint32(w::kRulesFieldNumber, std::to_underlying(in.rules));
    out.uint32(w::kMarksFieldNumber, in.marks);
  });
}

}  // namespace

void put(wire_writer& out, int field, order_id const& in) {
  using w = wire::OrderId;
  out.message(field, [&] {
    out.fixed64(w::kHighFieldNumber, in.high);
    out.fixed64(w::kLowFieldNumber, in.low);
  });
}

void put(wire_writer& out, int field, departure_id const& in) {
  using w = wire::DepartureId;
  out.message(field, [&] {
    out.uint32(w::kServiceFieldNumber, std::to_underlying(in.service));
    out.sint32(w::kDayFieldNumber, in.day.days);
  });
}

void put(wire_writer& out, int field, std::vector<std::uint8_t> const& in) {
  out.bytes(field, {reinterpret_cast<char const*>(in.data()), in.size()});
}

void put(wire_writer& out, int field, held_ticket const& in) {
  using w = wire::HeldTicket;
  out.message(field, [&] {
    out.fixed64(w::kPassengerFieldNumber, std::to_underlying(in.passenger));
    out.fixed64(w::kDocumentFieldNumber, std::to_underlying(in.document));
    out.uint32(w::kTypeFieldNumber, to_wire(in.type));
    out.uint32(w::kLegFieldNumber, in.leg);
    put(out, w::kDepartureFieldNumber, in.departure);
    out.uint32(w::kPlaceClassFieldNumber, std::to_underlying(in.place_class));
    out.uint32(w::kFromFieldNumber, std::to_underlying(in.from));
    out.uint32(w::kToFieldNumber, std::to_underlying(in.to));
    out.uint32(w::kSeatFieldNumber, std::to_underlying(in.seat));
    out.int64(w::kPriceFieldNumber, count(in.price));
    out.bytes(w::kCoachFieldNumber, in.coach);
    out.bytes(w::kLabelFieldNumber, in.label);
    put_terms(out, w::kTermsFieldNumber, in);
  });
}

void put(wire_writer& out, int field, exchange const& in) {
  using w = wire::Exchange;
  out.message(field, [&] {
    put(out, w::kOrderFieldNumber, in.order);
    put(out, w::kTicketsFieldNumber, in.tickets);
    out.int64(w::kFeeFieldNumber, count(in.fee));
    out.int64(w::kDifferenceFeeFieldNumber, count(in.difference_fee));
  });
}

void put(wire_writer& out, int field, minor_units in) {
  out.message(field, [&] { out.int64(wire::Amount::kMinorFieldNumber, count(in)); });
}

void put(wire_writer& out, int field, hall_admission const& in) {
  using w = wire::Admission;
  out.message(field, [&] {
    out.fixed64(w::kSaleFieldNumber, in.sale);
    out.uint32(w::kNumberFieldNumber, in.number);
  });
}

void put(wire_writer& out, int field, payment_id const& in) {
  put(out, field, order_id{in.high, in.low});
}

void put(wire_writer& out, int field, currency const& in) {
  out.bytes(field, {in.code.data(), in.code.size()});
}

}  // namespace chepiao
