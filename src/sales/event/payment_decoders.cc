// Decoders of the events of payments, payouts and balances.

#include "sales/event/decoders.h"

namespace chepiao::field {
namespace {

payment_id decode_payment_id(std::string_view bytes) {
  auto const id = decode_order_id(bytes);
  return {id.high, id.low};
}

template <int Number>
auto payment(payment_id& out) {
  return single<Number, decode_payment_id>(out, "event: no payment id");
}

payment_begun decode_payment_begun(std::string_view bytes) {
  using w = wire::PaymentBegun;
  auto out = payment_begun{};
  read_message(bytes, payment<w::kPaymentFieldNumber>(out.payment),
               order<w::kOrderFieldNumber>(out.order), fixed64<w::kAccountFieldNumber>(out.account),
               required_enum<w::kMethodFieldNumber>(out.method, payment_method::balance),
               text<w::kCurrencyFieldNumber>(out.money), varint<w::kAmountFieldNumber>(out.amount),
               fixed64<w::kStaffFieldNumber>(out.staff));
  return out;
}

payment_received decode_payment_received(std::string_view bytes) {
  using w = wire::PaymentReceived;
  auto out = payment_received{};
  read_message(bytes, payment<w::kPaymentFieldNumber>(out.payment),
               single<w::kPaysForFieldNumber, decode_order_id>(out.pays_for),
               text<w::kReferenceFieldNumber>(out.reference));
  return out;
}

payment_ended decode_payment_ended(std::string_view bytes) {
  return {decode_payment_id(bytes)};
}

payout_settled decode_payout_settled(std::string_view bytes) {
  using w = wire::PayoutSettled;
  auto out = payout_settled{};
  read_message(bytes, payment<w::kPaymentFieldNumber>(out.payment),
               varint<w::kNumberFieldNumber>(out.number), varint<w::kAmountFieldNumber>(out.amount),
               text<w::kReferenceFieldNumber>(out.reference),
               fixed64<w::kStaffFieldNumber>(out.staff),
               varint<w::kCoveredFieldNumber>(out.covered),
               varint<w::kOutsideProviderFieldNumber>(out.outside_provider));
  return out;
}

reversal_recorded decode_reversal_recorded(std::string_view bytes) {
  using w = wire::ReversalRecorded;
  auto out = reversal_recorded{};
  auto& what = out.what;
  read_message(
      bytes, payment<w::kPaymentFieldNumber>(out.payment),
      required_enum<w::kKindFieldNumber>(what.kind, reversal_kind::dispute),
      required_enum<w::kStateFieldNumber>(what.state, reversal_state::cancelled),
      text<w::kReferenceFieldNumber>(what.reference), varint<w::kAmountFieldNumber>(what.amount),
      text<w::kReasonFieldNumber>(what.reason), varint<w::kAsOfMsFieldNumber>(what.as_of),
      varint<w::kPayoutFieldNumber>(what.payout), varint<w::kReopensFieldNumber>(out.reopens));
  return out;
}

payments_forgotten decode_payments_forgotten(std::string_view bytes) {
  using w = wire::PaymentsForgotten;
  auto out = payments_forgotten{};
  read_message(bytes, repeated<w::kPaymentsFieldNumber, decode_payment_id>(out.payments));
  return out;
}

balance_changed decode_balance_changed(std::string_view bytes) {
  using w = wire::BalanceChanged;
  auto out = balance_changed{};
  read_message(bytes, fixed64<w::kAccountFieldNumber>(out.account),
               text<w::kCurrencyFieldNumber>(out.money), varint<w::kAmountFieldNumber>(out.amount),
               fixed64<w::kStaffFieldNumber>(out.staff));
  return out;
}

day_closed::line decode_closing_balance(std::string_view bytes) {
  using w = wire::BookBalance;
  auto out = day_closed::line{};
  read_message(bytes, text<w::kCurrencyFieldNumber>(out.money),
               varint<w::kAccountFieldNumber>(out.account),
               varint<w::kBalanceFieldNumber>(out.balance));
  return out;
}

day_closed decode_day_closed(std::string_view bytes) {
  using w = wire::DayClosed;
  auto out = day_closed{};
  read_message(bytes, varint<w::kDayFieldNumber>(out.day),
               repeated<w::kBalancesFieldNumber, decode_closing_balance>(out.balances));
  return out;
}

}  // namespace

void decode_money_moved(std::string_view bytes, std::vector<event>& out) {
  using w = wire::MoneyMoved;
  read_one_event(bytes, out, repeated<w::kBegunFieldNumber, decode_payment_begun>(out),
                 repeated<w::kReceivedFieldNumber, decode_payment_received>(out),
                 repeated<w::kEndedFieldNumber, decode_payment_ended>(out),
                 repeated<w::kPaidOutFieldNumber, decode_payout_settled>(out),
                 repeated<w::kForgottenFieldNumber, decode_payments_forgotten>(out),
                 repeated<w::kBalanceFieldNumber, decode_balance_changed>(out),
                 repeated<w::kDayClosedFieldNumber, decode_day_closed>(out),
                 repeated<w::kReversalFieldNumber, decode_reversal_recorded>(out));
}

}  // namespace chepiao::field
