#include "cli/watch/journey_watch.h"

#include <algorithm>
#include <iterator>
#include <tuple>

#include "cli/watch/mismatch_message.h"
#include "cli/watch/order_words.h"
#include "cli/watch/passenger_choice.h"

namespace chepiao::upstream {
namespace {

constexpr auto kDayRests = seconds{5};
constexpr auto kChangesRest = seconds{60};
constexpr auto kStudentsRest = std::chrono::minutes{10};
constexpr auto kReadyBefore = seconds{10};
constexpr auto kOpeningLasts = seconds{45};
constexpr auto kStudents = "students";

std::string seat_text(service_day day, seat_chance const& chance) {
  return fmt::format("{} {} {}", chance.train.number, to_text(day), chance.seat->chinese);
}

std::string changes_text(service_day day) {
  return "changes " + to_text(day);
}

}  // namespace

void journey_watch::leave_alone(std::string const& what, seconds first) {
  with_.resting.add(with_.wish.name + ' ' + what, first, with_.time.now());
}

bool journey_watch::is_left_alone(std::string const& what) const {
  return with_.resting.has(with_.wish.name + ' ' + what, with_.time.now());
}

void journey_watch::run() {
  auto was_looking = false;
  while (true) {
    auto const is_looking = with_.is_looking();
    if (is_looking && !was_looking) {
      with_.note(log_line::step::begun, "");
    }
    was_looking = is_looking && look();
    if (!was_looking) {
      orders_.tidy_up();
      upgrades_.look();
    }
    if (!with_.waiting.wait(pause())) {
      return;
    }
  }
}

// Nobody else's machines ask in step with ours. What has just come on sale is gone in seconds.
milliseconds journey_watch::pause() {
  constexpr auto kParts = 256;
  auto const usual = milliseconds{with_.interval};
  return is_opening()
             ? host_line::kBetweenSearches
             : usual + usual * static_cast<int>(with_.chance.next_u64() % kParts) / (2 * kParts);
}

bool journey_watch::look() {
  if (!goes_on()) {
    return false;
  }
  // Before sign-in, so that a wrong name is reported at once. Orders are also recognised by them.
  for (auto const& way : with_.wish.ways) {
    if (!codes_of(way)) {
      return with_.is_looking();
    }
  }
  // Seats that nobody can order would only spoil which of them is taken.
  if (!with_.wish.only_tell && std::ranges::none_of(with_.accounts, &signed_account::is_ready)) {
    return true;
  }
  if (!orders_.may_ask(names_) || !orders_.check_passengers() || !wait_for_begin()) {
    return with_.is_looking();
  }
  // Hosts keep seats for students, and sell them the others, too.
  is_for_students_ = are_students() && !is_left_alone(kStudents) && round_++ % 2 == 0;
  search_.look_for(is_for_students_ ? ticket_search::quota::students : ticket_search::quota::all);
  has_failed_search_ = has_good_search_ = false;
  for (auto const day : with_.wish.boarding_days()) {
    for (auto const& way : with_.wish.ways) {
      if (day >= with_.today() && !orders_.is_ruled_out(day) && with_.is_looking()) {
        look_at(day, way);
      }
    }
  }
  finish_round();
  return with_.is_looking();
}

// A job that matches nothing goes on, because hosts add trains and put more days on sale.
void journey_watch::finish_round() {
  disruptions_.finish_round(!has_failed_search_);
  if (!has_good_search_) {
    return;
  }
  // Also after an order, which may be for a train that was meant to be excluded.
  if (auto message = exclusions_message(tally_)) {
    exclusions_.add({trouble::kind::no_match, *std::move(message)});
  }
  if (!with_.is_looking()) {
    return;
  }
  if (!has_failed_search_) {
    troubles_.resolve();
  }
  if (with_.wish.may_change && !has_searched_changes_) {
    return;
  }
  if (auto message = mismatch_message(tally_)) {
    mismatches_.add({trouble::kind::no_match, *std::move(message)});
  } else {
    mismatches_.resolve();
  }
}

bool journey_watch::goes_on() {
  if (!with_.is_looking()) {
    return false;
  }
  if (with_.records.is_served(with_.wish.name, with_.wish.group)) {
    finish(job_state::stopped, log_line::step::stopped,
           coded_message("group_ordered", "同组的另一个任务已下单",
                         "Another job in its group has ordered"));
  } else if (std::ranges::all_of(with_.wish.boarding_days(),
                                 [this](service_day day) { return day < with_.today(); })) {
    finish(job_state::over, log_line::step::over,
           coded_message("dates_passed", "所有乘车日期都已过去", "All travel dates have passed"));
    with_.tell({.what = channels::event::over, .facts = {{"job", with_.wish.name}}});
  }
  return with_.is_looking();
}

// What would cost time when the sale begins is done shortly before.
bool journey_watch::wait_for_begin() {
  auto const& begins = with_.wish.begins;
  if (!begins || with_.line.now_there() >= *begins) {
    return true;
  }
  if (!wait_until(*begins - kReadyBefore)) {
    return false;
  }
  if (auto const ready = search_.get_ready(with_.waiting); !ready) {
    troubles_.add(ready.error());
  }
  orders_.get_ready();
  return wait_until(*begins);
}

// By the host's clock.
bool journey_watch::wait_until(instant there) {
  constexpr auto kStepMax = milliseconds{60'000};  // clocks are set, and jobs stopped
  while (with_.line.now_there() < there) {
    if (!with_.waiting.wait(std::min<milliseconds>(there - with_.line.now_there(), kStepMax)) ||
        !with_.is_looking()) {
      return false;
    }
  }
  return true;
}

bool journey_watch::is_opening() const {
  auto const& begins = with_.wish.begins;
  auto const now = with_.line.now_there();
  return begins && now >= *begins && now < *begins + kOpeningLasts;
}

// As their owner wrote it down, or else as an account lists them.
bool journey_watch::are_students() const {
  static constexpr auto kStudent = "3";
  auto const all_are = [](auto const& people) {
    return !people.empty() &&
           std::ranges::all_of(people, [](auto const& who) { return who.ticket == kStudent; });
  };
  return all_are(with_.wish.people) ||
         std::ranges::any_of(with_.accounts, [&](signed_account const* account) {
           auto const chosen = choose_passengers(with_.wish.people, account->people());
           return chosen && all_are(*chosen);
         });
}

std::optional<wanted_way> journey_watch::codes_of(wanted_way const& way) {
  auto out = wanted_way{};
  for (auto const& [name, code, is_exact] : {std::tuple{&way.from, &out.from, &out.is_from_exact},
                                             {&way.to, &out.to, &out.is_to_exact}}) {
    auto found = search_.find_station(*name, with_.waiting);
    if (!found) {
      if (found.error().what == trouble::kind::impossible) {
        with_.stop(found.error().said);
      } else {
        troubles_.add(found.error());
      }
      return std::nullopt;
    }
    *code = std::move(found->code);
    *is_exact = found->is_exact;
    names_[*name] = search_.name_of(*code);
  }
  return out;
}

void journey_watch::look_at(service_day day, wanted_way const& way) {
  auto const party = job_party{with_.wish, with_.records};
  left_ = with_.wish.only_tell ? with_.wish : for_those_left(with_.wish, party);
  auto const codes = codes_of(way);
  if (!codes || (left_.people.empty() && !with_.wish.only_tell) || is_left_alone(to_text(day))) {
    has_failed_search_ = true;
    return;
  }
  auto const trains = search_.trains(day, codes->from, codes->to, with_.waiting);
  if (!trains) {
    has_failed_search_ = true;
    return note_trouble(day, trains.error());
  }
  has_good_search_ = true;
  tally_trains(tally_, with_.wish, day, *codes, *trains);
  with_.resting.end(with_.wish.name + ' ' + to_text(day));
  disruptions_.add(day, *codes, *trains);
  for (auto const& each : trains_watched(with_.wish, day, *codes, *trains)) {
    orders_.know_way(each.number, search_.name_of(each.from), search_.name_of(each.to));
  }
  if (auto const chance = best_for(party, day, *codes, *trains)) {
    return take(named(day, *chance));
  }
  // One more question a look: who allows both gets them in turn.
  auto const is_longers_turn = !with_.wish.may_change || turn_++ % 2 == 0;
  if ((with_.wish.may_be_longer && is_longers_turn) ? take_longer(day, *codes, *trains)
                                                    : take_with_change(day, *codes)) {
    return;
  }
  if (with_.wish.may_wait) {
    if (auto const best = best_to_wait_for(left_, day, *codes, *trains)) {
      orders_.wait_in_line(named(day, *best));
    }
  }
}

// A companion's train is tried first.
std::optional<seat_chance> journey_watch::best_for(job_party const& party,
                                                   service_day day,
                                                   wanted_way const& codes,
                                                   std::vector<train_row> const& trains) const {
  auto shared = std::vector<train_row>{};
  std::ranges::copy_if(trains, std::back_inserter(shared), [&](train_row const& train) {
    return std::ranges::any_of(party.seats(), [&](job_party::seat const& each) {
      auto const ride = own_ride{.leaves = each.leaves, .train = each.train, .from = {}, .to = {}};
      return ride.day() == to_text(day) &&
             std::ranges::count(listed_names_of(ride), train.number) > 0;
    });
  });
  auto const together = best_seat(left_, day, codes, shared, resting_seats(day));
  return together ? together : best_seat(left_, day, codes, trains, resting_seats(day));
}

// Hosts speak neither of a day that is not on sale yet, nor of students' seats outside of holidays.
void journey_watch::note_trouble(service_day day, trouble const& why) {
  if (why.what == trouble::kind::refused && is_for_students_) {
    return leave_alone(kStudents, kStudentsRest);
  }
  if (why.what == trouble::kind::sent_away && !is_opening()) {
    leave_alone(to_text(day), kDayRests);
  }
  troubles_.add(why);
}

is_resting journey_watch::resting_seats(service_day day) const {
  return [this, day](train_row const& train, seat_kind const& seat) {
    return is_left_alone(seat_text(day, {train, &seat, 0}));
  };
}

bool journey_watch::take_longer(service_day day,
                                wanted_way const& codes,
                                std::vector<train_row> const& trains) {
  auto const more = longer_.look(day, trains_liked(with_.wish, day, codes, trains), with_.waiting);
  auto const chance = more && *more
                          ? best_seat(left_, day, {(*more)->train.from, (*more)->train.to},
                                      {(*more)->train}, resting_seats(day))
                          : std::nullopt;
  if (chance) {
    auto seats = named(day, *chance);
    seats.rides = (*more)->rides;
    take(seats);
  }
  return chance.has_value();
}

// A host that does not know such journeys, or not now, is asked for them ever less.
bool journey_watch::take_with_change(service_day day, wanted_way const& codes) {
  if (!with_.wish.may_change || !orders_.may_change_trains() || is_left_alone(changes_text(day))) {
    return false;
  }
  has_searched_changes_ = true;
  auto const found = transfers_.look(day, codes.from, codes.to, with_.waiting);
  if (!found) {
    leave_alone(changes_text(day), kChangesRest);
    has_failed_search_ = true;
    troubles_.add(found.error());
    return false;
  }
  tally_trains(tally_, with_.wish, day, codes, *found);
  auto const chance = best_seat(left_, day, codes, *found, resting_seats(day));
  if (chance) {
    take(named(day, *chance));
  }
  return chance.has_value();
}

found_seats journey_watch::named(service_day day, seat_chance const& chance) const {
  return {.day = day,
          .what = chance,
          .from = search_.name_of(chance.train.from),
          .to = search_.name_of(chance.train.to)};
}

void journey_watch::take(found_seats const& found) {
  auto const seen = seat_text(found.day, found.what);
  if (with_.wish.only_tell) {
    auto facts = delay_facts(found.what.train);
    facts.insert({{"job", with_.wish.name}, {"journey", seen}});
    with_.tell({.what = channels::event::seats_seen, .facts = std::move(facts)});
    return finish(job_state::told, log_line::step::seats_seen, seen);
  }
  if (orders_.ask(found) == order_once::outcome::refused) {
    leave_alone(seen, with_.seats_rest);
  }
}

void journey_watch::finish(job_state now, log_line::step what, std::string const& text) {
  with_.records.finish(with_.wish.name, now, "");
  with_.note(what, text);
}

}  // namespace chepiao::upstream
