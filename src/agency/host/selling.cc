#include <algorithm>
#include <chrono>
#include <utility>

#include <fmt/format.h>

#include "agency/host/commands.h"
#include "agency/host/place.h"
#include "agency/host/pnr_lines.h"
#include "agency/host/rides.h"
#include "agency/host/seats_left.h"
#include "agency/host/words.h"
#include "platform/text/text.h"

// Selling from a line, or a train by its number. Nothing is held yet: the core holds seats for
// people it knows, which is at the end of the transaction.

namespace chepiao::host {
namespace {

struct wanted_seats {
  char letter = 0;
  int seats = 1;
  bool waits = false;
};

// "O2", "91", "O/LL1"; a class that is a digit is followed by one digit only.
asked<wanted_seats> seats_in(std::string_view text) {
  auto out = wanted_seats{};
  if (text.empty()) return no(why_not::format);
  out.letter = text.front();
  text.remove_prefix(1);
  if (take_word(text, "") && text.starts_with("LL")) {
    out.waits = true;
    text.remove_prefix(2);
  }
  auto const seats = text.empty() ? std::optional{1} : number_in(text);
  if (!seats || *seats < 1) return no(why_not::format);
  out.seats = *seats;
  return out;
}

// A place to stand is sold in the class that has most of them.
asked<wanted_leg> leg_of(turn const& t, direct_journey const& way, wanted_seats const& wanted) {
  if (auto const sold = check_sold(t, way); !sold) return no(sold.error());
  auto const all = seats_left(t, way);
  auto const stands = wanted.letter == class_letters::kStanding;
  auto const* found = static_cast<class_left const*>(nullptr);
  for (auto const& each : all) {
    auto const fits = stands
                          ? each.lets_stand && (found == nullptr || each.standing > found->standing)
                          : t.letters.of(each.seats->place_class) == wanted.letter;
    found = fits ? &each : found;
  }
  if (found == nullptr) return no(why_not::place_class);
  auto const left = stands ? found->standing : found->free;
  // The tickets that a change gives up may make room.
  if (!wanted.waits && !t.work().saved && std::cmp_less(left, wanted.seats))
    return no(refusal{refusal_code::sold_out});
  return wanted_leg{ride_of(t.with.schedule, way), found->seats->place_class, wanted.seats, stands,
                    wanted.waits};
}

asked<void> check_beside(wanted_leg const& leg, std::vector<wanted_leg> const& others) {
  for (auto const& each : others) {
    if (each.waits || leg.waits) return no(why_not::one_waitlist);
    auto const overlap = each.way.departs < leg.way.arrives && leg.way.departs < each.way.arrives;
    if (overlap) {
      return no(each.way.departure == leg.way.departure ? why_not::duplicate_segment
                                                        : why_not::continuity);
    }
  }
  return {};
}

answer sell(turn const& t, direct_journey const& way, wanted_seats const& wanted) {
  auto& work = t.work();
  if (auto open = check_changeable(t); !open) return std::unexpected{open.error()};
  if (work.saved && wanted.waits) return no(why_not::booked);
  if (work.saved && work.adds_extras()) return no(why_not::change_open);
  if (std::cmp_greater(wanted.seats, t.with.limits.passengers_per_order_max)) {
    return no(refusal{refusal_code::too_many_passengers});
  }
  if (std::cmp_greater_equal(work.legs.size(), t.with.limits.legs_per_order_max)) {
    return no(why_not::too_much);
  }
  auto const leg = leg_of(t, way, wanted);
  if (!leg) return std::unexpected{leg.error()};
  if (auto fits = check_beside(*leg, work.legs); !fits) return std::unexpected{fits.error()};
  work.legs.push_back(*leg);
  std::ranges::stable_sort(work.legs, {}, [](wanted_leg const& l) { return l.way.departs; });
  work.quoted.reset();
  t.area().priced.reset();
  auto out = booking_page(t, work);
  if (work.saved) return out;
  out.lines.push_back(
      wanted.waits
          ? std::string{"   @ JOINS THE WAITLIST"}
          : fmt::format(
                "   NOT HELD YET: @ HOLDS THE SEATS FOR {}M",
                std::chrono::duration_cast<std::chrono::minutes>(t.with.limits.hold_time).count()));
  return out;
}

}  // namespace

answer sell_line(turn const& t, std::string_view argument) {
  auto digits = std::min(argument.find_first_not_of("0123456789"), argument.size());
  // "193" is line 1, class 9, three seats.
  if (digits == argument.size() || argument[digits] == '/') {
    if (digits < 2) return no(why_not::format);
    digits -= digits > 2 && digits == argument.size() ? 2 : 1;
  }
  auto const line = number_in(argument.substr(0, digits));
  auto const way = journey_on_line(t, line.value_or(0));
  if (!way) return std::unexpected{way.error()};
  auto const wanted = seats_in(argument.substr(digits));
  if (!wanted) return std::unexpected{wanted.error()};
  return sell(t, *way, *wanted);
}

// "G1/O/25NOV/BJPSHH NN1", or "/1" at the end.
answer sell_train(turn const& t, std::string_view argument) {
  auto typed = std::string{argument};
  if (auto const at = typed.find(" NN"); at != std::string::npos) {
    typed.replace(at, 3, "/");
  }
  auto const words = pieces(typed, '/');
  if (words.size() < 4 || words[1].size() != 1) return no(why_not::format);
  auto const way = pair_in(t.with.schedule, words[3]);
  auto const day =
      date_in(words[2], way ? today_at_origin(t.with.schedule, *way, t.now) : t.today());
  if (!day) return no(why_not::date);
  if (!way) return no(why_not::city_pair);
  auto const seats = words.size() > 4 ? number_in(words[4]) : std::optional{1};
  if (!seats || *seats < 1) return no(why_not::format);
  auto const& schedule = t.with.schedule;
  for (auto const& each : direct_journeys(schedule, stations_of_city(schedule, way->from),
                                          stations_of_city(schedule, way->to), *day)) {
    auto const& numbers = schedule.find(each.departure.service)->numbers;
    if (std::ranges::find(numbers, words[0]) != numbers.end()) {
      return sell(t, each, {.letter = words[1].front(), .seats = *seats});
    }
  }
  return no(why_not::no_routing);
}

}  // namespace chepiao::host
