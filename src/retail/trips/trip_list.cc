#include "retail/trips/trip_list.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <iterator>
#include <set>
#include <stdexcept>
#include <string>
#include <utility>

#include "platform/db/open_database.h"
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

// An order that may be upcoming, judged by day: the exact times are inside the stored routes. The
// limit keeps those that sort first.
struct trip_candidate {
  bool is_paid = false;
  // Rides that began before yesterday are nearly always over.
  bool began_before_yesterday = false;
  std::optional<std::int64_t> first_day;
  order_id order;

  friend auto operator<=>(trip_candidate const&, trip_candidate const&) = default;
};

std::optional<trip_candidate> candidate_of(order_record const& order, std::chrono::days today) {
  if (order.status == order_status::cancelled || order.status == order_status::expired) {
    return std::nullopt;
  }
  auto first_day = std::optional<std::int64_t>{};
  for (auto i = std::size_t{0}; i < order.tickets.size(); ++i) {
    auto const& ticket = order.tickets[i];
    auto const day = std::int64_t{ticket.held.departure.day.days} + ticket.held.boards_after;
    auto const is_gone = order.refunded.has(i);
    if (day >= (today - kLongestRide).count() && (ticket.not_run || !is_gone)) {
      first_day = std::min(first_day.value_or(day), day);
    }
  }
  if (!order.card.empty() && order.status == order_status::ticketed) {
    auto const last_day = stored_card(order.card).last_day.days;  // 1970 for a gift card
    if (last_day >= today.count() - 1) first_day = last_day;
  }
  auto const is_paid = order.status != order_status::init && order.status != order_status::reserved;
  if (!first_day && is_paid && order.status != order_status::paid) {
    return std::nullopt;
  }
  return trip_candidate{.is_paid = is_paid,
                        .began_before_yesterday = first_day && *first_day < today.count() - 1,
                        .first_day = first_day,
                        .order = order.id};
}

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
    auto const is_gone = order.refunded.has(i);
    auto const is_changed = order.changed.has(i);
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

bool is_usable_pass(card_view const& card, instant now) {
  auto const& terms = card.terms;
  return terms.kind == product_kind::pass && now < terms.refundable_until &&
         (terms.rides == 0 || card.rides_used < terms.rides);
}

std::optional<instant> next_departure(stored_order const& order, instant now) {
  if (order.status == order_status::cancelled || order.status == order_status::expired) {
    return std::nullopt;
  }
  if (order.waits_for && order.tickets.empty()) {
    return first_wanted_departure(*order.waits_for);
  }
  if (order.card && order.status == order_status::ticketed) {
    auto const ends = order.card->terms.refundable_until;
    return is_usable_pass(*order.card, now) ? std::optional{ends} : std::nullopt;
  }
  auto const next = next_ticket_departure(order, now);
  return next || !is_unpaid(order) ? next : std::optional{now};
}

trip_list::trip_list(order_store& orders, std::filesystem::path const& data_folder)
    : orders_{orders}, db_{open_reader(data_folder / "store.db")}, rows_{db_} {}

std::vector<stored_order> trip_list::candidates(account_id account, instant now) {
  auto const today = std::chrono::floor<std::chrono::days>(now.time_since_epoch());
  auto soonest = std::set<trip_candidate>{};
  {
    auto const lock = std::scoped_lock{mutex_};
    auto const snapshot = rows_.snapshot();
    rows_.visit_back_from(rows_.latest_of(account), [&](order_record const& order) {
      if (auto const candidate = candidate_of(order, today)) {
        soonest.insert(*candidate);
      }
      if (std::ssize(soonest) > kUpcomingMax) {
        soonest.erase(std::prev(soonest.end()));
      }
      return true;
    });
  }
  auto found = std::vector<stored_order>{};
  for (auto const& candidate : soonest) {
    if (auto order = orders_.find(candidate.order)) {
      found.push_back(*std::move(order));
    }
  }
  return found;
}

order_page trip_list::upcoming(
    account_id account, instant now, std::string_view cursor, std::size_t limit, trip_unit unit) {
  auto const after =
      cursor.empty() ? sort_key{.departs_ms = -1, .order = {}} : parse_cursor(cursor);
  auto orders = candidates(account, now);
  auto sorted = std::vector<std::pair<sort_key, std::size_t>>{};
  for (auto i = std::size_t{0}; i < orders.size(); ++i) {
    if (auto const departs = next_departure(orders[i], now)) {
      auto const key =
          sort_key{.departs_ms = is_unpaid(orders[i]) ? 0 : departs->time_since_epoch().count(),
                   .order = orders[i].order};
      sorted.emplace_back(key, i);
    }
  }
  std::ranges::sort(sorted);
  auto page = order_page{};
  auto bookings = std::set<order_id>{};
  auto last = after;
  for (auto const& [key, index] : sorted) {
    auto const is_repeat =
        unit == trip_unit::booking && !bookings.insert(orders[index].booking).second;
    if (is_repeat || key <= after) {
      continue;
    }
    if (page.orders.size() == limit) {
      page.next = cursor_of(last);
      break;
    }
    last = key;
    page.orders.push_back(std::move(orders[index]));
  }
  return page;
}

order_page trip_list::past(
    account_id account, instant now, std::string_view cursor, std::size_t limit, trip_unit unit) {
  auto const is_past = [now](stored_order const& order) { return !next_departure(order, now); };
  auto const begins_past_booking = [&](stored_order const& order) {
    return order.booking == order.order &&
           std::ranges::all_of(orders_.find_booking(order.order).value().orders, is_past);
  };
  auto page = order_page{.orders = {}, .next = std::string{cursor}};
  for (auto scans = 0; page.next && scans < kScanPagesMax; ++scans) {
    auto scanned = orders_.orders_of(account, *page.next, kScanPageSize);
    for (auto& order : scanned.orders) {
      if (!is_past(order) || (unit == trip_unit::booking && !begins_past_booking(order))) {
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
