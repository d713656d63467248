#include <algorithm>
#include <utility>

#include "cli/watch/order_once.h"

// Waitlist requests that a job did not make. It orders nothing for their passengers, who would
// have two tickets once the request is served.

namespace chepiao::upstream {

// A list that cannot be read does not keep the job from ordering: not every server has one.
order_once::listed_requests order_once::other_requests(job_record const& known) const {
  auto const is_this_journey = [this](own_ride const& ride) {
    return is_wanted({.number = {}, .rides = {ride}, .people = {}});
  };
  auto out = listed_requests{};
  for (auto* const account : with_.accounts) {
    auto listed = places_of(*account);
    out.is_complete = out.is_complete && listed.has_value();
    for (auto& each : std::move(listed).value_or(std::vector<waitlist_request>{})) {
      if (each.number != known.waiting && std::ranges::any_of(each.choices, is_this_journey)) {
        out.wanted.push_back(std::move(each));
      }
    }
  }
  return out;
}

void order_once::follow_requests(listed_requests const& listed) {
  auto const before = party();
  auto now = before;
  for (auto const position : before.unserved()) {
    auto const includes_them = [&](waitlist_request const& each) {
      return std::ranges::any_of(
          each.passengers, [&](own_passenger const& who) { return may_be_holder(position, who); });
    };
    auto& seat = now.seats()[position];
    if (std::ranges::any_of(listed.wanted, includes_them)) {
      if (seat.has == job_party::status::waiting) {
        seat = {.has = job_party::status::waitlisted, .place = with_.so_far().waiting};
      }
    } else if (listed.is_complete) {
      seat = {};
    }
  }
  if (now.left() == before.left()) {
    return;
  }
  store_party(now, false);
  with_.note(log_line::step::begun, now.has(job_party::status::waitlisted)
                                        ? waitlisted_message(now)
                                        : those_left_message(now));
}

}  // namespace chepiao::upstream
