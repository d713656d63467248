#include "back_office/departure_board/board_orders.h"

#include <algorithm>
#include <cstddef>
#include <span>
#include <utility>

#include "platform/base/bytes.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"
#include "sales/read_model/order_schema.h"

namespace chepiao {
namespace {

constexpr auto kFindBoardOrder = "SELECT form FROM board_orders WHERE id = ?";

void put_departure(byte_writer& out, departure_id id) {
  out.put(id.service);
  out.put(id.day.days);
}

departure_id get_departure(byte_reader& in) {
  auto const service = in.get<service_id>();
  return {service, service_day{in.get<std::int32_t>()}};
}

std::vector<std::byte> encode_board_order(board_order const& order) {
  auto out = byte_writer{};
  out.reserve(32);
  out.put(order.is_paid);
  out.put(order.borrows_places);
  out.put(order.passengers);
  out.put(static_cast<std::uint8_t>(order.tickets.size()));
  for (auto const& each : order.tickets) {
    put_departure(out, each.departure);
    out.put(each.place_class);
    out.put(each.place);
    out.put(each.from);
    out.put(each.to);
    out.put(each.is_gone);
  }
  out.put(static_cast<std::uint8_t>(order.gives_back.size()));
  out.put_bytes(std::as_bytes(std::span{order.gives_back}));
  if (!order.wishes.empty()) {
    out.put(std::int64_t{order.paid_at.time_since_epoch().count()});
  }
  for (auto const& each : order.wishes) {
    put_departure(out, each.departure);
    out.put(each.is_counted);
  }
  return out.take();
}

board_order decode_board_order(std::span<std::byte const> form) {
  auto in = byte_reader{form};
  auto out = board_order{.is_paid = in.get<bool>(), .borrows_places = in.get<bool>()};
  out.passengers = in.get<std::uint8_t>();
  out.tickets.resize(in.get<std::uint8_t>());
  for (auto& each : out.tickets) {
    each = {.departure = get_departure(in),
            .place_class = in.get<place_class_id>(),
            .place = in.get<ticket_place>(),
            .from = in.get<stop_index>(),
            .to = in.get<stop_index>(),
            .is_gone = in.get<bool>()};
  }
  out.gives_back.resize(in.get<std::uint8_t>());
  for (auto& each : out.gives_back) {
    each = in.get<std::uint8_t>();
  }
  if (!in.at_end()) {
    out.paid_at = instant{milliseconds{in.get<std::int64_t>()}};
  }
  while (!in.at_end()) {
    out.wishes.push_back({.departure = get_departure(in), .is_counted = in.get<bool>()});
  }
  return out;
}

std::optional<board_order> read_board_order(sql::statement& query, order_id id) {
  auto const key = key_of(id);
  auto const reset = reset_after{query};
  return fill(query, key).step() ? std::optional{decode_board_order(query.blob(0))} : std::nullopt;
}

}  // namespace

std::optional<board_order> find_board_order(sql::connection& reporting, order_id id) {
  auto query = reporting.prepare(kFindBoardOrder);
  return read_board_order(query, id);
}

std::string_view board_orders::table() {
  return "-- Form 2\nCREATE TABLE board_orders (id BLOB PRIMARY KEY, form BLOB NOT NULL)"
         " STRICT, WITHOUT ROWID;\n";
}

board_orders::board_orders(sql::connection& db)
    : find_{db.prepare(kFindBoardOrder)},
      put_{db.prepare("INSERT OR REPLACE INTO board_orders VALUES (?, ?)")},
      erase_{db.prepare("DELETE FROM board_orders WHERE id = ?")} {}

board_order& board_orders::add(order_id id) {
  return changed_[id] = {};
}

board_order* board_orders::find(order_id id) {
  if (auto const cached = changed_.find(id); cached != changed_.end()) {
    return &cached->second;
  }
  auto stored = read_board_order(find_, id);
  return stored ? &(changed_[id] = *std::move(stored)) : nullptr;
}

void board_orders::erase(order_id id) {
  changed_.erase(id);
  auto const key = key_of(id);
  fill(erase_, key).run();
}

// In order of key, so that each page of the table is visited once.
void board_orders::flush() {
  auto sorted = std::vector<std::pair<order_id, board_order const*>>{};
  sorted.reserve(changed_.size());
  for (auto const& [id, order] : changed_) {
    sorted.emplace_back(id, &order);
  }
  std::ranges::sort(sorted);
  for (auto const& [id, order] : sorted) {
    auto const key = key_of(id);
    auto const form = encode_board_order(*order);
    fill(put_, key, form).run();
  }
  changed_.clear();
}

}  // namespace chepiao
