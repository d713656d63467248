#include "back_office/reports/order_states.h"

#include <span>

#include "platform/base/bytes.h"
#include "platform/db/values.h"

namespace chepiao::reports {
namespace {

void put_journey(byte_writer& out, journey_ref const& journey) {
  out.put(journey.departure.service);
  out.put(journey.departure.day.days);
  out.put(journey.from);
  out.put(journey.to);
  out.put(journey.pair);
}

journey_ref get_journey(byte_reader& in) {
  return {.departure = {in.get<service_id>(), {in.get<std::int32_t>()}},
          .from = in.get<stop_index>(),
          .to = in.get<stop_index>(),
          .pair = in.get<std::uint64_t>()};
}

void put_ticket_set(byte_writer& out, ticket_set const& tickets) {
  out.put(static_cast<std::uint32_t>(tickets.size()));
  for (auto const& part : tickets) {
    out.put(part.order.high);
    out.put(part.order.low);
    out.put(part.tickets);
  }
}

ticket_set get_ticket_set(byte_reader& in) {
  auto out = ticket_set(in.get<std::uint32_t>());
  for (auto& part : out) {
    part = {{in.get<std::uint64_t>(), in.get<std::uint64_t>()}, in.get<std::uint64_t>()};
  }
  return out;
}

void put_products(byte_writer& out, sold_products const& sold) {
  out.put(static_cast<std::uint16_t>(sold.lines.size()));
  if (!sold.lines.empty()) {
    out.put_text(sold.passenger);
  }
  for (auto const& line : sold.lines) {
    out.put(line.kind);
    out.put_text(line.code);
    out.put(line.amount);
  }
}

sold_products get_products(byte_reader& in) {
  auto out = sold_products{};
  out.lines.resize(in.get<std::uint16_t>());
  if (!out.lines.empty()) {
    out.passenger = in.get_text();
  }
  for (auto& line : out.lines) {
    line = {in.get<sold_kind>(), std::string{in.get_text()}, in.get<std::int64_t>()};
  }
  return out;
}

void put_payments(byte_writer& out, order_payments const& payments) {
  out.put(static_cast<std::uint32_t>(payments.parts().size()));
  for (auto const& part : payments.parts()) {
    out.put(part.is_voucher);
    out.put(part.left);
  }
}

order_payments get_payments(byte_reader& in) {
  auto out = order_payments{};
  for (auto left = in.get<std::uint32_t>(); left > 0; --left) {
    out.add({in.get<bool>(), in.get<std::int64_t>()});
  }
  return out;
}

std::vector<std::byte> encode_state(order_state const& order) {
  auto out = byte_writer{};
  out.reserve(64);
  for (auto const letter : order.money.code) {
    out.put(letter);
  }
  out.put(order.channel);
  out.put(order.method);
  out.put(order.sold_on.days);
  out.put(static_cast<std::uint8_t>(order.tickets.size()));
  for (auto const& ticket : order.tickets) {
    put_journey(out, ticket.journey);
    out.put(ticket.place_class);
    out.put(ticket.price);
    put_products(out, ticket.products);
  }
  put_products(out, order.card);
  put_payments(out, order.payments);
  out.put(order.replaces.has_value());
  if (order.replaces) {
    out.put(order.replaces->order.high);
    out.put(order.replaces->order.low);
    out.put(order.replaces->fee);
    out.put(order.replaces->difference_fee);
    out.put(order.replaces->keeps_places);
    out.put_blob(std::as_bytes(std::span{order.replaces->tickets}));
  }
  out.put(order.waits.has_value());
  if (order.waits) {
    put_journey(out, order.waits->first_choice);
    out.put(order.waits->passengers);
    out.put(order.waits->joined_on.has_value());
    out.put(order.waits->joined_on.value_or(service_day{}).days);
  }
  // The rest is left out for most orders.
  if (order.booking != order_id{} || !order.disrupted.empty()) {
    out.put(order.booking.high);
    out.put(order.booking.low);
    put_ticket_set(out, order.disrupted);
    put_ticket_set(out, order.replaces ? order.replaces->rebooks : ticket_set{});
  }
  return out.take();
}

order_state decode_state(std::span<std::byte const> bytes) {
  auto in = byte_reader{bytes};
  auto out = order_state{};
  for (auto& letter : out.money.code) {
    letter = in.get<char>();
  }
  out.channel = in.get<sales_channel>();
  out.method = in.get<payment_method>();
  out.sold_on = {in.get<std::int32_t>()};
  out.tickets.resize(in.get<std::uint8_t>());
  for (auto& ticket : out.tickets) {
    ticket = {get_journey(in), in.get<place_class_id>(), in.get<minor_units>(), get_products(in)};
  }
  out.card = get_products(in);
  out.payments = get_payments(in);
  if (in.get<bool>()) {
    auto change = exchange{.order = {in.get<std::uint64_t>(), in.get<std::uint64_t>()},
                           .tickets = {},
                           .fee = in.get<minor_units>(),
                           .difference_fee = in.get<minor_units>(),
                           .keeps_places = in.get<bool>()};
    for (auto const index : in.get_blob()) {
      change.tickets.push_back(std::to_integer<std::uint8_t>(index));
    }
    out.replaces = std::move(change);
  }
  if (in.get<bool>()) {
    auto request = order_state::waitlist_request{get_journey(in), in.get<std::uint16_t>(), {}};
    auto const has_joined = in.get<bool>();
    if (auto const day = service_day{in.get<std::int32_t>()}; has_joined) {
      request.joined_on = day;
    }
    out.waits = request;
  }
  if (!in.at_end()) {
    out.booking = {in.get<std::uint64_t>(), in.get<std::uint64_t>()};
    out.disrupted = get_ticket_set(in);
    if (auto rebooks = get_ticket_set(in); out.replaces) {
      out.replaces->rebooks = std::move(rebooks);
    }
  }
  return out;
}

}  // namespace

order_states::order_states(sql::connection& db)
    : select_{db.prepare("SELECT state FROM report_orders WHERE high = ? AND low = ?")},
      replace_{db.prepare("REPLACE INTO report_orders VALUES (?, ?, ?)")},
      delete_{db.prepare("DELETE FROM report_orders WHERE high = ? AND low = ?")} {}

order_state& order_states::add(order_id id) {
  auto const entry = cache_.try_emplace(id, cached{.state = {}, .may_be_stored = false}).first;
  return entry->second.state.emplace();
}

order_state* order_states::find(order_id id) {
  auto const [entry, is_new] = cache_.try_emplace(id);
  auto& state = entry->second.state;
  if (is_new) {
    if (fill(select_, id.high, id.low).step()) {
      state = decode_state(select_.blob(0));
    }
    select_.reset();
  }
  return state ? &*state : nullptr;
}

void order_states::erase(order_id id) {
  cache_[id].state.reset();
}

void order_states::flush() {
  for (auto const& [id, entry] : cache_) {
    if (entry.state) {
      auto const bytes = encode_state(*entry.state);
      fill(replace_, id.high, id.low, bytes).run();
    } else if (entry.may_be_stored) {
      fill(delete_, id.high, id.low).run();
    }
  }
  cache_.clear();
}

}  // namespace chepiao::reports
