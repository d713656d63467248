#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "agency/host/commands.h"
#include "agency/host/journey_line.h"
#include "agency/host/offers.h"
#include "agency/host/place.h"
#include "agency/host/rides.h"
#include "agency/host/seats_left.h"
#include "agency/host/words.h"
#include "catalog/timetable/english_name.h"
#include "catalog/timetable/local_dates.h"
#include "platform/text/ascii.h"
#include "platform/text/utf8.h"
#include "sales/availability/live_status.h"
#include "sales/availability/published_leg.h"
#include "sales/live_catalog/itinerary_of.h"
#include "sales/offer/sale_start.h"
#include "sales/pipeline/pipeline.h"

namespace chepiao::host {
namespace {

constexpr auto kLinesMax = std::size_t{99};

bool is_numbered(service const& run, std::string_view number) {
  return std::ranges::find(run.numbers, number) != run.numbers.end();
}

seconds duration_of(direct_journey const& way) {
  return std::chrono::duration_cast<seconds>(way.arrives - way.departs);
}

int minutes_of_departure(turn const& t, direct_journey const& way) {
  auto const shown = way_shown(t.with.schedule, way.departure, way.from, way.to);
  return shown ? shown->departs.minutes : 0;
}

bool has_seats(turn const& t, direct_journey const& way) {
  return std::ranges::any_of(seats_left(t, way), [](class_left const& c) { return c.free > 0; });
}

// Those that can still be taken, as the question wants them.
std::vector<direct_journey> find_journeys(turn const& t, availability_question const& q) {
  auto const& schedule = t.with.schedule;
  auto found = direct_journeys(schedule, stations_of_city(schedule, q.from),
                               stations_of_city(schedule, q.to), q.day);
  std::erase_if(found, [&](direct_journey const& way) {
    return published_leg(schedule, t.with.sales.seats(), way).has_left(t.now) ||
           minutes_of_departure(t, way) < q.after ||
           (!q.kind.empty() && schedule.find(way.departure.service)->kind != q.kind) ||
           (q.only_free && !has_seats(t, way));
  });
  if (q.order == 'A') {
    std::ranges::stable_sort(found, {}, &direct_journey::arrives);
  } else if (q.order == 'E') {
    std::ranges::stable_sort(found, {}, duration_of);
  }
  return found;
}

// All of a train's run on the day on which it leaves.
std::vector<direct_journey> find_train(turn const& t, std::string_view number, service_day day) {
  auto const& schedule = t.with.schedule;
  auto out = std::vector<direct_journey>{};
  for (auto const& run : schedule.services) {
    if (run.calls.size() < 2 || !is_numbered(run, number)) continue;
    auto const id = departure_id{.service = run.id,
                                 .day = service_day_leaving_on(schedule, run, stop_index{0}, day)};
    if (schedule.runs(id)) {
      auto const to = stop_index{run.segments()};
      out.push_back({.departure = id,
                     .from = stop_index{0},
                     .to = to,
                     .departs = schedule.departs_at(run, id.day, stop_index{0}),
                     .arrives = schedule.arrives_at(run, id.day, to)});
    }
  }
  return out;
}

// Every class of a cancelled train shows X, and of one whose sales are closed C.
std::string classes_text(turn const& t,
                         std::vector<class_left> const& all,
                         result<void> const& sold) {
  auto const closed = !sold && sold.error().code == refusal_code::departure_cancelled ? 'X' : 'C';
  auto out = std::string{};
  auto standing = std::uint16_t{0};
  auto lets_stand = false;
  for (auto const& each : all) {
    out += fmt::format("{}{} ", t.letters.of(each.seats->place_class),
                       sold ? availability_sign(each.free) : closed);
    standing = std::max(standing, each.standing);
    lets_stand = lets_stand || each.lets_stand;
  }
  if (lets_stand) {
    out += fmt::format("{}{} ", class_letters::kStanding,
                       standing == 0 ? closed : availability_sign(standing));
  }
  return out;
}

// Below a train that does not run as in the timetable.
std::vector<std::string> running_lines(turn const& t, direct_journey const& way) {
  auto const& run = *t.with.schedule.find(way.departure.service);
  auto const status = status_of(t.with.sales.seats().find(way.departure), run, way.from, way.to);
  return change_lines({.sold = leg_of(t.with.schedule, run, way.departure.day, way.from, way.to),
                       .status = status.leg});
}

std::string_view equipment(timetable const& schedule, service const& run) {
  return utf8_prefix(schedule.formation_of(run).name, 5);
}

void add_journey(turn const& t,
                 direct_journey const& way,
                 std::size_t number,
                 page& out,
                 boost::json::array& lines) {
  auto const& schedule = t.with.schedule;
  auto const& run = *schedule.find(way.departure.service);
  auto const shown = way_shown(schedule, way.departure, way.from, way.to);
  auto const left = seats_left(t, way);
  auto const stops = std::to_underlying(way.to) - std::to_underlying(way.from) - 1;
  auto const minutes = duration_of(way).count() / 60;
  out.lines.push_back(fmt::format("{:<4}{:<8}DS# {:<32}{}{} {}   {:<6} {} {}^  E",
                                  fmt::format("{}{}", number, number == 1 ? "-" : ""), shown->train,
                                  classes_text(t, left, check_sold(t, way)), shown->from, shown->to,
                                  in_digits(shown->departs.minutes), shown->arrival_text(),
                                  equipment(schedule, run), stops));
  out.lines.push_back(fmt::format(">               {:02}H{:02}M  ALL STOPS: FF:{}", minutes / 60,
                                  minutes % 60, number));
  for (auto const& line : running_lines(t, way)) {
    out.lines.push_back("                " + line);
  }
  auto each = shown->as_json();
  each["line"] = number;
  each["minutes"] = minutes;
  each["stops"] = stops;
  add_offers(t, way, left, each);
  lines.push_back(std::move(each));
}

std::string heading(availability_question const& q) {
  return fmt::format(" {}({}) {}{}", long_date(q.day), weekday_in_three(q.day), q.from, q.to);
}

answer show_question(turn const& t, availability_question const& q) {
  auto const last = sale_start{t.with.schedule, t.with.limits, t.now}.last_day();
  if (q.day < first_search_date(t.with.schedule, t.now)) return no(why_not::date);
  if (q.day > last) return no(refusal{refusal_code::not_on_sale});
  auto found = find_journeys(t, q);
  if (found.empty()) return no(why_not::no_routing);
  auto const more = found.size() > kLinesMax;
  found.resize(std::min(found.size(), kLinesMax));
  auto out = page{.lines = {heading(q)}};
  auto lines = boost::json::array{};
  for (auto i = std::size_t{0}; i < found.size(); ++i) {
    add_journey(t, found[i], i + 1, out, lines);
  }
  out.data = {
      {"date", to_text(q.day)}, {"from", q.from}, {"to", q.to}, {"lines", std::move(lines)}};
  out.data["passenger_types"] = passenger_types_json(t);
  if (more) {
    out.lines.emplace_back("MORE TRAINS NOT SHOWN - ADD A TIME OR A KIND OF TRAIN");
    out.data["more"] = true;
  }
  keep_lines(t, found);
  t.area().question = q;
  return out;
}

answer show_one_train(turn const& t, std::string_view number, service_day day) {
  auto const found = find_train(t, number, day);
  if (found.empty()) return no(why_not::no_routing);
  auto out =
      page{.lines = {fmt::format(" {}({}) {}", long_date(day), weekday_in_three(day), number)}};
  auto lines = boost::json::array{};
  for (auto i = std::size_t{0}; i < found.size(); ++i) {
    add_journey(t, found[i], i + 1, out, lines);
  }
  out.data = {{"date", to_text(day)}, {"lines", std::move(lines)}};
  out.data["passenger_types"] = passenger_types_json(t);
  keep_lines(t, found);
  t.area().question.reset();
  return out;
}

// What may stand behind the pair of cities: a date, a time, a kind of train; D and N ask for what
// is always so.
asked<void> read_options(turn const& t,
                         std::vector<std::string_view> const& words,
                         availability_question& q) {
  auto const today = today_at_origin(t.with.schedule, {q.from, q.to}, t.now);
  q.day = today;
  for (auto const word : words) {
    if (word.empty() || word == "D" || word == "N") continue;
    if (auto const day = date_in(word, today)) {
      q.day = *day;
    } else if (auto const after = time_in(word)) {
      q.after = *after;
    } else if (word.size() <= 2 && word.find_first_of("0123456789") == std::string_view::npos) {
      q.kind = word;
    } else {
      return no(is_digit(word.front()) ? why_not::date : why_not::format, word);
    }
  }
  return {};
}

asked<availability_question> read_question(turn const& t, std::string_view argument) {
  auto words = pieces(argument, '/');
  auto q = availability_question{.from = {}, .to = {}, .day = {}};
  if (words.front().size() == 1 && std::string_view{"PAEH"}.contains(words.front().front())) {
    q.order = words.front().front() == 'H' ? 'P' : words.front().front();
    words.erase(words.begin());
  }
  auto const way = words.empty() ? std::nullopt : pair_in(t.with.schedule, words.front());
  if (!way) return no(why_not::city_pair);
  q.from = way->from;
  q.to = way->to;
  words.erase(words.begin());
  if (auto read = read_options(t, words, q); !read) return std::unexpected{read.error()};
  return q;
}

// The next day, the day before, or the way back of what was asked last.
asked<availability_question> follow_up(turn const& t, std::string_view argument) {
  auto const& before = t.area().question;
  if (!before) return no(why_not::no_display);
  auto q = *before;
  if (argument == "+" || argument == "-") {
    q.day = q.day + (argument == "+" ? 1 : -1);
    return q;
  }
  std::swap(q.from, q.to);
  auto const words = pieces(argument, '/');
  auto const today = today_at_origin(t.with.schedule, {q.from, q.to}, t.now);
  auto const day = words.size() > 1 ? date_in(words[1], today) : std::optional{q.day};
  if (!day) return no(why_not::date);
  q.day = *day;
  return q;
}

bool is_follow_up(std::string_view argument) {
  return argument == "+" || argument == "-" || argument == "RA" || argument.starts_with("RA/");
}

asked<availability_question> question_in(turn const& t, std::string_view argument) {
  return is_follow_up(argument) ? follow_up(t, argument) : read_question(t, argument);
}

// "1" is a line that was shown; "G1/25NOV" a train.
asked<direct_journey> journey_in(turn const& t, std::string_view argument) {
  if (auto const line = number_in(argument)) {
    return journey_on_line(t, *line);
  }
  auto const words = pieces(argument, '/');
  auto const day = words.size() > 1 ? date_in(words[1], t.today()) : std::optional{t.today()};
  if (!day) return no(why_not::date);
  auto const found = find_train(t, words.front(), *day);
  if (found.empty()) return no(why_not::no_routing);
  return found.front();
}

}  // namespace

answer show_availability(turn const& t, std::string_view argument) {
  auto const words = pieces(argument, '/');
  auto const is_train = !is_follow_up(argument) && !pair_in(t.with.schedule, words.front()) &&
                        words.front().find_first_of("0123456789") != std::string_view::npos;
  if (is_train) {
    auto const day = words.size() > 1 ? date_in(words[1], t.today()) : std::optional{t.today()};
    return day ? show_one_train(t, words.front(), *day) : answer{no(why_not::date)};
  }
  auto const q = question_in(t, argument);
  return q ? show_question(t, *q) : answer{std::unexpected{q.error()}};
}

answer show_first_free(turn const& t, std::string_view argument) {
  auto q = question_in(t, argument);
  if (!q) return std::unexpected{q.error()};
  q->only_free = true;
  return show_question(t, *q);
}

answer show_timetable(turn const& t, std::string_view argument) {
  auto const q = question_in(t, argument);
  if (!q) return std::unexpected{q.error()};
  auto const found = find_journeys(t, *q);
  if (found.empty()) return no(why_not::no_routing);
  auto out = page{.lines = {heading(*q)}};
  auto lines = boost::json::array{};
  for (auto i = std::size_t{0}; i < found.size(); ++i) {
    auto const& way = found[i];
    auto const shown = way_shown(t.with.schedule, way.departure, way.from, way.to);
    out.lines.push_back(fmt::format("{:<4}{:<8}{}{} {}   {}", i + 1, shown->train, shown->from,
                                    shown->to, in_digits(shown->departs.minutes),
                                    shown->arrival_text()));
    lines.push_back(shown->as_json());
  }
  out.data = {{"date", to_text(q->day)}, {"lines", std::move(lines)}};
  keep_lines(t, found);
  t.area().question = *q;
  return out;
}

answer show_stops(turn const& t, std::string_view argument) {
  auto const way = journey_in(t, argument);
  if (!way) return std::unexpected{way.error()};
  auto const& schedule = t.with.schedule;
  auto const& run = *schedule.find(way->departure.service);
  auto out =
      page{.lines = {fmt::format("FF:{}/{}", run.numbers.front(), long_date(way->departure.day))}};
  auto stops = boost::json::array{};
  for (auto i = std::uint16_t{0}; i < run.calls.size(); ++i) {
    auto const& call = run.calls[i];
    auto const& station = *schedule.find(call.at);
    auto const text = [&](std::int32_t time, instant at) {
      return time == kNoTime
                 ? std::string{"    "}
                 : in_digits(wall_time_of(at, schedule.utc_offset(call.at, at)).minutes);
    };
    auto const arrives =
        text(call.arrives_s, schedule.arrives_at(run, way->departure.day, stop_index{i}));
    auto const departs =
        text(call.departs_s, schedule.departs_at(run, way->departure.day, stop_index{i}));
    out.lines.push_back(
        fmt::format("{:<6} {}  {}  {}", station.code, arrives, departs, station.name));
    stops.push_back(boost::json::object{{"code", station.code},
                                        {"name", station.name},
                                        {"name_en", english_name(station)},
                                        {"arrives", call.arrives_s == kNoTime ? "" : arrives},
                                        {"departs", call.departs_s == kNoTime ? "" : departs}});
  }
  out.data = {{"train", run.numbers.front()}, {"stops", std::move(stops)}};
  return out;
}

answer show_segment(turn const& t, std::string_view argument) {
  auto const way = journey_in(t, argument);
  if (!way) return std::unexpected{way.error()};
  auto const& schedule = t.with.schedule;
  auto const& run = *schedule.find(way->departure.service);
  auto const shown = way_shown(schedule, way->departure, way->from, way->to);
  auto const minutes = duration_of(*way).count() / 60;
  auto const begins = run.calls[std::to_underlying(way->from)].distance_m;
  auto const ends = run.calls[std::to_underlying(way->to)].distance_m;
  auto const is_measured = run.distance_usable && begins != kNoDistance && ends != kNoDistance;
  auto const length = is_measured ? fmt::format("  {}KM", (ends - begins) / 1000) : std::string{};
  return page{
      .lines = {fmt::format("{}  {}  {} {} {} {}  {}  {:02}H{:02}M{}", shown->train,
                            long_date(shown->departs.day), shown->from,
                            in_digits(shown->departs.minutes), shown->arrival_text(), shown->to,
                            schedule.formation_of(run).name, minutes / 60, minutes % 60, length)},
      .data = shown->as_json()};
}

answer show_fares(turn const& t, std::string_view argument) {
  auto journeys = std::vector<direct_journey>{};
  if (number_in(argument)) {
    auto const one = journey_in(t, argument);
    if (!one) return std::unexpected{one.error()};
    journeys.push_back(*one);
  } else {
    auto const q = question_in(t, argument);
    if (!q) return std::unexpected{q.error()};
    journeys = find_journeys(t, *q);
  }
  return fares_page(t, journeys);
}

answer show_stations(turn const& t, std::string_view argument) {
  auto const found = find_stations(t.with.schedule, argument);
  if (argument.empty() || found.empty()) return no(why_not::city_pair, argument);
  auto out = page{};
  auto stations = boost::json::array{};
  for (auto const id : found) {
    auto const& each = *t.with.schedule.find(id);
    out.lines.push_back(fmt::format("{:<6} {}  {}", each.code, each.name, each.city));
    stations.push_back(boost::json::object{{"code", each.code},
                                           {"name", each.name},
                                           {"name_en", english_name(each)},
                                           {"city", each.city}});
  }
  out.data = {{"stations", std::move(stations)}};
  return out;
}

}  // namespace chepiao::host
