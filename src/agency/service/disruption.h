#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "sales/read_model/notice.h"
#include "sales/read_model/order_store.h"
#include "sales/read_model/outside_step.h"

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
  refunded_by_passenger,
  changed_by_passenger,
  cancelled,
  paid_at_counter,
  fee_returned,
};

// Something that happened to an order without its seller's doing.
struct disruption {
  std::string source;  // the same whenever this event is seen again
  disruption_kind kind{};
  instant at{};
  order_id order;
  minor_units amount{};  // returned, or due
  seconds delay{};
  account_id staff{};               // who did it, and needs no notice; 0 if unknown
  ticket_mask tickets{};            // of `order`; 0 if it names none
  std::optional<order_id> other{};  // the new order of an exchange
};

disruption disruption_of(notice const&);
disruption disruption_of(outside_step const&);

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
  std::vector<passenger_id> passengers{};  // whom it concerns; empty if unknown, or just everybody
  minor_units paid{};                      // for a change
  std::vector<ticket_id> tickets{};        // theirs that it concerns
  std::vector<std::string> ticket_numbers{};  // of those, where a PNR gives them one
  std::vector<funding_share> refunded_to{};   // where the amount went; empty if unknown
  std::vector<party_leg> fee_free{};  // what those concerned may refund or change without a fee
};

// For the passengers in `only`, or for all if it is empty. A part of the party is given the amounts
// only if the event names nobody else. Nothing if the event did not concern them.
std::optional<disruption_report> report_disruption(disruption const&,
                                                   stored_booking const&,
                                                   std::span<passenger_id const> only);

// In the order of their tickets.
std::vector<passenger_id> passengers_of(stored_order const&,
                                        ticket_mask tickets = ticket_mask::all());

}  // namespace chepiao::agency
