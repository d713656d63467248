#include "sales/read_model/past_sales.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <unordered_set>
#include <utility>

#include "platform/base/check.h"
#include "platform/base/presale.h"
#include "platform/db/open_database.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"
#include "sales/read_model/order_record.h"
#include "sales/read_model/order_schema.h"

namespace chepiao {
namespace {

// With a margin for a ticket that was moved to a later service day.
constexpr auto kSoldAheadMax = std::chrono::days{kPresaleDaysMax + 2};

struct past_route {
  instant day_start{};
  std::int64_t itinerary_no = 0;
};

// Sales that are counted together, sorted so that each itinerary is read once.
struct past_sale_group {
  service_id service{};
  std::int64_t itinerary_no = 0;
  std::int64_t route_no = 0;
  service_day day;
  place_class_id place_class{};
  stop_index from{};
  stop_index to{};
  std::chrono::hours before_day_start{};

  friend auto operator<=>(past_sale_group const&, past_sale_group const&) = default;
};

std::map<std::int64_t, past_route> routes_between(sql::connection& db,
                                                  std::span<service_id const> services,
                                                  service_day first,
                                                  service_day last) {
  auto const wanted = std::unordered_set<service_id>{services.begin(), services.end()};
  auto rows = db.prepare(
      "SELECT day_start, itinerary_no, service, route_no FROM routes"
      " WHERE day BETWEEN ? AND ? AND itinerary_no IS NOT NULL");
  auto out = std::map<std::int64_t, past_route>{};
  for (fill(rows, first.days, last.days); rows.step();) {
    if (wanted.contains(value_at<service_id>(rows, 2))) {
      auto& route = out[rows.integer(3)];
      read_row(rows, route.day_start, route.itinerary_no);
    }
  }
  return out;
}

// Orders are numbered in the order in which they were made.
std::int64_t first_order_since(sql::connection& db, instant since) {
  auto low = std::int64_t{1};
  auto high = std::stoll(db.query_text("SELECT ifnull(max(order_no), 0) + 1 FROM orders"));
  auto probe = db.prepare("SELECT form FROM orders WHERE order_no >= ? ORDER BY order_no LIMIT 1");
  for (auto order = order_record{}; low < high; probe.reset()) {
    auto const middle = low + (high - low) / 2;
    CHECK(fill(probe, middle).step());
    unpack_order(probe.blob(0), order);
    if (order.created_at < since) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  return low;
}

std::map<past_sale_group, std::uint32_t> count_sales_on(
    sql::connection& db, std::map<std::int64_t, past_route> const& routes) {
  auto out = std::map<past_sale_group, std::uint32_t>{};
  if (routes.empty()) {
    return out;
  }
  auto first_day = instant::max();
  for (auto const& [number, route] : routes) {
    first_day = std::min(first_day, route.day_start);
  }
  auto rows = db.prepare("SELECT form FROM orders WHERE order_no >= ?");
  fill(rows, first_order_since(db, first_day - kSoldAheadMax));
  for (auto order = order_record{}; rows.step();) {
    unpack_order(rows.blob(0), order);
    for (auto i = std::size_t{0}; i < order.tickets.size(); ++i) {
      auto const& held = order.tickets[i].held;
      auto const route = routes.find(order.tickets[i].route_no);
      if (route == routes.end() || order.status != order_status::ticketed ||
          held.place != ticket_place::seat || order.refunded.has(i)) {
        continue;
      }
      ++out[{.service = held.departure.service,
             .itinerary_no = route->second.itinerary_no,
             .route_no = route->first,
             .day = held.departure.day,
             .place_class = held.place_class,
             .from = held.from,
             .to = held.to,
             .before_day_start = std::chrono::duration_cast<std::chrono::hours>(
                 route->second.day_start - order.created_at)}];
    }
  }
  return out;
}

}  // namespace

void visit_past_sales(std::filesystem::path const& data_folder,
                      std::span<service_id const> services,
                      service_day first,
                      service_day last,
                      std::function<void(sold_seats const&)> const& visit) {
  auto db = open_reader(data_folder / "store.db");
  db.execute("BEGIN");  // routes and orders of the same commit
  auto const sales = count_sales_on(db, routes_between(db, services, first, last));
  auto form = db.prepare("SELECT form FROM itineraries WHERE itinerary_no = ?");
  auto run = itinerary{};
  auto run_number = std::int64_t{-1};
  for (auto const& [group, tickets] : sales) {
    if (std::exchange(run_number, group.itinerary_no) != group.itinerary_no) {
      auto const reset = reset_after{form};
      run = fill(form, run_number).step() ? stored_itinerary(form.blob(0)) : itinerary{};
    }
    auto const from = std::size_t{std::to_underlying(group.from)};
    auto const to = std::size_t{std::to_underlying(group.to)};
    if (from < to && to < run.stops.size()) {
      visit({.departure = {group.service, group.day},
             .place_class = group.place_class,
             .from = run.stops[from].station.id,
             .to = run.stops[to].station.id,
             .before_departure = group.before_day_start + seconds{run.stops.front().departs_s},
             .tickets = tickets});
    }
  }
}

}  // namespace chepiao
