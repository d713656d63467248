#include "retail/watch/wish_bytes.h"

#include "platform/base/bytes.h"
#include "proto/watch.pb.h"

namespace chepiao {
namespace {

using wire = watch::v1::WatchWish;

template <typename Field>
std::vector<std::string> texts_of(Field const& field) {
  return {field.begin(), field.end()};
}

void write(wire::Leg& out, watched_leg const& leg) {
  out.set_service(std::to_underlying(leg.departure.service));
  out.set_day(leg.departure.day.days);
  out.set_from(leg.from);
  out.set_to(leg.to);
  out.set_number(leg.number);
}

watched_leg read(wire::Leg const& in) {
  return {.departure = {service_id{in.service()}, {in.day()}},
          .from = in.from(),
          .to = in.to(),
          .number = in.number()};
}

passenger_ref read(wire::Passenger const& in) {
  auto out = passenger_ref{.passenger = passenger_id{in.id()},
                           .document = document_hash{in.document()},
                           .type = static_cast<passenger_type>(in.type()),
                           .on_lap = in.on_lap(),
                           .category = in.category(),
                           .pass = parse_order_id(in.pass())};
  for (auto const& each : in.extras()) {
    out.extras.push_back({each.code(), static_cast<std::uint8_t>(each.quantity())});
  }
  return out;
}

std::vector<std::byte> serialized(google::protobuf::MessageLite const& message) {
  auto bytes = std::vector<std::byte>(message.ByteSizeLong());
  message.SerializeToArray(bytes.data(), static_cast<int>(bytes.size()));
  return bytes;
}

}  // namespace

std::vector<std::byte> bytes_of(watch_wish const& wish) {
  auto out = wire{};
  for (auto const day : wish.days) {
    out.add_days(day.days);
  }
  for (auto const& way : wish.ways) {
    auto& added = *out.add_ways();
    added.set_from(way.from);
    added.set_to(way.to);
  }
  for (auto const& code : wish.classes) {
    out.add_classes(code);
  }
  for (auto const& number : wish.services) {
    out.add_services(number);
  }
  for (auto const& number : wish.not_services) {
    out.add_not_services(number);
  }
  for (auto const& who : wish.passengers) {
    auto& added = *out.add_passengers();
    added.set_id(std::to_underlying(who.passenger));
    added.set_document(std::to_underlying(who.document));
    added.set_type(std::to_underlying(who.type));
    added.set_category(who.category);
    added.set_on_lap(who.on_lap);
    if (who.pass) added.set_pass(to_text(*who.pass));
    for (auto const& each : who.extras) {
      auto& extra = *added.add_extras();
      extra.set_code(each.code);
      extra.set_quantity(each.quantity);
    }
  }
  out.set_standing(wish.standing);
  out.set_leaves_from_minute(static_cast<std::uint32_t>(wish.leaves_from_minute));
  out.set_leaves_until_minute(static_cast<std::uint32_t>(wish.leaves_until_minute));
  out.set_minutes_max(static_cast<std::uint32_t>(wish.minutes_max));
  out.set_price_max(count(wish.price_max));
  out.set_fewest(wish.fewest);
  out.set_only_tell(wish.only_tell);
  out.set_relay(wish.relay);
  out.set_longer(wish.longer);
  out.set_changes(wish.changes);
  out.set_waitlist(wish.waitlist);
  out.set_dry(wish.dry);
  out.set_seats(wish.seats);
  out.set_begins(wish.begins.time_since_epoch().count());
  for (auto const& each : wish.unmatched_services) {
    out.add_unmatched_services(each);
  }
  for (auto const& trip : wish.trips) {
    auto& added = *out.add_trips();
    write(*added.mutable_first(), trip.first);
    write(*added.mutable_then(), trip.then);
  }
  out.set_product(wish.product);
  out.set_promo_code(wish.promo_code);
  out.set_group(wish.group);
  out.set_asks_as(std::to_underlying(wish.asks_as));
  out.set_arrives_by_minute(static_cast<std::uint32_t>(wish.arrives_by_minute.value_or(-1) + 1));
  return serialized(out);
}

watch_wish wish_of_bytes(std::span<std::byte const> bytes) {
  auto in = wire{};
  if (!in.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()))) {
    throw corrupt_bytes{"a watch job's wish"};
  }
  auto out = watch_wish{.days = {},
                        .ways = {},
                        .classes = texts_of(in.classes()),
                        .standing = in.standing(),
                        .services = texts_of(in.services()),
                        .not_services = texts_of(in.not_services()),
                        .leaves_from_minute = static_cast<std::int32_t>(in.leaves_from_minute()),
                        .leaves_until_minute = static_cast<std::int32_t>(in.leaves_until_minute()),
                        .minutes_max = static_cast<std::int32_t>(in.minutes_max()),
                        .price_max = minor_units{in.price_max()},
                        .passengers = {},
                        .fewest = static_cast<std::uint8_t>(in.fewest()),
                        .only_tell = in.only_tell(),
                        .relay = in.relay(),
                        .longer = in.longer(),
                        .changes = in.changes(),
                        .waitlist = in.waitlist(),
                        .dry = in.dry(),
                        .group = in.group(),
                        .seats = in.seats(),
                        .begins = instant{milliseconds{in.begins()}},
                        .asks_as = watch_id{in.asks_as()},
                        .unmatched_services = texts_of(in.unmatched_services()),
                        .product = in.product(),
                        .promo_code = in.promo_code()};
  if (in.arrives_by_minute() != 0) {
    out.arrives_by_minute = static_cast<std::int32_t>(in.arrives_by_minute() - 1);
  }
  for (auto const day : in.days()) {
    out.days.push_back({day});
  }
  for (auto const& way : in.ways()) {
    out.ways.push_back({.from = way.from(), .to = way.to()});
  }
  for (auto const& who : in.passengers()) {
    out.passengers.push_back(read(who));
  }
  for (auto const& trip : in.trips()) {
    out.trips.push_back({.first = read(trip.first()), .then = read(trip.then())});
  }
  return out;
}

std::vector<std::byte> bytes_of(watch_progress const& progress) {
  auto out = watch::v1::WatchProgress{};
  for (auto const& who : progress.party) {
    auto& added = *out.add_party();
    added.set_status(std::to_underlying(who.has));
    if (who.order) added.set_order(to_text(*who.order));
    if (who.departure) added.set_departure(to_text(*who.departure));
  }
  for (auto const& train : progress.trains) {
    auto& added = *out.add_trains();
    added.set_departure(to_text(train.departure));
    added.set_delay_minutes(train.delay_minutes);
    added.set_cancelled(train.is_cancelled);
  }
  out.set_alert(progress.alert);
  return serialized(out);
}

watch_progress progress_of_bytes(std::span<std::byte const> bytes) {
  auto in = watch::v1::WatchProgress{};
  if (!in.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()))) {
    throw corrupt_bytes{"a watch job's progress"};
  }
  auto out = watch_progress{.alert = in.alert()};
  for (auto const& who : in.party()) {
    out.party.push_back({.has = static_cast<watched_passenger::status>(who.status()),
                         .order = parse_order_id(who.order()),
                         .departure = parse_departure_id(who.departure())});
  }
  for (auto const& train : in.trains()) {
    if (auto const id = parse_departure_id(train.departure())) {
      out.trains.push_back({*id, train.delay_minutes(), train.cancelled()});
    }
  }
  return out;
}

}  // namespace chepiao
