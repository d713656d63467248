#include "server/wiring/reminder_module.h"

#include <algorithm>
#include <chrono>
#include <exception>
#include <stdexcept>
#include <utility>
#include <vector>

#include "back_office/departure_board/board.h"
#include "back_office/order_index/departure_orders.h"
#include "notify/outbox/outbox.h"
#include "notify/outbox/post_together.h"
#include "platform/base/failure.h"
#include "platform/db/values.h"
#include "server/wiring/back_office_module.h"
#include "server/wiring/notify_module.h"
#include "server/wiring/sales_modules.h"

namespace chepiao::app {
namespace {

bool calls_in(departure_record const& departure, reminder_window window) {
  for (auto at = std::size_t{0}; at + 1 < departure.route.run.stops.size(); ++at) {
    if (window.contains(departure.departs_at(static_cast<stop_index>(at)))) return true;
  }
  return false;
}

std::vector<departure_id> sold_departures_in(sql::connection& db,
                                             timetable const& schedule,
                                             reminder_window window) {
  constexpr auto kLongestRunDays = 7;
  auto out = std::vector<departure_id>{};
  auto row = db.prepare(
      "SELECT day, service FROM departures"
      " WHERE day BETWEEN ? AND ? AND tickets > 0 AND NOT is_closed");
  for (fill(row, schedule.today(window.after).days - kLongestRunDays,
            schedule.today(window.until).days + 1);
       row.step();) {
    auto& each = out.emplace_back();
    read_row(row, each.day.days, each.service);
  }
  std::erase_if(out, [&](departure_id id) {
    auto const departure = find_board_departure(db, schedule, id);
    return !departure || !calls_in(*departure, window);
  });
  return out;
}

instant reminded_until(back_office_db& records) {
  return records.read([](sql::connection& db) {
    auto row = db.prepare("SELECT at FROM reminded_until");
    return row.step() ? sql::value_at<instant>(row, 0) : instant{};
  });
}

void set_reminded_until(back_office_db& records, instant at) {
  records.write([&](sql::connection& db) {
    run_once(db, "DELETE FROM reminded_until");
    run_once(db, "INSERT INTO reminded_until VALUES (1, ?)", at);
  });
}

}  // namespace

reminder_module::reminder_module(module_environment const& env,
                                 read_model_module& read_model,
                                 back_office_module& back_office,
                                 identity const& accounts,
                                 notify_module& notify)
    : env_{env},
      read_model_{read_model},
      back_office_{back_office},
      accounts_{accounts},
      notify_{notify} {}

void reminder_module::start() {
  if (!env_.overrides.with_timers) return;
  worker_.start([this] {
    send_if_due();
    return milliseconds{1'000};
  });
}

void reminder_module::stop() {
  worker_.stop();
}

void reminder_module::send_if_due() {
  constexpr auto kInterval = seconds{60};
  // The clock may have been corrected.
  auto const left = next_run_ - env_.time.now();
  if ((left > seconds{0} && left <= kInterval) || env_.config.facts.read_only()) return;
  next_run_ = env_.time.now() + kInterval;
  try {
    send_reminders();
  } catch (std::exception const& e) {
    report_failure("sending reminders", e);
  }
}

std::set<order_id> reminder_module::bookings_leaving(timetable const& schedule,
                                                     reminder_window window) const {
  return back_office_.reporting.index.read([&](sql::connection& db) {
    auto out = std::set<order_id>{};
    for (auto const departure : sold_departures_in(db, schedule, window)) {
      for (auto const& each : orders_of_departure(db, departure)) {
        if (each.status != order_status::ticketed) continue;
        if (auto const order = read_model_.orders->find(each.order)) out.insert(order->booking);
      }
    }
    return out;
  });
}

// A failure is only logged, or one booking would hold up the reminders of all others.
std::optional<outbound::letter> reminder_module::reminder_of(order_id id,
                                                             catalog_snapshot const& catalog,
                                                             reminder_window window) const {
  try {
    auto const booking = read_model_.orders->find_booking(id);
    if (!booking) return std::nullopt;
    auto const to = notify_.mail_recipient(booking->orders.front().account,
                                           outbound::letter_kind::departure_reminder);
    return to ? reminder_email(accounts_, catalog, *booking, window, *to) : std::nullopt;
  } catch (std::exception const& e) {
    report_failure("writing a reminder", e);
    return std::nullopt;
  }
}

// A crash before the end sends the reminders of that run again.
void reminder_module::send_reminders() {
  constexpr auto kPostedAtOnce = std::size_t{64};
  auto const catalog = env_.catalog.current();
  auto const now = env_.time.now();
  if (catalog->limits.reminder == seconds{0} || notify_.mail() == nullptr) return;
  auto window = reminder_window{std::max(now, reminded_until(back_office_.records)),
                                now + catalog->limits.reminder};
  // After the setting was lowered, later bookings would get none. Some reminders now come again.
  if (window.after > window.until + std::chrono::minutes{30}) window.after = now;
  if (window.until <= window.after || !back_office_.reporting.index.catch_up()) return;
  auto emails = std::vector<outbound::letter>{};
  auto bookings = std::vector<order_id>{};
  auto const post = [&] {
    auto const posted = outbound::post_together(*notify_.mail(), std::exchange(emails, {}));
    for (auto i = std::size_t{0}; i < posted.size(); ++i) {
      if (posted[i]) reminded_.insert(bookings[i]);
    }
    bookings.clear();
    for (auto const& each : posted) {
      if (!each && is_temporary(each.error().code)) {
        throw std::runtime_error{std::string{row_of(each.error().code).wire_code}};
      }
    }
  };
  for (auto const id : bookings_leaving(catalog->schedule(), window)) {
    if (auto email = reminded_.contains(id) ? std::nullopt : reminder_of(id, *catalog, window)) {
      emails.push_back(*std::move(email));
      bookings.push_back(id);
    }
    if (emails.size() == kPostedAtOnce) post();
  }
  post();
  set_reminded_until(back_office_.records, window.until);
  reminded_.clear();
}

}  // namespace chepiao::app
