#include <algorithm>

#include "sales/event/decode_parts.h"
#include "sales/event/wire.h"
#include "sales/event/wire_read.h"

namespace chepiao {
namespace {

waiting_passenger take_passenger(std::string_view bytes) {
  using w = wire::WaitingPassenger;
  auto out = waiting_passenger{};
  auto type = std::uint32_t{0};
  for (auto in = wire_reader{bytes}; in.more();) {
    switch (in.tag()) {
      case fixed64_tag<w::kPassengerFieldNumber>:
        out.passenger = passenger_id{in.fixed64()};
        break;
      case fixed64_tag<w::kDocumentFieldNumber>:
        out.document = document_hash{in.fixed64()};
        break;
      case varint_tag<w::kTypeFieldNumber>:
        type = in.uint32();
        break;
      default:
        wire_reader::refuse_field();
    }
  }
  out.type = from_wire(type, passenger_type::disabled);
  return out;
}

minor_units take_amount(std::string_view bytes) {
  auto out = std::int64_t{0};
  for (auto in = wire_reader{bytes}; in.more();) {
    if (in.tag() != varint_tag<wire::Amount::kMinorFieldNumber>) {
      wire_reader::refuse_field();
    }
    out = in.int64();
  }
  return minor_units{out};
}

// As they are on the wire: the last of each counts, so ranges are checked last.
struct wide_wish {
  std::uint32_t place_class = 0;
  std::uint32_t from = 0;
  std::uint32_t to = 0;
  std::uint32_t standing = 0;
  std::uint32_t boards_after = 0;
  std::uint32_t rules = 0;
  about_departure departure;
};

berth_fare take_berth(std::string_view bytes) {
  using w = wire::BerthFare;
  auto out = berth_fare{};
  auto level = std::uint32_t{0};
  for (auto in = wire_reader{bytes}; in.more();) {
    switch (in.tag()) {
      case varint_tag<w::kLevelFieldNumber>:
        level = in.uint32();
        break;
      case varint_tag<w::kPublicPriceFieldNumber>:
        out.public_price = minor_units{in.int64()};
        break;
      case length_tag<w::kPricesFieldNumber>:
        out.prices.push_back(take_amount(in.bytes()));
        break;
      default:
        wire_reader::refuse_field();
    }
  }
  out.level = from_wire_or_first(level, berth_level::upper);
  return out;
}

added_trains take_added(std::string_view bytes) {
  using w = wire::AddedTrains;
  auto out = added_trains{};
  for (auto in = wire_reader{bytes}; in.more();) {
    switch (in.tag()) {
      case varint_tag<w::kKnownFieldNumber>:
        out.known = in.uint32();
        break;
      case varint_tag<w::kBeforeSFieldNumber>:
        out.before = seconds{in.int64()};
        break;
      case varint_tag<w::kMomentMsFieldNumber>:
        out.moment = from_ms(in.int64());
        break;
      default:
        wire_reader::refuse_field();
    }
  }
  return out;
}

void narrow_into(waiting_wish& out, wide_wish const& in) {
  require(in.standing <= 1, "event: neither yes nor no");
  out.departure = in.departure.get();
  out.place_class = narrow_id<place_class_id>(in.place_class);
  out.from = narrow_id<stop_index>(in.from);
  out.to = narrow_id<stop_index>(in.to);
  out.standing = in.standing == 1;
  out.boards_after = narrow<std::uint8_t>(in.boards_after);
  out.rules = narrow_id<rule_set_id>(in.rules);
}

waiting_wish take_wish(std::string_view bytes) {
  using w = wire::WaitingWish;
  auto out = waiting_wish{};
  auto wide = wide_wish{};
  for (auto in = wire_reader{bytes}; in.more();) {
    switch (in.tag()) {
      case length_tag<w::kDepartureFieldNumber>:
        wide.departure.take(in.bytes());
        break;
      case varint_tag<w::kPlaceClassFieldNumber>:
        wide.place_class = in.uint32();
        break;
      case varint_tag<w::kFromFieldNumber>:
        wide.from = in.uint32();
        break;
      case varint_tag<w::kToFieldNumber>:
        wide.to = in.uint32();
        break;
      case varint_tag<w::kStandingFieldNumber>:
        wide.standing = in.uint32();
        break;
      case varint_tag<w::kClosesAtMsFieldNumber>:
        out.closes_at = from_ms(in.int64());
        break;
      case length_tag<w::kPricesFieldNumber>:
        out.prices.push_back(take_amount(in.bytes()));
        break;
      case varint_tag<w::kBoardsAfterFieldNumber>:
        wide.boards_after = in.uint32();
        break;
      case varint_tag<w::kRulesFieldNumber>:
        wide.rules = in.uint32();
        break;
      case varint_tag<w::kPublicPriceFieldNumber>:
        out.public_price = minor_units{in.int64()};
        break;
      case length_tag<w::kBerthsFieldNumber>:
        out.berths.push_back(take_berth(in.bytes()));
        break;
      default:
        wire_reader::refuse_field();
    }
  }
  narrow_into(out, wide);
  return out;
}

order_widened take_order_widened(std::string_view bytes) {
  using w = wire::OrderWidened;
  auto out = order_widened{};
  auto order = about_order{};
  for (auto in = wire_reader{bytes}; in.more();) {
    switch (in.tag()) {
      case length_tag<w::kOrderFieldNumber>:
        order.take(in.bytes());
        break;
      case varint_tag<w::kKnownFieldNumber>:
        out.known = in.uint32();
        break;
      case length_tag<w::kWishesFieldNumber>:
        out.wishes.push_back(take_wish(in.bytes()));
        break;
      default:
        wire_reader::refuse_field();
    }
  }
  out.order = order.get();
  return out;
}

}  // namespace

currency take_currency(std::string_view text) {
  auto out = currency{};
  require(text.size() == out.code.size(), "event: a currency is three letters");
  std::copy(text.begin(), text.end(), out.code.begin());
  return out;
}

order_waitlisted take_order_waitlisted(std::string_view bytes) {
  using w = wire::OrderWaitlisted;
  auto out = order_waitlisted{};
  auto order = about_order{};
  auto money = std::string_view{};
  for (auto in = wire_reader{bytes}; in.more();) {
    switch (in.tag()) {
      case length_tag<w::kOrderFieldNumber>:
        order.take(in.bytes());
        break;
      case fixed64_tag<w::kAccountFieldNumber>:
        out.account = account_id{in.fixed64()};
        break;
      case length_tag<w::kCurrencyFieldNumber>:
        money = in.bytes();
        break;
      case varint_tag<w::kPayByMsFieldNumber>:
        out.pay_by = from_ms(in.int64());
        break;
      case varint_tag<w::kEndsAtMsFieldNumber>:
        out.ends_at = from_ms(in.int64());
        break;
      case varint_tag<w::kDepositFieldNumber>:
        out.deposit = minor_units{in.int64()};
        break;
      case length_tag<w::kPassengersFieldNumber>:
        out.passengers.push_back(take_passenger(in.bytes()));
        break;
      case length_tag<w::kWishesFieldNumber>:
        out.wishes.push_back(take_wish(in.bytes()));
        break;
      case length_tag<w::kAddedFieldNumber>:
        put_once(out.added, take_added(in.bytes()));
        break;
      case length_tag<w::kAdmittedFieldNumber>:
        put_once(out.admitted, take_admission(in.bytes()));
        break;
      default:
        wire_reader::refuse_field();
    }
  }
  out.order = order.get();
  out.money = take_currency(money);
  return out;
}

event take_waitlist_changed(std::string_view bytes) {
  using w = wire::WaitlistChanged;
  auto in = wire_reader{bytes};
  require(in.more(), "event: a kind that this release does not know");
  auto const tag = in.tag();
  auto out = event{};
  switch (tag) {
    case length_tag<w::kServedFieldNumber>:
      out = waitlist_served{take_departure(in.bytes())};
      break;
    case length_tag<w::kWidenedFieldNumber>:
      out = take_order_widened(in.bytes());
      break;
    default:
      wire_reader::refuse_field();
  }
  require(!in.more(), "event: of two kinds");
  return out;
}

order_granted take_order_granted(std::string_view bytes) {
  using w = wire::OrderGranted;
  auto out = order_granted{};
  auto order = about_order{};
  for (auto in = wire_reader{bytes}; in.more();) {
    switch (in.tag()) {
      case length_tag<w::kOrderFieldNumber>:
        order.take(in.bytes());
        break;
      case length_tag<w::kTicketsFieldNumber>:
        take_ticket(in.bytes(), out.tickets.emplace_back());
        break;
      case varint_tag<w::kReturnedFieldNumber>:
        out.returned = minor_units{in.int64()};
        break;
      default:
        wire_reader::refuse_field();
    }
  }
  out.order = order.get();
  return out;
}

}  // namespace chepiao
