#include <utility>

#include "sales/event/decode_parts.h"
#include "sales/event/wire.h"
#include "sales/event/wire_read.h"

// Payments, payouts and balances.

namespace chepiao {
namespace {

payment_id take_payment(std::string_view bytes) {
  auto const id = take_order(bytes);
  return {id.high, id.low};
}

// The payment that a message is about; it must be there.
class about_payment {
 public:
  void take(std::string_view bytes) { put_once(payment_, take_payment(bytes)); }
  payment_id get() const {
    require(payment_.has_value(), "event: no payment id");
    return *payment_;
  }

 private:
  std::optional<payment_id> payment_;
};

payment_begun take_begun(std::string_view bytes) {
  using w = wire::PaymentBegun;
  auto out = payment_begun{};
  auto payment = about_payment{};
  auto order = about_order{};
  auto method = std::uint32_t{0};
  auto money = std::string_view{};
  for (auto in = wire_reader{bytes}; in.more();) {
    switch (in.tag()) {
      case length_tag<w::kPaymentFieldNumber>:
        payment.take(in.bytes());
        break;
      case length_tag<w::kOrderFieldNumber>:
        order.take(in.bytes());
        break;
      case fixed64_tag<w::kAccountFieldNumber>:
        out.account = account_id{in.fixed64()};
        break;
      case varint_tag<w::kMethodFieldNumber>:
        method = in.uint32();
        break;
      case length_tag<w::kCurrencyFieldNumber>:
        money = in.bytes();
        break;
      case varint_tag<w::kAmountFieldNumber>:
        out.amount = minor_units{in.int64()};
        break;
      case fixed64_tag<w::kStaffFieldNumber>:
        out.staff = account_id{in.fixed64()};
        break;
      default:
        wire_reader::refuse_field();
    }
  }
  out.payment = payment.get();
  out.order = order.get();
  out.method = from_wire(method, payment_method::balance);
  out.money = take_currency(money);
  return out;
}

payment_received take_received(std::string_view bytes) {
  using w = wire::PaymentReceived;
  auto out = payment_received{};
  auto payment = about_payment{};
  for (auto in = wire_reader{bytes}; in.more();) {
    switch (in.tag()) {
      case length_tag<w::kPaymentFieldNumber>:
        payment.take(in.bytes());
        break;
      case length_tag<w::kPaysForFieldNumber>:
        put_once(out.pays_for, take_order(in.bytes()));
        break;
      case length_tag<w::kReferenceFieldNumber>:
        out.reference = in.bytes();
        break;
      default:
        wire_reader::refuse_field();
    }
  }
  out.payment = payment.get();
  return out;
}

payout_settled take_paid_out(std::string_view bytes) {
  using w = wire::PayoutSettled;
  auto out = payout_settled{};
  auto payment = about_payment{};
  auto number = std::uint32_t{0};
  for (auto in = wire_reader{bytes}; in.more();) {
    switch (in.tag()) {
      case length_tag<w::kPaymentFieldNumber>:
        payment.take(in.bytes());
        break;
      case varint_tag<w::kNumberFieldNumber>:
        number = in.uint32();
        break;
      case varint_tag<w::kAmountFieldNumber>:
        out.amount = minor_units{in.int64()};
        break;
      case length_tag<w::kReferenceFieldNumber>:
        out.reference = in.bytes();
        break;
      case fixed64_tag<w::kStaffFieldNumber>:
        out.staff = account_id{in.fixed64()};
        break;
      default:
        wire_reader::refuse_field();
    }
  }
  out.payment = payment.get();
  out.number = narrow<std::uint16_t>(number);
  return out;
}

payments_forgotten take_forgotten(std::string_view bytes) {
  auto out = payments_forgotten{};
  for (auto in = wire_reader{bytes}; in.more();) {
    if (in.tag() != length_tag<wire::PaymentsForgotten::kPaymentsFieldNumber>) {
      wire_reader::refuse_field();
    }
    out.payments.push_back(take_payment(in.bytes()));
  }
  return out;
}

balance_changed take_balance(std::string_view bytes) {
  using w = wire::BalanceChanged;
  auto out = balance_changed{};
  auto money = std::string_view{};
  for (auto in = wire_reader{bytes}; in.more();) {
    switch (in.tag()) {
      case fixed64_tag<w::kAccountFieldNumber>:
        out.account = account_id{in.fixed64()};
        break;
      case length_tag<w::kCurrencyFieldNumber>:
        money = in.bytes();
        break;
      case varint_tag<w::kAmountFieldNumber>:
        out.amount = minor_units{in.int64()};
        break;
      case fixed64_tag<w::kStaffFieldNumber>:
        out.staff = account_id{in.fixed64()};
        break;
      default:
        wire_reader::refuse_field();
    }
  }
  out.money = take_currency(money);
  return out;
}

day_closed::line take_line(std::string_view bytes) {
  using w = wire::BookBalance;
  auto out = day_closed::line{};
  auto money = std::string_view{};
  auto account = std::uint32_t{0};
  for (auto in = wire_reader{bytes}; in.more();) {
    switch (in.tag()) {
      case length_tag<w::kCurrencyFieldNumber>:
        money = in.bytes();
        break;
      case varint_tag<w::kAccountFieldNumber>:
        account = in.uint32();
        break;
      case varint_tag<w::kBalanceFieldNumber>:
        out.balance = minor_units{in.int64()};
        break;
      default:
        wire_reader::refuse_field();
    }
  }
  out.money = take_currency(money);
  out.account = narrow<std::uint8_t>(account);
  return out;
}

day_closed take_day_closed(std::string_view bytes) {
  using w = wire::DayClosed;
  auto out = day_closed{};
  for (auto in = wire_reader{bytes}; in.more();) {
    switch (in.tag()) {
      case varint_tag<w::kDayFieldNumber>:
        out.day = service_day{in.sint32()};
        break;
      case length_tag<w::kBalancesFieldNumber>:
        out.balances.push_back(take_line(in.bytes()));
        break;
      default:
        wire_reader::refuse_field();
    }
  }
  return out;
}

}  // namespace

event take_money_moved(std::string_view bytes) {
  using w = wire::MoneyMoved;
  auto in = wire_reader{bytes};
  require(in.more(), "event: a kind that this release does not know");
  auto const tag = in.tag();
  auto const what = in.bytes();
  require(!in.more(), "event: of two kinds");
  switch (tag) {
    case length_tag<w::kBegunFieldNumber>:
      return take_begun(what);
    case length_tag<w::kReceivedFieldNumber>:
      return take_received(what);
    case length_tag<w::kEndedFieldNumber>:
      return payment_ended{take_payment(what)};
    case length_tag<w::kPaidOutFieldNumber>:
      return take_paid_out(what);
    case length_tag<w::kForgottenFieldNumber>:
      return take_forgotten(what);
    case length_tag<w::kBalanceFieldNumber>:
      return take_balance(what);
    case length_tag<w::kDayClosedFieldNumber>:
      return take_day_closed(what);
    default:
      wire_reader::refuse_field();
  }
}

}  // namespace chepiao
