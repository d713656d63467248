#include <optional>
#include <utility>

#include "sales/event/decode_parts.h"
#include "sales/event/wire.h"
#include "sales/event/wire_read.h"

namespace chepiao {
namespace {

void take_cancelled(std::string_view bytes, departure_cancelled& out) {
  for (auto in = wire_reader{bytes}; in.more();) {
    if (in.tag() != length_tag<wire::Cancelled::kReplacementsFieldNumber>) {
      wire_reader::refuse_field();
    }
    out.replacements.push_back(take_departure(in.bytes()));
  }
}

void take_shortened(std::string_view bytes, departure_shortened& out) {
  using w = wire::Shortened;
  auto from = std::uint32_t{0};
  auto to = std::uint32_t{0};
  for (auto in = wire_reader{bytes}; in.more();) {
    switch (in.tag()) {
      case varint_tag<w::kFromFieldNumber>:
        from = in.uint32();
        break;
      case varint_tag<w::kToFieldNumber>:
        to = in.uint32();
        break;
      case length_tag<w::kReplacementsFieldNumber>:
        out.replacements.push_back(take_departure(in.bytes()));
        break;
      default:
        wire_reader::refuse_field();
    }
  }
  out.from = narrow_id<stop_index>(from);
  out.to = narrow_id<stop_index>(to);
}

departure_restocked::new_place take_new_place(std::string_view bytes) {
  using w = wire::NewPlace;
  auto out = departure_restocked::new_place{};
  auto order = about_order{};
  auto ticket = std::uint32_t{0};
  auto place = std::uint32_t{0};
  auto seat = std::uint32_t{0};
  for (auto in = wire_reader{bytes}; in.more();) {
    switch (in.tag()) {
      case length_tag<w::kOrderFieldNumber>:
        order.take(in.bytes());
        break;
      case varint_tag<w::kTicketFieldNumber>:
        ticket = in.uint32();
        break;
      case varint_tag<w::kPlaceFieldNumber>:
        place = in.uint32();
        break;
      case varint_tag<w::kSeatFieldNumber>:
        seat = in.uint32();
        break;
      case length_tag<w::kCoachFieldNumber>:
        out.coach = in.bytes();
        break;
      case length_tag<w::kLabelFieldNumber>:
        out.label = in.bytes();
        break;
      default:
        wire_reader::refuse_field();
    }
  }
  out.order = order.get();
  out.ticket = narrow<std::uint8_t>(ticket);
  out.place = from_wire_or_first(place, ticket_place::none);
  out.seat = narrow_id<seat_index>(seat);
  return out;
}

void take_restocked(std::string_view bytes, departure_restocked& out) {
  using w = wire::Restocked;
  for (auto in = wire_reader{bytes}; in.more();) {
    switch (in.tag()) {
      case length_tag<w::kFormationFieldNumber>:
        out.formation = in.bytes();
        break;
      case fixed64_tag<w::kLayoutFieldNumber>:
        out.layout = in.fixed64();
        break;
      case length_tag<w::kClassesFieldNumber>:
        out.classes.push_back(take_stock(in.bytes()));
        break;
      case length_tag<w::kPlacesFieldNumber>:
        out.places.push_back(take_new_place(in.bytes()));
        break;
      case length_tag<w::kReplacementsFieldNumber>:
        out.replacements.push_back(take_departure(in.bytes()));
        break;
      default:
        wire_reader::refuse_field();
    }
  }
}

void take_checked_in(std::string_view bytes, ticket_checked_in& out) {
  using w = wire::CheckedIn;
  auto order = about_order{};
  auto ticket = std::uint32_t{0};
  for (auto in = wire_reader{bytes}; in.more();) {
    switch (in.tag()) {
      case length_tag<w::kOrderFieldNumber>:
        order.take(in.bytes());
        break;
      case varint_tag<w::kTicketFieldNumber>:
        ticket = in.uint32();
        break;
      case varint_tag<w::kSeenAtMsFieldNumber>:
        out.seen_at = from_ms(in.int64());
        break;
      case fixed64_tag<w::kStaffFieldNumber>:
        out.staff = account_id{in.fixed64()};
        break;
      default:
        wire_reader::refuse_field();
    }
  }
  out.order = order.get();
  out.ticket = narrow<std::uint8_t>(ticket);
}

event take_how(std::uint32_t tag, std::string_view bytes, departure_id departure) {
  using w = wire::DepartureChanged;
  switch (tag) {
    case length_tag<w::kCancelledFieldNumber>: {
      auto out = departure_cancelled{.departure = departure, .replacements = {}};
      take_cancelled(bytes, out);
      return out;
    }
    case length_tag<w::kShortenedFieldNumber>: {
      auto out =
          departure_shortened{.departure = departure, .from = {}, .to = {}, .replacements = {}};
      take_shortened(bytes, out);
      return out;
    }
    case length_tag<w::kRestockedFieldNumber>: {
      auto out = departure_restocked{};
      out.departure = departure;
      take_restocked(bytes, out);
      return out;
    }
    case length_tag<w::kCheckedInFieldNumber>: {
      auto out = ticket_checked_in{.departure = departure, .order = {}};
      take_checked_in(bytes, out);
      return out;
    }
    default: {
      auto in = wire_reader{bytes};
      if (in.more()) {
        wire_reader::refuse_field();
      }
      return disruption_served{departure};
    }
  }
}

}  // namespace

event take_departure_changed(std::string_view bytes) {
  using w = wire::DepartureChanged;
  auto departure = about_departure{};
  auto how = std::optional<std::pair<std::uint32_t, std::string_view>>{};
  for (auto in = wire_reader{bytes}; in.more();) {
    auto const tag = in.tag();
    switch (tag) {
      case length_tag<w::kDepartureFieldNumber>:
        departure.take(in.bytes());
        break;
      case length_tag<w::kCancelledFieldNumber>:
      case length_tag<w::kShortenedFieldNumber>:
      case length_tag<w::kServedFieldNumber>:
      case length_tag<w::kRestockedFieldNumber>:
      case length_tag<w::kCheckedInFieldNumber>:
        put_once(how, std::pair{tag, in.bytes()});
        break;
      default:
        wire_reader::refuse_field();
    }
  }
  require(how.has_value(), "event: a kind that this release does not know");
  return take_how(how->first, how->second, departure.get());
}

}  // namespace chepiao
