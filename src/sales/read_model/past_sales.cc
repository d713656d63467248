#include "sales/read_model/past_sales.h"

#include <chrono>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "platform/db/open_database.h"
#include "sales/event/record.h"
#include "sales/read_model/order_schema.h"

namespace chepiao {
namespace {

constexpr auto kPastSales = R"sql(
SELECT s.*, i.form FROM (
  SELECT t.service, t.day, t.place_class, t.from_stop, t.to_stop,
         (r.day_start - o.created_at) / 3600000 AS hours, r.itinerary_no, count(*)
  FROM tickets t JOIN orders o USING (order_no) JOIN routes r ON r.route_no = t.route_no
  WHERE t.day BETWEEN ?1 AND ?2 AND t.service IN (SELECT value FROM json_each(?3))
    AND t.place = ?4 AND o.status = ?5 AND (o.refunded >> t.number) & 1 = 0
  GROUP BY t.route_no, t.place_class, t.from_stop, t.to_stop, hours) s
JOIN itineraries i USING (itinerary_no) ORDER BY s.service, s.itinerary_no
)sql";

}  // namespace

void visit_past_sales(std::filesystem::path const& data_folder,
                      std::span<service_id const> services,
                      service_day first,
                      service_day last,
                      std::function<void(sold_seats const&)> const& visit) {
  auto numbers = std::vector<std::uint32_t>{};
  for (auto const id : services) {
    numbers.push_back(std::to_underlying(id));
  }
  auto db = open_reader(data_folder / "store.db");
  auto rows = db.prepare(kPastSales);
  rows.bind(1, first.days)
      .bind(2, last.days)
      .bind(3, fmt::format("[{}]", fmt::join(numbers, ",")))
      .bind(4, std::to_underlying(ticket_place::seat))
      .bind(5, std::to_underlying(order_status::ticketed));
  auto run = itinerary{};
  auto run_number = std::int64_t{-1};
  while (rows.step()) {
    if (std::exchange(run_number, rows.integer(6)) != rows.integer(6)) {
      run = stored_itinerary(rows.blob(8));
    }
    auto const from = static_cast<std::size_t>(rows.integer(3));
    auto const to = static_cast<std::size_t>(rows.integer(4));
    if (from < to && to < run.stops.size()) {
      visit({.departure = {static_cast<service_id>(rows.integer(0)),
                           service_day{static_cast<std::int32_t>(rows.integer(1))}},
             .place_class = static_cast<place_class_id>(rows.integer(2)),
             .from = run.stops[from].station.id,
             .to = run.stops[to].station.id,
             .before_departure =
                 std::chrono::hours{rows.integer(5)} + seconds{run.stops.front().departs_s},
             .tickets = static_cast<std::uint32_t>(rows.integer(7))});
    }
  }
}

}  // namespace chepiao
