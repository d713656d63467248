#include <utility>

#include "sales/event/encode_parts.h"
#include "sales/event/wire.h"

namespace chepiao {
namespace {

void put(wire_writer& out, int field, waiting_passenger const& in) {
  using w = wire::WaitingPassenger;
  out.message(field, [&] {
    out.fixed64(w::kPassengerFieldNumber, std::to_underlying(in.passenger));
    out.fixed64(w::kDocumentFieldNumber, std::to_underlying(in.document));
    out.uint32(w::kTypeFieldNumber, to_wire(in.type));
  });
}

void put(wire_writer& out, int field, berth_fare const& in) {
  using w = wire::BerthFare;
  out.message(field, [&] {
    out.uint32(w::kLevelFieldNumber, std::to_underlying(in.level));
    out.int64(w::kPublicPriceFieldNumber, count(in.public_price));
    for (auto const price : in.prices) {
      put(out, w::kPricesFieldNumber, price);
    }
  });
}

void put(wire_writer& out, int field, added_trains const& in) {
  using w = wire::AddedTrains;
  out.message(field, [&] {
    out.uint32(w::kKnownFieldNumber, in.known);
    out.int64(w::kBeforeSFieldNumber, in.before.count());
    out.int64(w::kMomentMsFieldNumber, to_ms(in.moment));
  });
}

}  // namespace

void put(wire_writer& out, int field, waiting_wish const& in) {
  using w = wire::WaitingWish;
  out.message(field, [&] {
    put(out, w::kDepartureFieldNumber, in.departure);
    out.uint32(w::kPlaceClassFieldNumber, std::to_underlying(in.place_class));
    out.uint32(w::kFromFieldNumber, std::to_underlying(in.from));
    out.uint32(w::kToFieldNumber, std::to_underlying(in.to));
    out.uint32(w::kStandingFieldNumber, in.standing ? 1 : 0);
    out.int64(w::kClosesAtMsFieldNumber, to_ms(in.closes_at));
    for (auto const price : in.prices) {
      put(out, w::kPricesFieldNumber, price);
    }
    out.uint32(w::kBoardsAfterFieldNumber, in.boards_after);
    out.uint32(w::kRulesFieldNumber, std::to_underlying(in.rules));
    out.int64(w::kPublicPriceFieldNumber, count(in.public_price));
    for (auto const& berth : in.berths) {
      put(out, w::kBerthsFieldNumber, berth);
    }
    if (in.leg) {
      put(out, w::kLegFieldNumber, *in.leg);
    }
  });
}

void put_fields(wire_writer& out, order_waitlisted const& in) {
  using w = wire::OrderWaitlisted;
  put(out, w::kOrderFieldNumber, in.order);
  out.fixed64(w::kAccountFieldNumber, std::to_underlying(in.account));
  put(out, w::kCurrencyFieldNumber, in.money);
  out.int64(w::kPayByMsFieldNumber, to_ms(in.pay_by));
  out.int64(w::kEndsAtMsFieldNumber, to_ms(in.ends_at));
  out.int64(w::kDepositFieldNumber, count(in.deposit));
  for (auto const& who : in.passengers) {
    put(out, w::kPassengersFieldNumber, who);
  }
  for (auto const& wish : in.wishes) {
    put(out, w::kWishesFieldNumber, wish);
  }
  if (in.added) {
    put(out, w::kAddedFieldNumber, *in.added);
  }
  if (in.admitted) {
    put(out, w::kAdmittedFieldNumber, *in.admitted);
  }
}

void put_fields(wire_writer& out, order_granted const& in) {
  using w = wire::OrderGranted;
  put(out, w::kOrderFieldNumber, in.order);
  for (auto const& ticket : in.tickets) {
    put(out, w::kTicketsFieldNumber, ticket);
  }
  out.int64(w::kReturnedFieldNumber, count(in.returned));
}

void put_fields(wire_writer& out, waitlist_served const& in) {
  put(out, wire::WaitlistChanged::kServedFieldNumber, in.departure);
}

void put_fields(wire_writer& out, order_widened const& in) {
  using w = wire::OrderWidened;
  out.message(wire::WaitlistChanged::kWidenedFieldNumber, [&] {
    put(out, w::kOrderFieldNumber, in.order);
    out.uint32(w::kKnownFieldNumber, in.known);
    for (auto const& wish : in.wishes) {
      put(out, w::kWishesFieldNumber, wish);
    }
  });
}

}  // namespace chepiao
