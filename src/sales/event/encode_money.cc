#include <utility>

#include "sales/event/encode_parts.h"
#include "sales/event/wire.h"

namespace chepiao {

void put_fields(wire_writer& out, payment_begun const& in) {
  using w = wire::PaymentBegun;
  out.message(wire::MoneyMoved::kBegunFieldNumber, [&] {
    put(out, w::kPaymentFieldNumber, in.payment);
    put(out, w::kOrderFieldNumber, in.order);
    out.fixed64(w::kAccountFieldNumber, std::to_underlying(in.account));
    out.uint32(w::kMethodFieldNumber, to_wire(in.method));
    put(out, w::kCurrencyFieldNumber, in.money);
    out.int64(w::kAmountFieldNumber, count(in.amount));
    out.fixed64(w::kStaffFieldNumber, std::to_underlying(in.staff));
  });
}

void put_fields(wire_writer& out, payment_received const& in) {
  using w = wire::PaymentReceived;
  out.message(wire::MoneyMoved::kReceivedFieldNumber, [&] {
    put(out, w::kPaymentFieldNumber, in.payment);
    if (in.pays_for) {
      put(out, w::kPaysForFieldNumber, *in.pays_for);
    }
    out.bytes(w::kReferenceFieldNumber, in.reference);
  });
}

void put_fields(wire_writer& out, payment_ended const& in) {
  put(out, wire::MoneyMoved::kEndedFieldNumber, in.payment);
}

void put_fields(wire_writer& out, payout_settled const& in) {
  using w = wire::PayoutSettled;
  out.message(wire::MoneyMoved::kPaidOutFieldNumber, [&] {
    put(out, w::kPaymentFieldNumber, in.payment);
    out.uint32(w::kNumberFieldNumber, in.number);
    out.int64(w::kAmountFieldNumber, count(in.amount));
    out.bytes(w::kReferenceFieldNumber, in.reference);
    out.fixed64(w::kStaffFieldNumber, std::to_underlying(in.staff));
    out.int64(w::kCoveredFieldNumber, count(in.covered));
    out.uint32(w::kOutsideProviderFieldNumber, in.outside_provider ? 1U : 0U);
  });
}

void put_fields(wire_writer& out, reversal_recorded const& in) {
  using w = wire::ReversalRecorded;
  out.message(wire::MoneyMoved::kReversalFieldNumber, [&] {
    put(out, w::kPaymentFieldNumber, in.payment);
    out.uint32(w::kKindFieldNumber, to_wire(in.what.kind));
    out.uint32(w::kStateFieldNumber, to_wire(in.what.state));
    out.bytes(w::kReferenceFieldNumber, in.what.reference);
    out.int64(w::kAmountFieldNumber, count(in.what.amount));
    out.bytes(w::kReasonFieldNumber, in.what.reason);
    out.int64(w::kAsOfMsFieldNumber, in.what.as_of.time_since_epoch().count());
    out.uint32(w::kPayoutFieldNumber, in.what.payout);
    out.uint32(w::kReopensFieldNumber, in.reopens ? 1U : 0U);
  });
}

void put_fields(wire_writer& out, payments_forgotten const& in) {
  out.message(wire::MoneyMoved::kForgottenFieldNumber, [&] {
    for (auto const& payment : in.payments) {
      put(out, wire::PaymentsForgotten::kPaymentsFieldNumber, payment);
    }
  });
}

void put_fields(wire_writer& out, balance_changed const& in) {
  using w = wire::BalanceChanged;
  out.message(wire::MoneyMoved::kBalanceFieldNumber, [&] {
    out.fixed64(w::kAccountFieldNumber, std::to_underlying(in.account));
    put(out, w::kCurrencyFieldNumber, in.money);
    out.int64(w::kAmountFieldNumber, count(in.amount));
    out.fixed64(w::kStaffFieldNumber, std::to_underlying(in.staff));
  });
}

void put_fields(wire_writer& out, day_closed const& in) {
  using w = wire::DayClosed;
  out.message(wire::MoneyMoved::kDayClosedFieldNumber, [&] {
    out.sint32(w::kDayFieldNumber, in.day.days);
    for (auto const& line : in.balances) {
      out.message(w::kBalancesFieldNumber, [&] {
        put(out, wire::BookBalance::kCurrencyFieldNumber, line.money);
        out.uint32(wire::BookBalance::kAccountFieldNumber, line.account);
        out.int64(wire::BookBalance::kBalanceFieldNumber, count(line.balance));
      });
    }
  });
}

}  // namespace chepiao
