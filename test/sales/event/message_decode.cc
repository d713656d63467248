#include <bit>
#include <cstring>
#include <limits>
#include <utility>

#include "platform/base/bytes.h"
#include "proto/event.pb.h"
#include "test/sales/event/message_codec.h"

namespace chepiao::test {
namespace {

ticket_mask take_mask(std::uint64_t first, std::string const& more) {
  if (more.size() > 24 || more.ends_with('\0')) {
    throw corrupt_bytes{"event: a malformed set of tickets"};
  }
  auto out = ticket_mask{};
  out.words[0] = first;
  for (auto i = std::size_t{0}; i < 8 * more.size(); ++i) {
    if ((static_cast<unsigned char>(more[i / 8]) >> i % 8 & 1U) != 0) out.add(64 + i);
  }
  return out;
}

namespace wire = events::v1;

template <typename Domain, typename Wire>
Domain from_wire(Wire value, Domain last) {
  auto const number = static_cast<int>(value) - 1;
  if (number < 0 || number > static_cast<int>(std::to_underlying(last))) {
    throw corrupt_bytes{"event: an enumerator that this release does not know"};
  }
  return static_cast<Domain>(number);
}

// A field added by a later release is a fact that this one cannot fold.
template <typename Message>
Message const& known(Message const& in) {
  if (!in.GetReflection()->GetUnknownFields(in).empty()) {
    throw corrupt_bytes{"event: a field that this release does not know"};
  }
  return in;
}

void require(bool holds, char const* what) {
  if (!holds) {
    throw corrupt_bytes{what};
  }
}

template <typename Small>
Small narrow(std::uint32_t value) {
  require(value <= std::numeric_limits<Small>::max(), "event: a number out of range");
  return static_cast<Small>(value);
}

template <typename Id>
Id narrow_id(std::uint32_t value) {
  return Id{narrow<std::underlying_type_t<Id>>(value)};
}

instant from_ms(std::int64_t ms) {
  return instant{milliseconds{ms}};
}

order_id take(bool present, wire::OrderId const& in) {
  require(present, "event: no order id");
  known(in);
  return {in.high(), in.low()};
}

departure_id take(bool present, wire::DepartureId const& in) {
  require(present, "event: no departure id");
  known(in);
  return {service_id{in.service()}, service_day{in.day()}};
}

command_identity take(wire::CommandIdentity const& in) {
  known(in);
  return {
      .id = {std::bit_cast<digest128>(message_halves{in.id_first(), in.id_last()})},
      .digest = std::bit_cast<digest128>(message_halves{in.digest_first(), in.digest_last()}),
  };
}

recorded_result take(wire::Result const& in) {
  known(in);
  return {
      .order = take(in.has_order(), in.order()),
      .status = from_wire(in.status(), order_status::changed),
      .refunded = take_mask(in.refunded(), in.more_refunded()),
  };
}

// Enumerators that came later are numbered alike, and one that is missing is the first.
template <typename Domain, typename Wire>
Domain from_wire_or_first(Wire value, Domain last) {
  auto const number = static_cast<int>(value);
  if (number < 0 || number > static_cast<int>(std::to_underlying(last))) {
    throw corrupt_bytes{"event: an enumerator that this release does not know"};
  }
  return static_cast<Domain>(number);
}

bool take_flag(std::uint32_t value) {
  require(value <= 1, "event: neither yes nor no");
  return value == 1;
}

template <typename Domain>
Domain take_enum(std::uint32_t value, Domain last) {
  require(value <= std::to_underlying(last),
          "event: an enumerator that this release does not know");
  return static_cast<Domain>(value);
}

coded_name take(wire::CodedName const& in) {
  known(in);
  return {in.code(), in.name_zh(), in.name_en()};
}

promo_share take(wire::PromoShare const& in) {
  auto const day = [](bool present, wire::DayBound const& bound) {
    return present ? std::optional{service_day{known(bound).day()}} : std::nullopt;
  };
  return {.code = known(in).code(),
          .percent_off = narrow<std::uint8_t>(in.percent_off()),
          .minimum_total = minor_units{in.minimum_total()},
          .first_travel_day = day(in.has_first_travel_day(), in.first_travel_day()),
          .last_travel_day = day(in.has_last_travel_day(), in.last_travel_day()),
          .amount = minor_units{in.amount()},
          .unused = minor_units{in.unused()}};
}

tax_rate take(bool present, wire::TaxRate const& in) {
  require(present && known(in).permille() >= 0 && in.permille() <= kTaxPermilleMax,
          "event: a tax rate out of range");
  return {in.country(), in.permille()};
}

sale_tax take(bool present, wire::SaleTax const& in) {
  if (!present) return {};
  auto out = sale_tax{.fees = take(known(in).has_fees(), in.fees())};
  for (auto const& line : in.lines()) {
    out.lines.push_back({take(known(line).has_rate(), line.rate()), minor_units{line.base()},
                         minor_units{line.tax()}, narrow<std::uint16_t>(line.item())});
  }
  return out;
}

shared_offer take(wire::TicketOffer const& in) {
  known(in);
  auto out = ticket_offer{.passenger = take(in.passenger()),
                          .counts_trips = take_flag(in.counts_trips()),
                          .product = take(in.product()),
                          .is_outside_contingent = take_flag(in.outside_contingent()),
                          .forfeit = minor_units{in.forfeit()}};
  for (auto const& unit : in.extras()) {
    out.extras.push_back({take(known(unit).name()),
                          take_enum(unit.category(), extra_category::seat_choice),
                          minor_units{unit.price()}});
  }
  for (auto const& each : in.discounts()) {
    out.discounts.push_back({take_enum(known(each).kind(), discount_kind::kept),
                             minor_units{each.amount()}, narrow<std::uint16_t>(each.bundle()),
                             narrow<std::uint8_t>(each.part()),
                             narrow<std::uint8_t>(each.parts_min()), minor_units{each.unused()}});
  }
  if (auto const& use = known(in.pass()); in.has_pass()) {
    out.pass = pass_use{take(use.has_pass(), use.pass()), take(use.name()), minor_units{use.fare()},
                        take_flag(use.takes_ride()), take_flag(use.test())};
  }
  if (in.has_promo()) {
    out.promo = take(in.promo());
  }
  out.tax = take(in.has_tax(), in.tax());
  return shared_offer{out};
}

std::vector<waiting_ticket> take(
    google::protobuf::RepeatedPtrField<wire::WaitingTicket> const& in) {
  auto out = std::vector<waiting_ticket>{};
  for (auto const& each : in) {
    out.push_back({narrow_id<rule_set_id>(known(each).rules()), take(each.offer())});
  }
  return out;
}

card_terms take(wire::CardTerms const& in) {
  auto const texts = [](auto const& list) {
    auto out = std::vector<std::string>{};
    for (auto const& each : list) {
      out.push_back(known(each).text());
    }
    return out;
  };
  require(known(in).has_scope(), "event: a card without its scope");
  auto const& scope = known(in.scope());
  return {.kind = from_wire(in.kind(), product_kind::gift_card),
          .name = take(in.name()),
          .price = minor_units{in.price()},
          .refundable_until = from_ms(in.refundable_until_ms()),
          .closes_at = from_ms(in.closes_at_ms()),
          .holder = passenger_id{in.holder()},
          .document = document_hash{in.document()},
          .first_day = service_day{in.first_day()},
          .last_day = service_day{in.last_day()},
          .rides = narrow<std::uint16_t>(in.rides()),
          .scope = {texts(scope.kinds()), texts(scope.numbers()), texts(scope.classes()),
                    texts(scope.stations())},
          .refund_fee_percent = narrow<std::uint8_t>(in.refund_fee_percent()),
          .holder_type = from_wire(in.holder_type(), passenger_type::disabled),
          .holder_category = take(in.holder_category()),
          .tax = take(in.has_tax(), in.tax())};
}

held_ticket take(wire::HeldTicket const& in) {
  known(in);
  auto const& terms = known(in.terms());
  return {
      .passenger = passenger_id{in.passenger()},
      .document = document_hash{in.document()},
      .type = from_wire(in.type(), passenger_type::disabled),
      .leg = narrow<std::uint8_t>(in.leg()),
      .departure = take(in.has_departure(), in.departure()),
      .place_class = narrow_id<place_class_id>(in.place_class()),
      .from = narrow_id<stop_index>(in.from()),
      .to = narrow_id<stop_index>(in.to()),
      .seat = narrow_id<seat_index>(in.seat()),
      .price = minor_units{in.price()},
      .coach = in.coach(),
      .label = in.label(),
      .place = from_wire_or_first(terms.place(), ticket_place::vacated),
      .boards_after = narrow<std::uint8_t>(terms.boards_after()),
      .public_price = minor_units{terms.public_price()},
      .rules = narrow_id<rule_set_id>(terms.rules()),
      .marks = narrow<std::uint8_t>(terms.marks()),
      .offer = take(in.offer()),
  };
}

departure_opened::class_stock take(wire::ClassStock const& in) {
  known(in);
  return {narrow_id<place_class_id>(in.place_class()), narrow<std::uint16_t>(in.seats()),
          narrow<std::uint16_t>(in.standing())};
}

template <typename Texts>
std::vector<std::string> take_texts(Texts const& in) {
  auto out = std::vector<std::string>{};
  for (auto const& each : in) {
    out.push_back(known(each).text());
  }
  return out;
}

station_facts take(bool present, wire::Station const& in) {
  require(present, "event: no station");
  return {station_id{known(in).id()}, in.code(), in.name(), in.name_en()};
}

dated_itinerary take(bool present, wire::Route const& in) {
  require(present, "event: no route");
  auto out =
      dated_itinerary{from_ms(known(in).day_start_ms()), {take_texts(in.numbers()), in.kind(), {}}};
  for (auto const& stop : in.stops()) {
    out.run.stops.push_back({take(known(stop).has_station(), stop.station()), stop.arrives_s(),
                             stop.departs_s(), stop.arrival_offset_s(), stop.departure_offset_s(),
                             !narrow<bool>(stop.no_boarding()),
                             !narrow<bool>(stop.no_alighting())});
  }
  return out;
}

leg_end take(bool present, wire::LegEnd const& in) {
  require(present, "event: a leg without an end");
  return {take(known(in).has_station(), in.station()), from_ms(in.at_ms()),
          seconds{in.utc_offset_s()}};
}

std::optional<leg_facts> take_leg(bool present, wire::Leg const& in) {
  if (!present) {
    return std::nullopt;
  }
  return leg_facts{take(known(in).has_departure(), in.departure()), take_texts(in.numbers()),
                   in.kind(), take(in.has_from(), in.from()), take(in.has_to(), in.to())};
}

departure_status take(bool present, wire::DepartureStatus const& in) {
  require(present, "event: no status");
  auto out =
      departure_status{{}, take_texts(known(in).platforms()), narrow<bool>(in.sales_closed())};
  for (auto const& delay : in.delays()) {
    out.delays_s.push_back(known(delay).seconds());
  }
  for (auto const& delay : in.arrival_delays()) {
    out.arrival_delays_s.push_back(known(delay).seconds());
  }
  for (auto const& each : in.skipped()) {
    out.skipped.push_back(stop_index{narrow<std::uint16_t>(known(each).stop())});
  }
  out.is_back_to_normal = narrow<bool>(in.back_to_normal());
  if (in.has_by_staff()) {
    auto& own = out.by_staff.emplace();
    for (auto const& delay : known(in.by_staff()).delays()) {
      own.delays_s.push_back(known(delay).seconds());
    }
    for (auto const& delay : in.by_staff().arrival_delays()) {
      own.arrival_delays_s.push_back(known(delay).seconds());
    }
    own.platforms = take_texts(in.by_staff().platforms());
  }
  for (auto const& each : in.reopened()) {
    out.reopened.push_back(stop_index{narrow<std::uint16_t>(known(each).stop())});
  }
  return out;
}

template <typename Wire>
std::vector<seat_block> take_blocks(Wire const& in) {
  auto out = std::vector<seat_block>{};
  for (auto const& each : in.blocks()) {
    out.push_back({narrow_id<place_class_id>(known(each).place_class()),
                   narrow_id<seat_index>(each.seat()), narrow_id<stop_index>(each.from()),
                   narrow_id<stop_index>(each.to()), each.coach(), each.label()});
  }
  return out;
}

departure_opened take(wire::DepartureOpened const& in) {
  known(in);
  auto out = departure_opened{
      .departure = take(in.has_departure(), in.departure()),
      .stops = narrow<std::uint16_t>(in.stops()),
      .layout = in.layout(),
      .classes = {},
      .closes_at = from_ms(in.closes_at_ms()),
  };
  if (in.has_route()) {
    out.route = take(true, in.route());
  }
  for (auto const& stock : in.classes()) {
    out.classes.push_back(take(stock));
  }
  return out;
}

currency take_currency(std::string const& text) {
  auto out = currency{};
  require(text.size() == out.code.size(), "event: a currency is three letters");
  std::copy(text.begin(), text.end(), out.code.begin());
  return out;
}

std::optional<hall_admission> take_admission(bool present, wire::Admission const& in) {
  known(in);
  return present ? std::optional{hall_admission{in.sale(), in.number()}} : std::nullopt;
}

ticket_set take(google::protobuf::RepeatedPtrField<wire::OrderTickets> const& in) {
  auto out = ticket_set{};
  for (auto const& part : in) {
    out.push_back({take(known(part).has_order(), part.order()),
                   take_mask(part.tickets(), part.more_tickets())});
  }
  return out;
}

order_reserved take(wire::OrderReserved const& in) {
  known(in);
  auto out = order_reserved{
      .order = take(in.has_order(), in.order()),
      .account = account_id{in.account()},
      .money = take_currency(in.currency()),
      .expires_at = from_ms(in.expires_at_ms()),
      .tickets = {},
      .replaces = {},
      .channel = from_wire_or_first(in.channel(), sales_channel::agency),
  };
  for (auto const& ticket : in.tickets()) {
    out.tickets.push_back(take(ticket));
  }
  if (in.has_replaces()) {
    auto const& old = known(in.replaces());
    out.replaces = exchange{.order = take(old.has_order(), old.order()),
                            .tickets = {old.tickets().begin(), old.tickets().end()},
                            .fee = minor_units{old.fee()},
                            .difference_fee = minor_units{old.difference_fee()},
                            .others = take(old.others()),
                            .rebooks = take(old.rebooks()),
                            .keeps_places = take_flag(old.keeps_places()),
                            .reclaimed = minor_units{old.reclaimed()},
                            .uncollected = minor_units{old.uncollected()},
                            .is_split = take_flag(old.split())};
  }
  out.admitted = take_admission(in.has_admitted(), in.admitted());
  out.accepted_terms = in.accepted_terms();
  if (in.has_promo()) {
    out.promo = promo_use{known(in.promo()).code(), minor_units{in.promo().discount()}};
  }
  return out;
}

promo_code_defined take(wire::PromoCodeDefined const& in) {
  known(in);
  auto const time = [](bool present, wire::TimeBound const& bound) {
    return present ? std::optional{from_ms(known(bound).at_ms())} : std::nullopt;
  };
  auto const day = [](bool present, wire::DayBound const& bound) {
    return present ? std::optional{service_day{known(bound).day()}} : std::nullopt;
  };
  return {.code = in.code(),
          .terms = {.percent_off = narrow<std::uint8_t>(in.percent_off()),
                    .amount_off = minor_units{in.amount_off()},
                    .money = take_currency(in.currency()),
                    .valid_from = time(in.has_valid_from(), in.valid_from()),
                    .valid_until = time(in.has_valid_until(), in.valid_until()),
                    .first_travel_day = day(in.has_first_travel_day(), in.first_travel_day()),
                    .last_travel_day = day(in.has_last_travel_day(), in.last_travel_day()),
                    .minimum_total = minor_units{in.minimum_total()},
                    .max_uses = in.max_uses(),
                    .max_uses_per_account = in.max_uses_per_account()},
          .enabled = narrow<bool>(in.enabled())};
}

payment_id take_payment(bool present, wire::OrderId const& in) {
  auto const id = take(present, in);
  return {id.high, id.low};
}

refund_route take(google::protobuf::RepeatedPtrField<wire::RefundPart> const& in) {
  auto out = refund_route{};
  for (auto const& part : in) {
    known(part);
    out.push_back({take_payment(part.has_payment(), part.payment()),
                   from_wire(part.method(), payment_method::voucher), part.tender(),
                   voucher_id{part.voucher()}, minor_units{part.amount()}});
  }
  return out;
}

order_recalled take(wire::OrderRecalled const& in) {
  known(in);
  auto out = order_recalled{.order = take(in.has_order(), in.order()),
                            .number = in.number(),
                            .request = in.request(),
                            .digest = in.digest(),
                            .account = account_id{in.account()},
                            .money = take_currency(in.currency()),
                            .channel = from_wire_or_first(in.channel(), sales_channel::agency),
                            .method = from_wire(in.method(), payment_method::voucher),
                            .sold_at = from_ms(in.sold_at_ms()),
                            .pass = in.has_pass() ? std::optional{take(in.pass())} : std::nullopt,
                            .gone = take_mask(in.gone(), in.more_gone()),
                            .fares = minor_units{in.fares()},
                            .fees = minor_units{in.fees()},
                            .stand_ins = take(in.stand_ins())};
  for (auto const& ticket : in.tickets()) {
    out.tickets.push_back(take(ticket));
  }
  return out;
}

order_cancelled take(wire::OrderCancelled const& in) {
  known(in);
  return {.order = take(in.has_order(), in.order()),
          .counted_on = service_day{in.counted_on()},
          .fifths = narrow<std::uint8_t>(in.fifths()),
          .cause = from_wire_or_first(in.cause(), refund_cause::disruption),
          .refunded_to = take(in.refunded_to())};
}

tickets_changed take(wire::TicketsChanged const& in) {
  known(in);
  return {.order = take(in.has_order(), in.order()),
          .credit = minor_units{in.credit()},
          .returned = minor_units{in.returned()},
          .cause = from_wire_or_first(in.cause(), refund_cause::disruption),
          .old_order = take(in.has_old_order(), in.old_order()),
          .others = take(in.others()),
          .refunded_to = take(in.refunded_to()),
          .retaken_code = in.retaken_code()};
}

waiting_wish take(wire::WaitingWish const& in) {
  known(in);
  require(in.standing() <= 1, "event: neither yes nor no");
  auto out = waiting_wish{
      .departure = take(in.has_departure(), in.departure()),
      .place_class = narrow_id<place_class_id>(in.place_class()),
      .from = narrow_id<stop_index>(in.from()),
      .to = narrow_id<stop_index>(in.to()),
      .standing = in.standing() == 1,
      .closes_at = from_ms(in.closes_at_ms()),
      .prices = {},
      .boards_after = narrow<std::uint8_t>(in.boards_after()),
      .rules = narrow_id<rule_set_id>(in.rules()),
      .public_price = minor_units{in.public_price()},
      .berths = {},
      .leg = take_leg(in.has_leg(), in.leg()),
      .discount = minor_units{in.discount()},
      .tickets = take(in.tickets()),
  };
  for (auto const& price : in.prices()) {
    out.prices.push_back(minor_units{known(price).minor()});
  }
  for (auto const& berth : in.berths()) {
    auto& part = out.berths.emplace_back();
    require(known(berth).level() <= std::to_underlying(berth_level::upper),
            "event: an enumerator that this release does not know");
    part.level = static_cast<berth_level>(berth.level());
    part.public_price = minor_units{berth.public_price()};
    part.tickets = take(berth.tickets());
    for (auto const& price : berth.prices()) {
      part.prices.push_back(minor_units{known(price).minor()});
    }
  }
  return out;
}

order_waitlisted take(wire::OrderWaitlisted const& in) {
  known(in);
  auto out = order_waitlisted{
      .order = take(in.has_order(), in.order()),
      .account = account_id{in.account()},
      .money = take_currency(in.currency()),
      .pay_by = from_ms(in.pay_by_ms()),
      .ends_at = from_ms(in.ends_at_ms()),
      .deposit = minor_units{in.deposit()},
      .passengers = {},
      .wishes = {},
  };
  for (auto const& who : in.passengers()) {
    known(who);
    out.passengers.push_back({.passenger = passenger_id{who.passenger()},
                              .document = document_hash{who.document()},
                              .type = from_wire(who.type(), passenger_type::disabled),
                              .offer = take(who.offer()),
                              .on_lap = take_flag(who.on_lap())});
  }
  out.accepted_terms = in.accepted_terms();
  if (in.has_promo()) {
    out.promo = promo_use{known(in.promo()).code(), minor_units{in.promo().discount()}};
  }
  for (auto const& wish : in.wishes()) {
    out.wishes.push_back(take(wish));
  }
  if (in.has_added()) {
    known(in.added());
    out.added = added_trains{.known = in.added().known(),
                             .before = seconds{in.added().before_s()},
                             .moment = from_ms(in.added().moment_ms())};
  }
  out.admitted = take_admission(in.has_admitted(), in.admitted());
  return out;
}

order_granted take(wire::OrderGranted const& in) {
  known(in);
  auto out = order_granted{.order = take(in.has_order(), in.order()),
                           .tickets = {},
                           .returned = minor_units{in.returned()},
                           .discount = minor_units{in.discount()},
                           .refunded_to = take(in.refunded_to())};
  for (auto const& ticket : in.tickets()) {
    out.tickets.push_back(take(ticket));
  }
  return out;
}

template <typename Wire>
std::vector<departure_id> take_replacements(Wire const& in) {
  auto out = std::vector<departure_id>{};
  for (auto const& other : in.replacements()) {
    out.push_back(take(true, other));
  }
  return out;
}

template <typename Wire>
std::vector<order_id> take_absent(Wire const& in) {
  auto out = std::vector<order_id>{};
  for (auto const& order : in.absent()) {
    out.push_back(take(true, order));
  }
  return out;
}

event take(departure_id departure, wire::Restocked const& in) {
  known(in);
  auto out = departure_restocked{.departure = departure,
                                 .formation = in.formation(),
                                 .layout = in.layout(),
                                 .classes = {},
                                 .places = {},
                                 .replacements = take_replacements(in),
                                 .blocks = take_blocks(in),
                                 .keeps_tickets = narrow<bool>(in.keeps_tickets()),
                                 .at = narrow_id<stop_index>(in.at()),
                                 .absent = take_absent(in)};
  for (auto const& stock : in.classes()) {
    out.classes.push_back(take(stock));
  }
  for (auto const& place : in.places()) {
    known(place);
    out.places.push_back({.order = take(place.has_order(), place.order()),
                          .ticket = narrow<std::uint8_t>(place.ticket()),
                          .place = from_wire_or_first(place.place(), ticket_place::vacated),
                          .seat = narrow_id<seat_index>(place.seat()),
                          .coach = place.coach(),
                          .label = place.label(),
                          .former_coach = place.former_coach(),
                          .former_label = place.former_label()});
  }
  return out;
}

event take(departure_id departure, wire::Revised const& in) {
  auto out = departure_revised{.departure = departure,
                               .successor = take(known(in).has_successor(), in.successor()),
                               .route = take(in.has_route(), in.route()),
                               .layout = in.layout(),
                               .classes = {},
                               .closes_at = from_ms(in.closes_at_ms()),
                               .formation = in.formation(),
                               .runs_from = narrow_id<stop_index>(in.runs_from()),
                               .runs_to = narrow_id<stop_index>(in.runs_to()),
                               .status = take(in.has_status(), in.status()),
                               .blocks = take_blocks(in),
                               .tickets = {},
                               .wishes = {},
                               .replacements = take_replacements(in)};
  for (auto const& stock : in.classes()) {
    out.classes.push_back(take(stock));
  }
  for (auto const& t : in.tickets()) {
    out.tickets.push_back({take(known(t).has_order(), t.order()), narrow<std::uint8_t>(t.ticket()),
                           from_wire_or_first(t.place(), ticket_place::vacated),
                           narrow_id<stop_index>(t.from()), narrow_id<stop_index>(t.to()),
                           narrow<std::uint8_t>(t.boards_after()), narrow_id<seat_index>(t.seat()),
                           t.coach(), t.label(), t.former_coach(), t.former_label()});
  }
  for (auto const& w : in.wishes()) {
    require(known(w).has_becomes(), "event: no wish");
    out.wishes.push_back(
        {take(w.has_order(), w.order()), narrow<std::uint16_t>(w.wish()), take(w.becomes())});
  }
  return out;
}

event take(wire::CatalogChanged const& in) {
  auto const version = catalog_version{known(in).version()};
  if (in.has_followed()) {
    known(in.followed());
    return catalog_followed{version};
  }
  require(in.has_activated(), "event: a kind that this release does not know");
  auto const& one = known(in.activated());
  auto out = catalog_activated{
      version, {}, from_wire_or_first(one.on_conflict(), conflict_policy::refund)};
  require(one.digest().size() == out.digest.size(), "event: a digest is 32 bytes");
  std::memcpy(out.digest.data(), one.digest().data(), out.digest.size());
  return out;
}

order_affected take(wire::OrderAffected const& in) {
  return {.order = take(known(in).has_order(), in.order()),
          .change = from_wire_or_first(in.change(), order_change::running_again),
          .tickets = {in.tickets().begin(), in.tickets().end()},
          .fee_free = {in.fee_free().begin(), in.fee_free().end()},
          .notifies = narrow<bool>(in.notifies()),
          .delay = seconds{in.delay_s()},
          .alternative = take_leg(in.has_alternative(), in.alternative()),
          .is_lasting = narrow<bool>(in.lasting()),
          .is_kept = narrow<bool>(in.kept()),
          .pay_by = from_ms(in.pay_by_ms())};
}

event take(departure_id departure, wire::SeatsBlocked const& in) {
  auto out = seats_blocked{departure, take_blocks(known(in))};
  for (auto const& each : in.coaches()) {
    auto& coach = out.coaches.emplace_back();
    coach.coach = known(each).coach();
    for (auto const& at : each.leaving()) coach.leaving.push_back(station_id{known(at).number()});
    coach.released = take_texts(each.released());
  }
  return out;
}

event take(wire::DepartureChanged const& in) {
  known(in);
  auto const departure = take(in.has_departure(), in.departure());
  switch (in.how_case()) {
    case wire::DepartureChanged::kCancelled:
      known(in.cancelled());
      return departure_cancelled{departure, take_replacements(in.cancelled()),
                                 narrow<bool>(in.cancelled().withdrawn()),
                                 narrow<bool>(in.cancelled().keeps_tickets()),
                                 take_absent(in.cancelled())};
    case wire::DepartureChanged::kDescribed:
      return departure_described{departure, take(true, in.described())};
    case wire::DepartureChanged::kRevised:
      return take(departure, in.revised());
    case wire::DepartureChanged::kStatus:
      return departure_status_set{departure, take(true, in.status())};
    case wire::DepartureChanged::kBlocked:
      return take(departure, in.blocked());
    case wire::DepartureChanged::kShortened:
      known(in.shortened());
      return departure_shortened{departure, narrow_id<stop_index>(in.shortened().from()),
                                 narrow_id<stop_index>(in.shortened().to()),
                                 take_replacements(in.shortened()),
                                 narrow<bool>(in.shortened().keeps_tickets()),
                                 take_absent(in.shortened())};
    case wire::DepartureChanged::kServed:
      known(in.served());
      return disruption_served{departure};
    case wire::DepartureChanged::kRestocked:
      return take(departure, in.restocked());
    case wire::DepartureChanged::kCheckedIn: {
      auto const& one = known(in.checked_in());
      return ticket_checked_in{.departure = departure,
                               .order = take(one.has_order(), one.order()),
                               .ticket = narrow<std::uint8_t>(one.ticket()),
                               .seen_at = from_ms(one.seen_at_ms()),
                               .staff = account_id{one.staff()}};
    }
    case wire::DepartureChanged::kCheckInUndone: {
      auto const& one = known(in.check_in_undone());
      return check_in_undone{.departure = departure,
                             .order = take(one.has_order(), one.order()),
                             .ticket = narrow<std::uint8_t>(one.ticket()),
                             .staff = account_id{one.staff()}};
    }
    case wire::DepartureChanged::HOW_NOT_SET:
      break;
  }
  throw corrupt_bytes{"event: a kind that this release does not know"};
}

event take(wire::WaitlistChanged const& in) {
  known(in);
  switch (in.what_case()) {
    case wire::WaitlistChanged::kServed:
      return waitlist_served{take(true, in.served())};
    case wire::WaitlistChanged::kWidened: {
      auto const& widened = known(in.widened());
      auto out = order_widened{.order = take(widened.has_order(), widened.order()),
                               .known = widened.known(),
                               .wishes = {}};
      for (auto const& wish : widened.wishes()) {
        out.wishes.push_back(take(wish));
      }
      return out;
    }
    case wire::WaitlistChanged::WHAT_NOT_SET:
      break;
  }
  throw corrupt_bytes{"event: a kind that this release does not know"};
}

reversal take_reversal(auto const& one) {
  return {.kind = from_wire(one.kind(), reversal_kind::dispute),
          .state = from_wire(one.state(), reversal_state::cancelled),
          .reference = one.reference(),
          .amount = minor_units{one.amount()},
          .reason = one.reason(),
          .as_of = instant{milliseconds{one.as_of_ms()}},
          .payout = narrow<std::uint16_t>(one.payout())};
}

archived_payment take(wire::ArchivedPayment const& in) {
  known(in);
  auto row = payment_row{.order = take(in.has_order(), in.order()),
                         .account = account_id{in.account()},
                         .method = from_wire(in.method(), payment_method::balance),
                         .money = take_currency(in.currency()),
                         .amount = minor_units{in.amount()},
                         .begun_at = instant{milliseconds{in.begun_at_ms()}},
                         .last_at = instant{milliseconds{in.last_at_ms()}},
                         .state = from_wire(in.state(), payment_state::ended),
                         .reference = in.reference(),
                         .payouts = {},
                         .covered = minor_units{in.covered()}};
  if (in.has_pays_for()) {
    row.pays_for = take(true, in.pays_for());
  }
  for (auto const& one : in.payouts()) {
    known(one);
    row.payouts.push_back({.amount = minor_units{one.amount()},
                           .since = instant{milliseconds{one.since_ms()}},
                           .settled = narrow<bool>(one.settled()),
                           .outside_provider = narrow<bool>(one.outside_provider())});
  }
  for (auto const& one : in.reversals()) {
    row.reversals.push_back(take_reversal(known(one)));
  }
  return {.payment = take_payment(in.has_payment(), in.payment()),
          .row = row,
          .kept_until = instant{milliseconds{in.kept_until_ms()}}};
}

event take(wire::MoneyMoved const& in) {
  known(in);
  switch (in.what_case()) {
    case wire::MoneyMoved::kBegun: {
      auto const& one = known(in.begun());
      return payment_begun{.payment = take_payment(one.has_payment(), one.payment()),
                           .order = take(one.has_order(), one.order()),
                           .account = account_id{one.account()},
                           .method = from_wire(one.method(), payment_method::balance),
                           .money = take_currency(one.currency()),
                           .amount = minor_units{one.amount()},
                           .staff = account_id{one.staff()},
                           .tender = {one.tender(), one.tender_name()}};
    }
    case wire::MoneyMoved::kSaleVoided: {
      auto const& e = known(in.sale_voided());
      return sale_voided{take(e.has_order(), e.order()), account_id{e.account()},
                         account_id{e.staff()}, e.promo_code()};
    }
    case wire::MoneyMoved::kFeeReturned: {
      auto const& e = known(in.fee_returned());
      return fee_returned{
          take(e.has_order(), e.order()), minor_units{e.amount()}, account_id{e.staff()},
          from_wire_or_first(e.reason(), waiver_reason::other), take(e.refunded_to())};
    }
    case wire::MoneyMoved::kCompensated: {
      auto const& e = known(in.compensated());
      auto out = tickets_compensated{.order = take(e.has_order(), e.order()),
                                     .delay = seconds{e.delay_s()},
                                     .staff = account_id{e.staff()},
                                     .voucher = voucher_id{e.voucher()},
                                     .refunded_to = take(e.refunded_to())};
      for (auto const& each : e.tickets()) {
        out.tickets.push_back(
            {narrow<std::uint8_t>(known(each).index()), minor_units{each.amount()}});
      }
      return out;
    }
    case wire::MoneyMoved::kOrderRecalled:
      return take(in.order_recalled());
    case wire::MoneyMoved::kTenderCorrected: {
      auto const& e = known(in.tender_corrected());
      auto out = tender_corrected{.order = take(e.has_order(), e.order()),
                                  .number = e.number(),
                                  .request = e.request(),
                                  .digest = e.digest(),
                                  .staff = account_id{e.staff()},
                                  .drawer = account_id{e.drawer()},
                                  .money = take_currency(e.currency()),
                                  .amount = minor_units{e.amount()},
                                  .from = e.former_tender(),
                                  .to = {e.tender(), e.tender_name()}};
      for (auto const& id : e.payments()) {
        out.payments.push_back(take_payment(true, id));
      }
      return out;
    }
    case wire::MoneyMoved::kReceived: {
      auto const& one = known(in.received());
      auto out = payment_received{.payment = take_payment(one.has_payment(), one.payment()),
                                  .pays_for = {},
                                  .reference = one.reference(),
                                  .excess = minor_units{one.excess()}};
      if (one.has_pays_for()) {
        out.pays_for = take(true, one.pays_for());
      }
      return out;
    }
    case wire::MoneyMoved::kEnded:
      return payment_ended{take_payment(true, in.ended())};
    case wire::MoneyMoved::kPaidOut: {
      auto const& one = known(in.paid_out());
      return payout_settled{.payment = take_payment(one.has_payment(), one.payment()),
                            .number = narrow<std::uint16_t>(one.number()),
                            .amount = minor_units{one.amount()},
                            .reference = one.reference(),
                            .staff = account_id{one.staff()},
                            .covered = minor_units{one.covered()},
                            .outside_provider = narrow<bool>(one.outside_provider())};
    }
    case wire::MoneyMoved::kReversal: {
      auto const& one = known(in.reversal());
      return reversal_recorded{.payment = take_payment(one.has_payment(), one.payment()),
                               .what = take_reversal(one),
                               .reopens = narrow<bool>(one.reopens()),
                               .voucher = voucher_id{one.voucher()}};
    }
    case wire::MoneyMoved::kForgotten: {
      auto out = payments_forgotten{};
      for (auto const& one : known(in.forgotten()).payments()) {
        out.payments.push_back(take_payment(true, one));
      }
      return out;
    }
    case wire::MoneyMoved::kArchived: {
      auto out = payments_archived{.number = known(in.archived()).number(), .payments = {}};
      for (auto const& one : in.archived().payments()) {
        out.payments.push_back(take(one));
      }
      return out;
    }
    case wire::MoneyMoved::kRestored:
      return payment_restored{take(in.restored())};
    case wire::MoneyMoved::kDiscountReturned: {
      auto const& e = known(in.discount_returned());
      return discount_returned{take(e.has_order(), e.order()), minor_units{e.amount()},
                               from_wire_or_first(e.cause(), refund_cause::disruption),
                               voucher_id{e.voucher()}, take(e.refunded_to())};
    }
    case wire::MoneyMoved::kBalance: {
      auto const& one = known(in.balance());
      return balance_changed{.account = account_id{one.account()},
                             .money = take_currency(one.currency()),
                             .amount = minor_units{one.amount()},
                             .staff = account_id{one.staff()}};
    }
    case wire::MoneyMoved::kDayClosed: {
      auto const& one = known(in.day_closed());
      auto out = day_closed{.day = service_day{one.day()}, .balances = {}};
      for (auto const& line : one.balances()) {
        known(line);
        out.balances.push_back({.money = take_currency(line.currency()),
                                .account = narrow<std::uint8_t>(line.account()),
                                .balance = minor_units{line.balance()}});
      }
      return out;
    }
    case wire::MoneyMoved::WHAT_NOT_SET:
      break;
  }
  throw corrupt_bytes{"event: a kind that this release does not know"};
}

event take(wire::HallChanged const& in) {
  known(in);
  switch (in.how_case()) {
    case wire::HallChanged::kOpened: {
      auto const& one = known(in.opened());
      auto out = hall_opened{.sale = in.sale(),
                             .first_day = service_day{one.first_day()},
                             .last_day = service_day{one.last_day()},
                             .services = {},
                             .ends_at = from_ms(one.ends_at_ms())};
      for (auto const& service : one.services()) {
        out.services.push_back(service_id{known(service).number()});
      }
      return out;
    }
    case wire::HallChanged::kClosed:
      known(in.closed());
      return hall_closed{in.sale()};
    case wire::HallChanged::HOW_NOT_SET:
      break;
  }
  throw corrupt_bytes{"event: a kind that this release does not know"};
}

order_expired take(wire::OrderExpired const& in) {
  known(in);
  return {.order = take(in.has_order(), in.order()),
          .counted_on = service_day{in.counted_on()},
          .fifths = narrow<std::uint8_t>(in.fifths()),
          .refunded_to = take(in.refunded_to())};
}

payment_captured take(wire::PaymentCaptured const& in) {
  known(in);
  return {
      .order = take(in.has_order(), in.order()),
      .method = from_wire(in.method(), payment_method::voucher),
      .amount = minor_units{in.amount()},
      .is_test = in.test(),
      .is_opening = narrow<bool>(in.opening()),
      .announces_opening = narrow<bool>(in.announces_opening()),
  };
}

tickets_refunded take(wire::TicketsRefunded const& in) {
  known(in);
  return {
      .order = take(in.has_order(), in.order()),
      .tickets = {in.tickets().begin(), in.tickets().end()},
      .amount = minor_units{in.amount()},
      .fee = minor_units{in.fee()},
      .cause = from_wire_or_first(in.cause(), refund_cause::disruption),
      .staff = account_id{in.staff()},
      .reason = from_wire_or_first(in.reason(), waiver_reason::other),
      .voucher = voucher_id{in.voucher()},
      .reclaimed = minor_units{in.reclaimed()},
      .uncollected = minor_units{in.uncollected()},
      .refunded_to = take(in.refunded_to()),
      .is_partial = narrow<bool>(in.partial()),
      .returned_code = in.returned_code(),
  };
}

event take(wire::CardChanged const& in) {
  switch (known(in).what_case()) {
    case wire::CardChanged::kOrdered: {
      auto const& e = known(in.ordered());
      require(e.has_card(), "event: an order without its card");
      return card_ordered{take(e.has_order(), e.order()),
                          account_id{e.account()},
                          take_currency(e.currency()),
                          from_ms(e.expires_at_ms()),
                          from_wire_or_first(e.channel(), sales_channel::agency),
                          take(e.card()),
                          e.accepted_terms()};
    }
    case wire::CardChanged::kIssued: {
      auto const& e = known(in.issued());
      return card_issued{take(e.has_order(), e.order()), voucher_id{e.voucher()}};
    }
    case wire::CardChanged::kRefunded: {
      auto const& e = known(in.refunded());
      return card_refunded{
          take(e.has_order(), e.order()), minor_units{e.amount()},
          minor_units{e.fee()},           from_wire_or_first(e.cause(), refund_cause::disruption),
          account_id{e.staff()},          from_wire_or_first(e.reason(), waiver_reason::other),
          voucher_id{e.voucher()},        take(e.refunded_to())};
    }
    case wire::CardChanged::kClosed:
      return card_closed{take(true, in.closed())};
    case wire::CardChanged::kVoucherRedeemed: {
      auto const& e = known(in.voucher_redeemed());
      auto const payment = take(e.has_payment(), e.payment());
      return voucher_redeemed{take(e.has_order(), e.order()),
                              voucher_id{e.voucher()},
                              {payment.high, payment.low},
                              take_currency(e.currency()),
                              minor_units{e.amount()}};
    }
    case wire::CardChanged::kVoucherAdjusted: {
      auto const& e = known(in.voucher_adjusted());
      return voucher_adjusted{voucher_id{e.voucher()}, take_currency(e.currency()),
                              minor_units{e.amount()}, account_id{e.staff()},
                              narrow<bool>(e.is_final()), narrow<bool>(e.opening())};
    }
    case wire::CardChanged::WHAT_NOT_SET:
      break;
  }
  throw corrupt_bytes{"event: a kind that this release does not know"};
}

departure_closed take(wire::DepartureClosed const& in) {
  known(in);
  return {.departure = take(in.has_departure(), in.departure())};
}

orders_settled take(wire::OrdersSettled const& in) {
  known(in);
  auto out = orders_settled{};
  for (auto const& order : in.orders()) {
    out.orders.push_back(take(true, order));
  }
  return out;
}

// An event that says no more than which order it is about.
template <typename Domain, typename Wire>
Domain take_order_event(Wire const& in) {
  known(in);
  return {.order = take(in.has_order(), in.order())};
}

event take(wire::Event const& in) {
  known(in);
  switch (in.kind_case()) {
    case wire::Event::kDepartureOpened:
      return take(in.departure_opened());
    case wire::Event::kOrderReserved:
      return take(in.order_reserved());
    case wire::Event::kOrderCancelled:
      return take(in.order_cancelled());
    case wire::Event::kOrderExpired:
      return take(in.order_expired());
    case wire::Event::kPaymentCaptured:
      return take(in.payment_captured());
    case wire::Event::kOrderTicketed:
      return take_order_event<order_ticketed>(in.order_ticketed());
    case wire::Event::kTicketsRefunded:
      return take(in.tickets_refunded());
    case wire::Event::kKeysForgotten:
      return keys_forgotten{.up_to = from_ms(known(in.keys_forgotten()).up_to_ms())};
    case wire::Event::kDepartureClosed:
      return take(in.departure_closed());
    case wire::Event::kOrdersSettled:
      return take(in.orders_settled());
    case wire::Event::kTicketsChanged:
      return take(in.tickets_changed());
    case wire::Event::kOrderWaitlisted:
      return take(in.order_waitlisted());
    case wire::Event::kOrderGranted:
      return take(in.order_granted());
    case wire::Event::kWaitlistChanged:
      return take(in.waitlist_changed());
    case wire::Event::kDepartureChanged:
      return take(in.departure_changed());
    case wire::Event::kMoneyMoved:
      return take(in.money_moved());
    case wire::Event::kHallChanged:
      return take(in.hall_changed());
    case wire::Event::kCatalogChanged:
      return take(in.catalog_changed());
    case wire::Event::kOrderAffected:
      return take(in.order_affected());
    case wire::Event::kPromoCodeDefined:
      return take(in.promo_code_defined());
    case wire::Event::kCardChanged:
      return take(in.card_changed());
    case wire::Event::kStudentTripsForgotten:
      return student_trips_forgotten{service_day{known(in.student_trips_forgotten()).before()}};
    case wire::Event::KIND_NOT_SET:
      break;
  }
  throw corrupt_bytes{"event: a kind that this release does not know"};
}

record take(wire::Record const& in) {
  known(in);
  auto out = record{.at = from_ms(in.at_ms()), .identity = {}, .result = {}, .events = {}};
  if (in.has_identity()) {
    out.identity = take(in.identity());
  }
  if (in.has_result()) {
    out.result = take(in.result());
  }
  for (auto const& happened : in.events()) {
    out.events.push_back(take(happened));
  }
  return out;
}

}  // namespace

std::vector<record> decode_messages(std::span<std::byte const> bytes) {
  require(!bytes.empty(), "event: empty batch");
  require(bytes.front() == std::byte{1}, "event: a format that this release does not know");
  auto batch = wire::Batch{};
  require(batch.ParseFromArray(bytes.data() + 1, static_cast<int>(bytes.size() - 1)),
          "event: damaged batch");
  known(batch);
  auto out = std::vector<record>{};
  for (auto const& one : batch.records()) {
    out.push_back(take(one));
  }
  return out;
}

}  // namespace chepiao::test
