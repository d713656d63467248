#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "sales/read_model/notice.h"
#include "sales/read_model/order_store.h"

// What a disruption means for the passengers of one PNR or booking. Pure.

namespace chepiao::agency {

// The first ones are those of notice_kind, in its order.
enum class disruption_kind : std::uint8_t {
  moved,
  refunded,
  hold_ended,
  waitlist_granted,
  waitlist_ended,
  reseated,
  refunded_by_staff,
  schedule_changed,
  delayed,
  platform_changed,
  connection_missed,
  not_running,
  running_again,
  compensation_due,
  compensation_paid,
  changed_by_staff,
  name_corrected,
};

// Something that happened to an order without its buyer's doing.
struct disruption {
  std::string source;  // the same whenever this event is seen again
  disruption_kind kind{};
  instant at{};
  order_id order;
  minor_units amount{};  // returned, or due
  seconds delay{};
  minor_units paid{};  // for a change
  account_id staff{};  // who did it, and needs no notice; 0 for what the notice log has
  std::optional<passenger_id> passenger{};  // if it is about only one
};

disruption disruption_of(notice const&);

struct party_leg {
  ticket_route route;
  std::vector<std::string> seats;  // "05/12F"
};

enum class party_status : std::uint8_t { ticketed, held, waitlisted, ended };

struct disruption_report {
  disruption event;
  currency money;
  std::vector<party_leg> affected;  // by departure
  party_status status{};            // now, as are the legs
  std::vector<party_leg> legs;
};

// For the passengers in `only`, or for all if it is empty. The amount of an event is that of the
// booking, so a part of the party is given none. Nothing if the event did not concern them.
std::optional<disruption_report> report_disruption(disruption const&,
                                                   stored_booking const&,
                                                   std::span<passenger_id const> only);

}  // namespace chepiao::agency
