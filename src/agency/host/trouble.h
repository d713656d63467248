#pragma once

#include <cstdint>
#include <expected>
#include <span>
#include <string>
#include <string_view>

#include "platform/base/refusal.h"

namespace chepiao::host {

// What the host itself can have against a command; the core's refusals come beside them.
enum class why_not : std::uint8_t {
  format,
  not_offered,
  sign_in_first,
  office,
  authority,
  needs_authority,
  not_yours,
  no_pnr,
  no_segment,
  element,
  seats_names,
  no_contact,
  ticket_date,
  ticket_time,
  in_progress,
  modified,
  idle,
  duplicate_segment,
  continuity,
  foid,
  no_foid,
  date,
  time,
  place_class,
  city_pair,
  no_routing,
  schedule_change,
  no_fare,
  ticketed,
  ticketed_already,
  split_unpaid,
  passenger_unpaid,
  one_waitlist,
  booked,
  too_much,
  no_ticket,
  no_display,
  finish_first,
  busy,
  too_many_sessions,
  failed,
  passenger_type,
  change_open,
  which_segment,
};

struct trouble_row {
  why_not why;
  std::string_view code;  // stable
  std::string_view line;  // as it stands on the screen
  std::string_view zh;
  std::string_view en;
};

// A "no" on its way to the screen.
struct trouble {
  std::string code;
  std::string line;
  std::string_view zh;
  std::string_view en;
};

// `detail` stands behind the line: which passenger, which office.
std::unexpected<trouble> no(why_not, std::string_view detail = {});
// The same with the texts of a more exact reason.
std::unexpected<trouble> no(why_not, refusal_row const& reason, std::string_view detail = {});
std::unexpected<trouble> no(refusal const&);
// For a refund or change of issued tickets. The engine forgets their order once it is travelled.
std::unexpected<trouble> refuse_after_sale(refusal const&);

}  // namespace chepiao::host
