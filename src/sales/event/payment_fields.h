#pragma once

#include "sales/event/common_fields.h"

// Fields of the events of payments, payouts and balances.

namespace chepiao::field {

void list_fields(auto const& codec, is<payment_begun> auto& v) {
  using w = wire::PaymentBegun;
  codec(payment<w::kPaymentFieldNumber>(v.payment), order<w::kOrderFieldNumber>(v.order),
        fixed64<w::kAccountFieldNumber>(v.account),
        required_enum<w::kMethodFieldNumber, payment_method::balance>(v.method),
        text<w::kCurrencyFieldNumber>(v.money), varint<w::kAmountFieldNumber>(v.amount),
        fixed64<w::kStaffFieldNumber>(v.staff), text<w::kTenderFieldNumber>(v.tender.code),
        text<w::kTenderNameFieldNumber>(v.tender.name));
}

void list_fields(auto const& codec, is<sale_voided> auto& v) {
  using w = wire::SaleVoided;
  codec(order<w::kOrderFieldNumber>(v.order), fixed64<w::kAccountFieldNumber>(v.account),
        fixed64<w::kStaffFieldNumber>(v.staff), text<w::kPromoCodeFieldNumber>(v.promo_code));
}

void list_fields(auto const& codec, is<fee_returned> auto& v) {
  using w = wire::FeeReturned;
  codec(order<w::kOrderFieldNumber>(v.order), varint<w::kAmountFieldNumber>(v.amount),
        fixed64<w::kStaffFieldNumber>(v.staff),
        enum_or_first<w::kReasonFieldNumber, waiver_reason::other>(v.reason),
        repeated<w::kRefundedToFieldNumber>(v.refunded_to));
}

void list_fields(auto const& codec, is<ticket_amount> auto& v) {
  using w = wire::TicketsCompensated::Ticket;
  codec(varint<w::kIndexFieldNumber>(v.ticket), varint<w::kAmountFieldNumber>(v.amount));
}

void list_fields(auto const& codec, is<tickets_compensated> auto& v) {
  using w = wire::TicketsCompensated;
  codec(order<w::kOrderFieldNumber>(v.order), repeated<w::kTicketsFieldNumber>(v.tickets),
        varint<w::kDelaySFieldNumber>(v.delay), fixed64<w::kStaffFieldNumber>(v.staff),
        fixed64<w::kVoucherFieldNumber>(v.voucher),
        repeated<w::kRefundedToFieldNumber>(v.refunded_to));
}

void list_fields(auto const& codec, is<tender_corrected> auto& v) {
  using w = wire::TenderCorrected;
  codec(order<w::kOrderFieldNumber>(v.order), varint<w::kNumberFieldNumber>(v.number),
        fixed64<w::kRequestFieldNumber>(v.request), fixed64<w::kDigestFieldNumber>(v.digest),
        fixed64<w::kStaffFieldNumber>(v.staff), fixed64<w::kDrawerFieldNumber>(v.drawer),
        text<w::kCurrencyFieldNumber>(v.money), varint<w::kAmountFieldNumber>(v.amount),
        text<w::kFormerTenderFieldNumber>(v.from), text<w::kTenderFieldNumber>(v.to.code),
        text<w::kTenderNameFieldNumber>(v.to.name), repeated<w::kPaymentsFieldNumber>(v.payments));
}

void list_fields(auto const& codec, is<payment_received> auto& v) {
  using w = wire::PaymentReceived;
  codec(payment<w::kPaymentFieldNumber>(v.payment), if_present<w::kPaysForFieldNumber>(v.pays_for),
        text<w::kReferenceFieldNumber>(v.reference), varint<w::kExcessFieldNumber>(v.excess));
}

void list_fields(auto const& codec, is<payment_ended> auto& v) {
  list_fields(codec, v.payment);
}

void list_fields(auto const& codec, is<payout_settled> auto& v) {
  using w = wire::PayoutSettled;
  codec(payment<w::kPaymentFieldNumber>(v.payment), varint<w::kNumberFieldNumber>(v.number),
        varint<w::kAmountFieldNumber>(v.amount), text<w::kReferenceFieldNumber>(v.reference),
        fixed64<w::kStaffFieldNumber>(v.staff), varint<w::kCoveredFieldNumber>(v.covered),
        varint<w::kOutsideProviderFieldNumber>(v.outside_provider));
}

void list_fields(auto const& codec, is<reversal_recorded> auto& v) {
  using w = wire::ReversalRecorded;
  auto& what = v.what;
  codec(payment<w::kPaymentFieldNumber>(v.payment),
        required_enum<w::kKindFieldNumber, reversal_kind::dispute>(what.kind),
        required_enum<w::kStateFieldNumber, reversal_state::cancelled>(what.state),
        text<w::kReferenceFieldNumber>(what.reference), varint<w::kAmountFieldNumber>(what.amount),
        text<w::kReasonFieldNumber>(what.reason), varint<w::kAsOfMsFieldNumber>(what.as_of),
        varint<w::kPayoutFieldNumber>(what.payout), varint<w::kReopensFieldNumber>(v.reopens),
        fixed64<w::kVoucherFieldNumber>(v.voucher));
}

void list_fields(auto const& codec, is<payments_forgotten> auto& v) {
  codec(repeated<wire::PaymentsForgotten::kPaymentsFieldNumber>(v.payments));
}

void list_fields(auto const& codec, is<payout_row> auto& v) {
  using w = wire::ArchivedPayout;
  codec(varint<w::kAmountFieldNumber>(v.amount), varint<w::kSinceMsFieldNumber>(v.since),
        varint<w::kSettledFieldNumber>(v.settled),
        varint<w::kOutsideProviderFieldNumber>(v.outside_provider));
}

void list_fields(auto const& codec, is<reversal> auto& v) {
  using w = wire::ArchivedReversal;
  codec(required_enum<w::kKindFieldNumber, reversal_kind::dispute>(v.kind),
        required_enum<w::kStateFieldNumber, reversal_state::cancelled>(v.state),
        text<w::kReferenceFieldNumber>(v.reference), varint<w::kAmountFieldNumber>(v.amount),
        text<w::kReasonFieldNumber>(v.reason), varint<w::kAsOfMsFieldNumber>(v.as_of),
        varint<w::kPayoutFieldNumber>(v.payout));
}

void list_fields(auto const& codec, is<archived_payment> auto& v) {
  using w = wire::ArchivedPayment;
  auto& row = v.row;
  codec(
      payment<w::kPaymentFieldNumber>(v.payment), order<w::kOrderFieldNumber>(row.order),
      fixed64<w::kAccountFieldNumber>(row.account),
      required_enum<w::kMethodFieldNumber, payment_method::balance>(row.method),
      text<w::kCurrencyFieldNumber>(row.money), varint<w::kAmountFieldNumber>(row.amount),
      varint<w::kBegunAtMsFieldNumber>(row.begun_at), varint<w::kLastAtMsFieldNumber>(row.last_at),
      required_enum<w::kStateFieldNumber, payment_state::ended>(row.state),
      if_present<w::kPaysForFieldNumber>(row.pays_for),
      text<w::kReferenceFieldNumber>(row.reference), repeated<w::kPayoutsFieldNumber>(row.payouts),
      repeated<w::kReversalsFieldNumber>(row.reversals),
      varint<w::kCoveredFieldNumber>(row.covered),
      varint<w::kKeptUntilMsFieldNumber>(v.kept_until));
}

void list_fields(auto const& codec, is<payments_archived> auto& v) {
  using w = wire::PaymentsArchived;
  codec(varint<w::kNumberFieldNumber>(v.number), repeated<w::kPaymentsFieldNumber>(v.payments));
}

void list_fields(auto const& codec, is<payment_restored> auto& v) {
  list_fields(codec, v.what);
}

void list_fields(auto const& codec, is<balance_changed> auto& v) {
  using w = wire::BalanceChanged;
  codec(fixed64<w::kAccountFieldNumber>(v.account), text<w::kCurrencyFieldNumber>(v.money),
        varint<w::kAmountFieldNumber>(v.amount), fixed64<w::kStaffFieldNumber>(v.staff));
}

void list_fields(auto const& codec, is<day_closed::line> auto& v) {
  using w = wire::BookBalance;
  codec(text<w::kCurrencyFieldNumber>(v.money), varint<w::kAccountFieldNumber>(v.account),
        varint<w::kBalanceFieldNumber>(v.balance));
}

void list_fields(auto const& codec, is<day_closed> auto& v) {
  using w = wire::DayClosed;
  codec(varint<w::kDayFieldNumber>(v.day), repeated<w::kBalancesFieldNumber>(v.balances));
}

}  // namespace chepiao::field
