#include "retail/trips/trip_list.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <iterator>
#include <stdexcept>
#include <string>
#include <utility>

#include "platform/db/open_database.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"
#include "platform/text/scan.h"
#include "sales/command/expected_times.h"
#include "sales/read_model/order_schema.h"

namespace chepiao::trips {
namespace {

// The ticket is still needed at the exit gate, and not every delay is announced.
constexpr auto kAfterArrival = std::chrono::hours{2};
constexpr auto kLongestRide = std::chrono::days{9};
constexpr auto kLatestBookings = std::size_t{20};
constexpr auto kScanPageSize = std::size_t{100};
constexpr auto kScanPagesMax = 20;

// A superset of the upcoming orders, by day: the exact times are inside the stored routes.
constexpr auto kCandidatesQuery = R"sql(
SELECT id FROM (
  SELECT id, status, (SELECT min(day + boards_after) FROM tickets t
                      WHERE t.order_no = o.order_no AND day + boards_after >= ?2
                        AND (not_run OR (o.refunded >> number & 1) = 0)) AS first_day
  FROM orders o WHERE account = ?1 AND status NOT IN (?3, ?4))
WHERE first_day IS NOT NULL OR status IN (?5, ?6, ?7)
ORDER BY status IN (?5, ?6) DESC, first_day < ?8, first_day LIMIT ?9
)sql";

bool is_unpaid(stored_order const& order) {
  return order.status == order_status::init || order.status == order_status::reserved;
}

instant first_wanted_departure(order_waitlisted const& waiting) {
  auto first = instant::max();
  for (auto const& wish : waiting.wishes) {
    first = std::min(first, wish.leg ? wish.leg->from.at : wish.closes_at);
  }
  return first;
}

std::optional<instant> next_ticket_departure(stored_order const& order, instant now) {
  auto next = std::optional<instant>{};
  for (auto i = std::size_t{0}; i < order.routes.size(); ++i) {
    auto const& route = order.routes[i];
    auto const is_gone = (order.refunded >> i & 1U) != 0;
    auto const is_changed = (order.changed >> i & 1U) != 0;
    if (is_changed || (is_gone && !route.status.cancelled) ||
        expected_arrival(route) + kAfterArrival <= now) {
      continue;
    }
    next = std::min(next.value_or(instant::max()), route.current().from.at);
  }
  return next;
}

// An order's position in the list of upcoming trips. Its text form is the cursor.
struct sort_key {
  std::int64_t departs_ms = 0;  // 0 for an unpaid order
  order_id order;

  friend auto operator<=>(sort_key const&, sort_key const&) = default;
};

std::string cursor_of(sort_key const& key) {
  return std::to_string(key.departs_ms) + '.' + to_text(key.order);
}

sort_key parse_cursor(std::string_view cursor) {
  auto const dot = cursor.find('.');
  auto const departs = parse_integer<std::int64_t>(cursor.substr(0, dot));
  auto const order =
      dot == std::string_view::npos ? std::nullopt : parse_order_id(cursor.substr(dot + 1));
  if (!departs || !order) {
    throw std::invalid_argument{"not a cursor of this list"};
  }
  return {.departs_ms = *departs, .order = *order};
}

}  // namespace

std::optional<instant> next_departure(stored_order const& order, instant now) {
  if (order.status == order_status::cancelled || order.status == order_status::expired) {
    return std::nullopt;
  }
  if (order.waits_for && order.tickets.empty()) {
    return first_wanted_departure(*order.waits_for);
  }
  auto const next = next_ticket_departure(order, now);
  return next || !is_unpaid(order) ? next : std::optional{now};
}

trip_list::trip_list(order_store& orders, std::filesystem::path const& data_folder)
    : orders_{orders},
      db_{open_reader(data_folder / "store.db")},
      candidates_{db_.prepare(kCandidatesQuery)} {}

std::vector<stored_order> trip_list::candidates(account_id account, instant now) {
  auto const today = std::chrono::floor<std::chrono::days>(now.time_since_epoch());
  auto ids = std::vector<order_id>{};
  {
    auto const lock = std::scoped_lock{mutex_};
    auto const reset = reset_after{candidates_};
    // Rides that began before yesterday are nearly always over, so the limit drops them first.
    fill(candidates_, account, (today - kLongestRide).count(), order_status::cancelled,
         order_status::expired, order_status::init, order_status::reserved, order_status::paid,
         today.count() - 1, kUpcomingMax);
    while (candidates_.step()) {
      ids.push_back(order_of(candidates_.blob(0)));
    }
  }
  auto found = std::vector<stored_order>{};
  for (auto const id : ids) {
    if (auto order = orders_.find(id)) {
      found.push_back(*std::move(order));
    }
  }
  return found;
}

order_page trip_list::upcoming(account_id account,
                               instant now,
                               std::string_view cursor,
                               std::size_t limit) {
  auto const after =
      cursor.empty() ? sort_key{.departs_ms = -1, .order = {}} : parse_cursor(cursor);
  auto orders = candidates(account, now);
  auto sorted = std::vector<std::pair<sort_key, std::size_t>>{};
  for (auto i = std::size_t{0}; i < orders.size(); ++i) {
    if (auto const departs = next_departure(orders[i], now)) {
      auto const key =
          sort_key{.departs_ms = is_unpaid(orders[i]) ? 0 : departs->time_since_epoch().count(),
                   .order = orders[i].order};
      if (key > after) {
        sorted.emplace_back(key, i);
      }
    }
  }
  std::ranges::sort(sorted);
  auto page = order_page{};
  if (sorted.size() > limit) {
    sorted.resize(limit);
    page.next = cursor_of(sorted.back().first);
  }
  for (auto const& [key, index] : sorted) {
    page.orders.push_back(std::move(orders[index]));
  }
  return page;
}

order_page trip_list::past(account_id account,
                           instant now,
                           std::string_view cursor,
                           std::size_t limit) {
  auto page = order_page{.orders = {}, .next = std::string{cursor}};
  for (auto scans = 0; page.next && scans < kScanPagesMax; ++scans) {
    auto scanned = orders_.orders_of(account, *page.next, kScanPageSize);
    for (auto& order : scanned.orders) {
      if (next_departure(order, now)) {
        continue;
      }
      if (page.orders.size() == limit) {
        page.next = to_text(page.orders.back().order);
        return page;
      }
      page.orders.push_back(std::move(order));
    }
    page.next = std::move(scanned.next);
  }
  return page;
}

std::vector<stored_order> trip_list::current(account_id account, instant now) {
  auto orders = candidates(account, now);
  auto latest = orders_.orders_of(account, "", kLatestBookings);
  std::ranges::move(latest.orders, std::back_inserter(orders));
  return orders;
}

}  // namespace chepiao::trips
