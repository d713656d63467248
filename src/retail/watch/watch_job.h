#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/money.h"
#include "platform/base/service_day.h"
#include "retail/watch_rules/departure_window.h"
#include "sales/command/command.h"

namespace chepiao {

// Random, so that nobody guesses another's. Text form: 16 hex digits.
enum class watch_id : std::uint64_t {};

struct watched_way {
  std::string from;  // as resolve_place() reads it: a station, or all of a city
  std::string to;
  friend bool operator==(watched_way const&, watched_way const&) = default;
};

// A stretch of a departure; stations by their codes, which outlive a timetable.
struct watched_leg {
  departure_id departure;
  std::string from;
  std::string to;
  std::string number = {};  // to find the train under another service id; empty in release 0.1.0
  friend bool operator==(watched_leg const&, watched_leg const&) = default;
};
// A journey with one change of train.
struct watched_trip {
  watched_leg first;
  watched_leg then;
  friend bool operator==(watched_trip const&, watched_trip const&) = default;
};

// A journey that somebody wants, said once. Any of the days and ways will do. What is liked best is
// taken: by `services` where they are named, then by `classes`, then whatever leaves first.
struct watch_wish {
  std::vector<service_day> days;  // on which to get on
  std::vector<watched_way> ways;
  std::vector<std::string> classes;       // codes
  bool standing = false;                  // where no seats are left for all
  std::vector<std::string> services;      // only these numbers; none: any
  std::vector<std::string> not_services;  // none of these
  std::int32_t leaves_from_minute = 0;    // of the day, by the clock where one gets on
  std::int32_t leaves_until_minute = 24 * 60;
  std::int32_t minutes_max = 0;  // of the journey; 0: any
  minor_units price_max{};       // of an adult's ticket; 0: any
  std::vector<passenger_ref> passengers;
  std::uint8_t fewest = 0;  // buy for the first so many where there is no room for all; 0: for all
  bool only_tell = false;   // say that there are seats, and order nothing
  bool relay = false;       // seats may be changed on the way where none is free all of it
  bool longer = false;      // so will a ticket for more of the train's way, after all others
  bool changes = false;     // so will a change of train, on one of the trips, after all others
  bool waitlist = false;    // join the waitlist, for all, where nothing is to be had
  bool dry = false;         // do everything but the order itself, once
  std::vector<watched_trip> trips = {};  // by trips_of()
  std::string group = {};                // of the account's jobs; one order is enough for all of it
  std::string seats = {};                // which are liked best, as parse_seat_wish() reads it
  instant begins{};                      // nothing is looked for before
  // Under whose key the job asks: that of the first of its group. 0: its own.
  watch_id asks_as{};
  // The match_tally's unmatched trains and exclusions when the job was created.
  std::vector<std::string> unmatched_services = {};
  std::string product = {};     // the code of a fare; empty: the default one
  std::string promo_code = {};  // normalized; empty: none
  std::optional<std::int32_t> arrives_by_minute = {};

  departure_window window() const {
    return {leaves_from_minute, leaves_until_minute, arrives_by_minute};
  }
  std::vector<service_day> boarding_days() const { return window().boarding_days(days); }
};

enum class watch_state : std::uint8_t {
  watching = 0,
  ordered = 1,  // for everybody who had no ticket
  told = 2,     // there were seats, and it was only to tell, or to try
  stopped = 3,  // by its owner, by another of its group, or because it cannot succeed
  over = 4,     // the last train has left
};

// Something that a job did or met.
struct watch_news {
  enum class step : std::uint8_t {
    begun,
    refused,
    ordered,
    told,
    stopped,
    over,
    superseded,    // another job of its group was first
    joined,        // the waitlist; it counts once the deposit is paid
    waited,        // in vain, and watches on
    left_waiting,  // stopped, but the deposit is paid: that order stays
    tried,         // could have ordered, and was only to try
  };

  instant at{};
  step what{};
  std::string why = {};  // the stable code of a refusal, or of the reason for a stop
  std::optional<departure_id> departure = {};
  std::string place_class = {};  // code
};

// Where a job is with the waitlist.
struct watch_waiting {
  std::optional<order_id> order = {};  // written down before it is asked for
  std::optional<order_id> last = {};   // the one before, which ended without seats
  instant not_before{};                // it joins again
};

// What one passenger of a job has.
struct watched_passenger {
  enum class status : std::uint8_t {
    waiting,
    ordered,   // by this job, which orders once for each passenger whatever becomes of that order
    pending,   // another order's unpaid hold or waitlist place
    ticketed,  // by another order
  };

  status has{};
  std::optional<order_id> order = {};  // none for a ticket that another account bought
  std::optional<departure_id> departure = {};
  friend bool operator==(watched_passenger const&, watched_passenger const&) = default;
};

// A late or cancelled train of a job.
struct disrupted_train {
  departure_id departure;
  std::int32_t delay_minutes = 0;
  bool is_cancelled = false;
  friend bool operator==(disrupted_train const&, disrupted_train const&) = default;
};

// What a job has learned of its passengers and trains.
struct watch_progress {
  std::vector<watched_passenger> party = {};  // by position in the wish; empty: all are waiting
  std::vector<disrupted_train> trains = {};
  std::string alert = {};  // the code of why no train will do for now, once the owner knows it
};

struct watch_job {
  watch_id id{};
  account_id account{};
  watch_wish wish;
  instant created_at{};
  watch_state state{};
  std::optional<order_id> order = {};  // the latest
  watch_waiting waits = {};
  std::vector<watch_news> news = {};  // the latest, the newest last
  watch_progress progress = {};
};

// Who asked earlier is served first.
using place_in_line = std::pair<instant, watch_id>;
inline place_in_line place_of(watch_job const& job) {
  return {job.created_at, job.id};
}

std::string to_text(watch_id);
// Nothing for a text of another form.
std::optional<watch_id> parse_watch_id(std::string_view);

}  // namespace chepiao
