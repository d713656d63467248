#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <boost/json.hpp>

#include "agency/host/class_letters.h"
#include "agency/host/host.h"
#include "agency/host/numbers.h"
#include "agency/host/pnr.h"
#include "agency/host/pnr_booking.h"
#include "agency/host/pnr_records.h"
#include "agency/host/queue_records.h"
#include "agency/host/trouble.h"
#include "catalog/timetable/search.h"
#include "platform/base/instant.h"
#include "sales/command/command.h"
#include "sales/command/reply.h"
#include "sales/live_catalog/live_catalog.h"
#include "sales/live_catalog/ride.h"
#include "sales/offer/rules.h"

// What commands work on: a session's areas, and one turn of it.

namespace chepiao::host {

// What a command answers: all its lines, and the same as JSON.
struct page {
  std::vector<std::string> lines;
  boost::json::object data = {};
};
using answer = std::expected<page, trouble>;
template <typename T>
using asked = std::expected<T, trouble>;

// Seats that were sold from the availability, and are asked of the core at the end.
struct wanted_leg : ride {
  place_class_id place_class{};
  int seats = 1;
  bool stands = false;
  bool waits = false;  // on the waitlist
  std::string product = {};
};

// Which tickets a change gives up. An empty set leaves the choice open.
struct changed_tickets {
  std::set<std::size_t> people = {};
  std::set<std::size_t> segments = {};  // by pnr_segment::number
  std::vector<std::pair<ticket_id, std::string>> dropped_extras = {};

  bool drops(ticket_id ticket, std::string const& extra) const {
    return std::ranges::count(dropped_extras, std::pair{ticket, extra}) > 0;
  }
};

// The booking at hand: a new one, or one that was retrieved and what is to become of it.
struct draft {
  std::vector<wanted_leg> legs;           // of a new one, or of a change
  pnr_text text;                          // as it will be
  std::optional<pnr> saved = {};          // as it was retrieved
  std::optional<pnr_booking> booked = {};  // likewise
  std::vector<std::size_t> leaving = {};  // people whose tickets go back at the end
  std::vector<std::size_t> parting = {};  // people who get a PNR of their own at the end
  changed_tickets changing = {};
  std::string promo = {};
  std::optional<quoted_cost> quoted = {};
  bool is_rescheduled = false;  // a leg was retimed or dropped, and the agent has not been warned

  bool is_empty() const { return !saved && legs.empty() && text == pnr_text{}; }
  bool adds_extras() const {
    return std::ranges::any_of(text.people, [](person const& who) { return !who.extras.empty(); });
  }
  // Other trains or extras have been entered into a booking that exists.
  bool awaits_reissue() const {
    return saved && (!legs.empty() || !changing.dropped_extras.empty() || adds_extras());
  }
  bool is_changed() const {
    return saved ? text != saved->text || awaits_reissue() || !leaving.empty() || !parting.empty()
                 : !is_empty();
  }
};

// What was asked with AV, so that + and RA know where they go on from.
struct availability_question {
  std::string from;  // as it was typed
  std::string to;
  service_day day;
  char order = 'P';       // by departure; A: by arrival, E: by how long it takes
  int after = 0;          // minutes of the day
  std::string kind = {};  // "G"; empty: all
  bool only_free = false;
};

struct work_area {
  std::optional<agency::office_no> office = {};  // signed in for
  std::optional<availability_question> question = {};
  std::vector<ride> lines = {};  // of the last display
  draft work = {};
  std::optional<minor_units> priced = {};  // by PAT: what the party pays
  instant priced_at{};
  std::string queue = {};  // the one that is worked on, and what of it is on the screen
  std::int64_t queued = 0;
};

struct session_state {
  std::array<work_area, 5> areas;
  std::size_t current = 0;
  std::string key;                 // under which things are done once; empty: none
  std::vector<std::string> shown;  // the last screen, all pages of it
  std::size_t page = 0;            // which of them, from 0
  instant used_at{};
};

// What is done once under a key is done by one at a time.
class under_way {
 public:
  class place {
   public:
    place(under_way& all, digest128 const& what) : all_{&all}, what_{what} {}
    place(place&& other) noexcept : all_{std::exchange(other.all_, nullptr)}, what_{other.what_} {}
    place& operator=(place&&) = delete;
    ~place() {
      if (all_ != nullptr) {
        all_->end(what_);
      }
    }

   private:
    under_way* all_;
    digest128 what_;
  };

  // Nothing while somebody else does it.
  std::optional<place> begin(digest128 const& what) {
    auto const lock = std::lock_guard{mutex_};
    return what_.insert(what).second ? std::optional<place>{std::in_place, *this, what}
                                     : std::nullopt;
  }

 private:
  void end(digest128 const& what) {
    auto const lock = std::lock_guard{mutex_};
    what_.erase(what);
  }

  std::mutex mutex_;
  std::set<digest128> what_;
};

// The parts, with the catalog version that serves one command.
struct turn_parts : parts {
  explicit turn_parts(parts const& all) : parts{all} {}

  shared_catalog const version = catalog.current();
  timetable const& schedule = version->schedule();
  tariff const& prices = version->prices();
  sale_limits const& limits = version->limits;
  selling_rules const rules = rules_of(*version);
};

// One command of somebody.
struct turn {
  turn_parts const& with;
  under_way& doing;
  pnr_records& records;
  queue_records& queues;
  class_letters const& letters;
  numbers const& names;
  workplace const& at;
  session_state& session;
  instant now{};
  std::optional<host::office> office = {};  // for which the area is signed in

  work_area& area() const { return session.areas[session.current]; }
  draft& work() const { return area().work; }
  service_day today() const { return with.schedule.today(now); }
  // Under which name something is done once: the key that was given, or what it is about.
  std::string name_of(std::string_view verb, std::string_view about) const {
    auto out = std::string{verb};
    return session.key.empty() ? out.append(" ").append(about)
                               : out.append(" #").append(session.key);
  }
};

}  // namespace chepiao::host
