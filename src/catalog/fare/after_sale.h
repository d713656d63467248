#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <vector>

#include "catalog/fare/rounding.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/money.h"
#include "platform/base/result.h"
#include "platform/base/service_day.h"

// What it costs to give a ticket back or to change it, by the rules it was sold under. Pure
// functions over data; amounts are minor units of the ticket's currency.

namespace chepiao {

// How long before something. Days count as 24 hours or as calendar days, as the rules say.
struct lead_time {
  std::int32_t days = 0;
  seconds time{0};
  friend bool operator==(lead_time const&, lead_time const&) = default;
};

enum class day_count : std::uint8_t { hours, calendar };

// The first tier whose lead time the moment reaches decides ("48 h": exactly 48 h belongs to it).
// A ticket whose moment reaches none cannot be given back.
struct refund_tier {
  lead_time at_least;
  std::int32_t percent = 0;  // of the price
  friend bool operator==(refund_tier const&, refund_tier const&) = default;
};

// Stations as the rules name them, and their ids in the timetable that the book was bound to.
struct station_list {
  std::vector<std::string> codes;
  std::vector<station_id> ids;
  bool has(station_id) const;
  // The same rules may be bound to another timetable.
  friend bool operator==(station_list const& a, station_list const& b) {
    return a.codes == b.codes;
  }
};

// The last moment to ask, before departure at the boarding station.
struct last_moment {
  struct exception {
    station_list boarding;
    seconds before{0};
    friend bool operator==(exception const&, exception const&) = default;
  };
  seconds before{0};  // 0: until it departs
  std::vector<exception> exceptions;
  friend bool operator==(last_moment const&, last_moment const&) = default;
};

struct refund_rules {
  day_count days_are = day_count::hours;
  std::vector<refund_tier> tiers;
  rounding round;
  minor_units minimum{};  // of a fee by a tier above 0 percent; never more than the price
  last_moment until;
  std::int32_t eight_day_stain_percent = 0;  // at least this, from tickets with the stain
  std::int32_t festival_stain_percent = 0;
  enum class after_change : std::uint8_t { allowed, refused } changed_tickets{};
  friend bool operator==(refund_rules const&, refund_rules const&) = default;
};

enum class fee_base : std::uint8_t { lower, old_price, difference };
enum class new_day : std::uint8_t { any, not_later, later };  // beside the printed travel day
enum class change_phase : std::uint8_t { before_departure, after_departure };

// The first tier that fits decides; a change that fits none is refused.
struct change_tier {
  change_phase when{};
  lead_time at_least;  // for before_departure
  new_day to_day{};
  fee_base base{};
  std::int32_t percent = 0;
  friend bool operator==(change_tier const&, change_tier const&) = default;
};

struct ticket_change_rules {
  enum class count : std::uint8_t { never, once, any } times = count::once;
  std::vector<change_tier> tiers;
  rounding round;
  last_moment until;
  enum class after_departure : std::uint8_t { refused, until_day_ends } departed{};

  // What comes back of a cheaper journey: all, or less a fee on the difference by the refund's
  // tiers.
  enum class difference : std::uint8_t { whole, by_refund_tiers } cheaper{};
  std::int32_t difference_percent_departed = 0;  // after departure no tier fits
  minor_units difference_minimum{};

  enum class stations : std::uint8_t { kept, free } boarding{};
  enum class destinations : std::uint8_t { kept, until_lead_time } destination{};
  lead_time destination_at_least;

  // A ticket nearer than this that is changed to a journey this far off keeps a stain; none: no
  // such rule.
  std::optional<lead_time> stain_at_least;
  std::string festival;  // name of a list of periods in the book; empty: no such rule
  friend bool operator==(ticket_change_rules const&, ticket_change_rules const&) = default;
};

// The end of what has none.
constexpr auto kNoLastDay = service_day{std::numeric_limits<std::int32_t>::max()};

struct day_range {
  service_day from;
  service_day until;  // inclusive
  friend bool operator==(day_range const&, day_range const&) = default;
};

// Which sales a set is for. Every list that is not empty must fit.
struct rule_selector {
  struct pair {
    station_list ends;  // exactly two; both directions
    friend bool operator==(pair const&, pair const&) = default;
  };
  std::vector<std::string> kinds;    // patterns of timetable/name_pattern.h
  std::vector<std::string> numbers;  // likewise; one of the service's numbers fits
  station_list stations;             // the journey begins or ends at one of them
  std::vector<pair> pairs;
  std::string channel;  // empty: any
  std::vector<std::string> products{};  // codes of fares and passes
  bool fits_all() const;
  friend bool operator==(rule_selector const&, rule_selector const&) = default;
};

// One version of one product's rules. Once in force it never changes; its end may be set.
struct after_sale_rules {
  rule_set_id id{};
  std::string name;
  day_range sold;  // days of sale
  rule_selector selector;
  refund_rules refund;
  ticket_change_rules change;
  std::vector<day_range> festival_periods;  // those of change.festival, filled in by the book
};

// Facts that a change leaves on the new ticket.
struct after_sale_marks {
  bool changed = false;
  bool eight_day_stain = false;
  bool festival_stain = false;
  friend bool operator==(after_sale_marks const&, after_sale_marks const&) = default;
};
std::uint8_t to_byte(after_sale_marks);
// Nothing when a bit is set that no release has written.
std::optional<after_sale_marks> marks_of(std::uint8_t);

struct ticket_terms {
  minor_units price{};
  instant departs;          // at the boarding station
  instant travel_day_ends;  // 24:00 of the printed day there
  service_day travel_day;   // the printed day: the calendar day at the boarding station
  station_id from{};
  station_id to{};
  after_sale_marks marks;
};

// What is kept of the price. Refusals: not_refundable (too late, or the rules forbid it).
result<minor_units> refund_fee(after_sale_rules const&, ticket_terms const&, instant now);

struct change_cost {
  minor_units fee{};
  minor_units difference_fee{};  // kept of what a cheaper journey gives back
  after_sale_marks marks;        // of the new ticket
};

// The buyer pays `fresh.price - old.price + fee + difference_fee`, or gets it back when negative.
// By the rules of the old ticket; the marks of `fresh` are not looked at. Refusals, the first that
// holds: not_changeable, already_changed, change_too_late, station_change_not_allowed,
// destination_change_too_late.
result<change_cost> cost_of_change(after_sale_rules const&,
                                   ticket_terms const& old,
                                   ticket_terms const& fresh,
                                   instant now);

}  // namespace chepiao
