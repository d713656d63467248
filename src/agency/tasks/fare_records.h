#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "agency/dispatch/ids.h"
#include "agency/dispatch/task.h"
#include "agency/tasks/told.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"

namespace chepiao {
class cipher;
}

namespace chepiao::bureau {

class reading_room;
class writer;

// The paper of a reported fare, for tickets that came without one.
inline constexpr auto kNoFareReported = std::string_view{"none"};

// A running task whose hold can pay for a booking at this server's host.
struct fare_hold {
  agency::task_id task{};
  account_id user{};
  agency::fine_units limit{};
};

// The fares of tasks: which task pays for a booking, and what was refunded. Any
// thread; functions that return a value read the disk.
class fare_records {
 public:
  fare_records(writer& w, reading_room& room, cipher const& seal)
      : writer_{w}, room_{room}, seal_{seal} {}

  // The task of this type under whose lease the terminal is paying for the booking; nothing if
  // there is none, another task has paid for the tickets, or several changes could be meant. Stores
  // `buyer` durably, so that the payment is found after a crash.
  void begin_payment(agency::terminal_id,
                     agency::task_type,
                     agency::locator,
                     account_id buyer,
                     told<std::optional<fare_hold>>);
  // The buyer given to begin_payment(); nothing if the task never tried to pay at this host.
  std::optional<account_id> buyer_of(agency::task_id) const;
  // What a terminal said that the tickets of a task in manual review cost.
  std::optional<agency::fine_units> reported_fare(agency::task_id) const;
  // Whether a terminal said of a task in manual review that it has issued the tickets.
  bool was_reported_issued(agency::task_id) const;
  // As credit_reported_refund, for a task that ended before a fare or surcharge was charged.
  // Credits only what it has not credited yet, and only to older tasks.
  void credit_late_refund(agency::task_id cancellation, agency::fine_units reported, told<void>);
  // The sum of the task's fare refunds from `since` on.
  agency::fine_units refunded(agency::task_id, instant since) const;

 private:
  writer& writer_;
  reading_room& room_;
  cipher const& seal_;
};

// What is left to refund of the fare that was paid for a cancellation's booking, and of the
// surcharges of its changes, oldest first.
struct refundable_fare {
  agency::task_id task{};
  account_id payer{};
  agency::fine_units amount{};
};
std::vector<refundable_fare> find_refundable_fares(writer&, agency::task_id cancellation);

// Credits the refund that a terminal of another host reports for a cancellation or a change, to the
// users who paid for the booking at that office, newest payment first. Returns the amount credited,
// which is at most what is left of the fare and of later surcharges. On the writer's thread, with
// the books up to date.
agency::fine_units credit_reported_refund(writer&,
                                          agency::task_id cancellation,
                                          agency::fine_units reported);

}  // namespace chepiao::bureau
