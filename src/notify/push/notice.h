#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/enum_table.h"

// What a person is told about the jobs that watch for tickets, and about booked trains.

namespace chepiao::channels {

// The numbers are stored in messages.db and must not change.
enum class event : std::uint8_t {
  ordered,         // seats are held, to be paid
  waiting,         // a place in the operator's waiting list
  seats_seen,      // by a job that orders nothing
  sign_in_needed,  // an account was signed out
  trouble,         // a job does not get on, and tries again
  over,            // a job has ended
  test,
  trip_changed,  // a booked train is retimed, late, on another platform, missed or cancelled
  alert,         // a health check of the server, for administrators; has only title and text
};
constexpr auto kLastEvent = kEnumValues<event>.back();

std::string_view name_of(event);  // "ordered", "sign_in_needed" ...
std::optional<event> event_named(std::string_view);

struct notice {
  event what{};
  // Texts, each may be missing: job, journey, people, order, until (when it has to be paid),
  // account, host (where that is done), why, number (how many seats are there; or the one to
  // compare when signing in). Of trip_changed also those of the letters about changes, and one of
  // retimed, late, new_platform, missed, not_running, running_again, moved, cancelled and
  // from_waitlist with the journey.
  std::map<std::string, std::string> facts = {};
  // A PNG, e.g. a QR code to sign in; channels that cannot show it send the words alone.
  std::vector<std::byte> picture = {};
};

}  // namespace chepiao::channels
