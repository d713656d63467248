#include <algorithm>
#include <cmath>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "catalog/bundle/service_days.h"
#include "catalog/feed/cell_values.h"
#include "catalog/import/native_days.h"
#include "catalog/timetable/builder.h"
#include "catalog/timetable/calendar_math.h"
#include "catalog/timetable/known_names.h"
#include "catalog/timetable/lasting_keys.h"
#include "catalog/timetable/position.h"
#include "catalog/timetable/service_mode.h"
#include "planning/catalog_drafts/catalog_editor.h"
#include "planning/catalog_drafts/collection.h"
#include "planning/catalog_drafts/draft_error.h"
#include "planning/catalog_drafts/draft_view.h"
#include "planning/catalog_drafts/field_reader.h"

// Calendars, services, and the single departures that differ from their service.

namespace chepiao {
namespace {

constexpr auto kOpenStart = service_day{0};
constexpr auto kOpenEnd = service_day{84'005};  // 2199-12-31, as the importers write "no end"
constexpr auto kListedDaysMax = std::size_t{10'000};
constexpr auto kDistanceMaxM = std::int64_t{1'000'000'000};

boost::json::object days_json(calendar const& days) {
  auto const dates = [](std::vector<service_day> const& list) {
    auto out = boost::json::array{};
    for (auto const day : list) {
      out.emplace_back(to_text(day));
    }
    return out;
  };
  auto weekdays = boost::json::array{};
  for (auto i = 0; i < 7; ++i) {
    if (((days.weekdays >> i) & 1) != 0) {
      weekdays.emplace_back(i + 1);
    }
  }
  auto const has_start = days.weekdays != 0 && days.from > kOpenStart;
  auto const has_end = days.weekdays != 0 && days.until < kOpenEnd;
  return {{"weekdays", std::move(weekdays)},
          {"from", text_or_null(has_start ? to_text(days.from) : "")},
          {"until", text_or_null(has_end ? to_text(days.until) : "")},
          {"added", dates(days.added)},
          {"removed", dates(days.removed)}};
}

draft_result<calendar> read_days(field_reader const& in) {
  TRY(in.only({"weekdays", "from", "until", "added", "removed"}));
  auto days = calendar{.from = TRY(in.day("from")).value_or(kOpenStart),
                       .until = TRY(in.day("until")).value_or(kOpenEnd),
                       .added = TRY(in.days("added", kListedDaysMax)),
                       .removed = {}};
  days.removed = TRY(in.days("removed", kListedDaysMax));
  for (auto const weekday : TRY(in.numbers("weekdays", 1, 7))) {
    days.weekdays |= static_cast<std::uint8_t>(1U << (weekday - 1));
  }
  if (days.until < days.from) {
    return in.fail("until", "must not be before from", "不能早于 from");
  }
  if (days.weekdays == 0 && days.added.empty()) {
    return in.fail("weekdays", "must name a day (1 is Monday), unless added lists dates",
                   "至少应选一天（1 为周一），或在 added 中列出日期");
  }
  return normalized(std::move(days));
}

// An object, or a text as in services.csv: "Mon-Fri 2027-01-01..2027-06-30".
draft_result<calendar> read_days_field(field_reader const& in) {
  if (!in.has("days") || !in.find("days")->is_string()) {
    return read_days(TRY(in.nested("days")));
  }
  auto const days = parse_days(TRY(in.text("days", std::size_t{64} * 1024)));
  if (!days) {
    return in.fail("days", "cannot be read: " + days.error(),
                   "无法识别，写法如“每天”或“周一至周五”");
  }
  if (std::max(days->added.size(), days->removed.size()) > kListedDaysMax) {
    return in.fail("days", "adds or removes more than 10000 dates", "增减的日期不能超过 10000 个");
  }
  return normalized(*days);
}

boost::json::object stop_json(std::string_view station, call const& c) {
  auto const time = [](std::int32_t s) {
    return text_or_null(s == kNoTime ? "" : clock_time_text(s));
  };
  return {{"station", station},
          {"arrive", time(c.arrives_s)},
          {"depart", time(c.departs_s)},
          {"distance_m",
           c.distance_m == kNoDistance ? boost::json::value{} : boost::json::value(c.distance_m)},
          {"boards", c.boards},
          {"alights", c.alights}};
}

boost::json::array stops_json(timetable const& schedule, service const& run) {
  auto out = boost::json::array{};
  for (auto const& c : run.calls) {
    out.emplace_back(stop_json(schedule.stations[position(c.at)].code, c));
  }
  return out;
}

// Without its station.
draft_result<call> read_call(field_reader const& stop) {
  TRY(stop.only({"station", "arrive", "depart", "distance_m", "km", "boards", "alights"}));
  auto out = call{.arrives_s = TRY(stop.time_s("arrive")).value_or(kNoTime),
                  .departs_s = TRY(stop.time_s("depart")).value_or(kNoTime),
                  .distance_m = static_cast<std::int32_t>(
                      TRY(stop.number("distance_m", 0, kDistanceMaxM, kNoDistance))),
                  .boards = TRY(stop.flag("boards", true)),
                  .alights = TRY(stop.flag("alights", true))};
  if (auto const km = TRY(stop.decimal("km", 0, static_cast<double>(kDistanceMaxM) / 1000))) {
    out.distance_m = static_cast<std::int32_t>(std::lround(*km * 1000));
  }
  if (out.arrives_s == kNoTime && out.departs_s == kNoTime) {
    return stop.fail("depart", "or arrive is required", "和 arrive 至少应填一个");
  }
  return out;
}

draft_result<std::vector<field_reader>> stop_readers(field_reader const& in) {
  return in.objects("stops", 2, timetable_builder::kCallsMax);
}

// `imported` may have falling distances, which importers accept.
draft_result<boost::json::array> checked_stops(field_reader const& in, service const* imported) {
  auto const checks_distances = imported == nullptr || imported->distance_usable;
  auto out = boost::json::array{};
  auto latest = std::int32_t{0};
  auto reached = std::int32_t{0};
  for (auto const& stop : TRY(stop_readers(in))) {
    auto const station = TRY(stop.required_text("station"));
    auto const c = TRY(read_call(stop));
    for (auto const& [name, time] : {std::pair{"arrive", c.arrives_s}, {"depart", c.departs_s}}) {
      if (time > timetable_builder::kLatestTimeS) {
        return stop.fail(name, "must be within 14 days of the start", "应在始发日起 14 天之内");
      }
      if (time != kNoTime && time < latest) {
        auto const before = clock_time_text(latest);
        return stop.fail(
            name, fmt::format("must not be before {}; the second day starts at 24:00", before),
            fmt::format("不能早于 {}；次日从 24:00 起算", before));
      }
      latest = std::max(latest, time);
    }
    if (checks_distances && c.distance_m != kNoDistance && c.distance_m < reached) {
      return stop.fail(stop.has("km") ? "km" : "distance_m",
                       "must not be less than at an earlier stop", "不能小于前面车站的里程");
    }
    reached = std::max(reached, c.distance_m);
    out.emplace_back(stop_json(station, c));
  }
  return out;
}

draft_result<void> put_formation_and_stops(catalog_editor& out,
                                           service_id id,
                                           boost::json::object const& value) {
  auto calls = std::vector<call>{};
  for (auto const& stop : TRY(stop_readers(field_reader{value}))) {
    calls.push_back(TRY(read_call(stop)));
    calls.back().at = out.id_of_station(text_in(stop.object(), "station"));
  }
  auto& run = out.schedule().services[position(id)];
  auto const name = text_in(value, "formation");
  // An unchanged formation stays marked as assumed.
  if (run.calls.empty() || out.schedule().formation_of(run).name != name) {
    run.formation = TRY(out.index_of_formation(name));
  }
  out.set_calls(id, std::move(calls));
  return {};
}

service const* running_in(base_catalog const& base, std::string_view key) {
  auto const* const found = base.service_with_key(key);
  return found == nullptr || found->calls.empty() ? nullptr : found;
}

bool has_exception(base_catalog const& base, service const& run, service_day day) {
  auto const& t = base.schedule();
  return !t.calendars[run.days].runs_on(day) && defined_days(t, run).runs_on(day);
}

// The service of which this one is a changed departure, if any.
service const* parent_of(base_catalog const& base, service const& run) {
  auto const named = parse_day_service_key(run.key);
  auto const* const parent = named ? running_in(base, named->first) : nullptr;
  return parent != nullptr && has_exception(base, *parent, named->second) ? parent : nullptr;
}

draft_result<void> check_no_mark(std::string const& field, std::string_view name) {
  if (name.contains(kExceptionMark)) {
    return reject_field(field, field + " must not contain @", field + " 不能包含 @");
  }
  return {};
}

class calendar_collection final : public collection {
 public:
  calendar_collection() : collection{{.name = "calendars", .key_fields = {"name"}}} {}

  void each(base_catalog const& base, visitor const& visit) const override {
    for (auto const& days : base.schedule().calendars) {
      if (is_shared(days)) {
        visit({days.name}, {});
      }
    }
  }

  entity_value read(base_catalog const& base, entity_key const& key) const override {
    auto const index = calendar_named(base.schedule(), key[0]);
    auto const& all = base.schedule().calendars;
    return index && is_shared(all[*index]) ? days_json(all[*index]) : entity_value{};
  }

  draft_result<boost::json::object> check(draft_view const&,
                                          entity_key const& key,
                                          field_reader const& in) const override {
    TRY(check_no_mark("name", key[0]));
    return days_json(TRY(read_days(in)));
  }

  draft_result<void> put(catalog_editor& out,
                         entity_key const& key,
                         boost::json::object const& value) const override {
    auto days = TRY(read_days(field_reader{value}));
    days.name = key[0];
    auto& t = out.schedule();
    // Exceptions are told from the old definition, so they are collected before it is replaced.
    auto users = std::vector<std::pair<service_id, std::vector<service_day>>>{};
    for (auto const& run : t.services) {
      if (!run.calls.empty() && t.calendars[run.days].name == days.name) {
        users.emplace_back(run.id, exception_days(t, run));
      }
    }
    auto const index = calendar_named(t, days.name);
    (index ? t.calendars[*index] : t.calendars.emplace_back()) = days;
    for (auto& [id, exceptions] : users) {
      out.set_days(id, days, std::move(exceptions));
    }
    return {};
  }

  void remove(catalog_editor& out, entity_key const& key) const override {
    for (auto& days : out.schedule().calendars) {
      if (days.name == key[0]) {
        days.name.clear();
      }
    }
  }
};

// Absent rather than null, so that a service equals its copy in a draft of an earlier release.
boost::json::object with_stated_mode(std::optional<transport_mode> mode, boost::json::object run) {
  if (mode) {
    run["mode"] = name_of(*mode);
  }
  return run;
}

boost::json::object service_json(timetable const& t,
                                 service const& run,
                                 std::string const& formation,
                                 calendar const& days,
                                 std::string const& zone) {
  return with_stated_mode(
      run.mode,
      {{"numbers", texts_json(run.numbers)},
       {"kind", text_or_null(run.kind)},
       {"route", text_or_null(run.route)},
       {"zone", text_or_null(zone == t.operator_zone ? "" : zone)},
       {"formation", formation},
       {"calendar", text_or_null(is_shared(days) ? days.name : "")},
       {"days", is_shared(days) ? boost::json::value{} : boost::json::value(days_json(days))},
       {"stops", stops_json(t, run)}});
}

class service_collection final : public collection {
 public:
  service_collection()
      : collection{{.name = "services",
                    .key_fields = {"key"},
                    .references = {{"stations", "stops.station"},
                                   {"formations", "formation"},
                                   {"calendars", "calendar"}}}} {}

  void each(base_catalog const& base, visitor const& visit) const override {
    auto const& t = base.schedule();
    for (auto const& run : t.services) {
      if (!run.calls.empty() && parent_of(base, run) == nullptr) {
        visit({run.key}, fmt::format("{} {} {}", fmt::join(run.numbers, " "),
                                     t.stations[position(run.calls.front().at)].name,
                                     t.stations[position(run.calls.back().at)].name));
      }
    }
  }

  entity_value read(base_catalog const& base, entity_key const& key) const override {
    auto const* const run = running_in(base, key[0]);
    if (run == nullptr || parent_of(base, *run) != nullptr) {
      return std::nullopt;
    }
    auto const& t = base.schedule();
    return service_json(t, *run, t.formation_of(*run).name, defined_days(t, *run),
                        t.zones[run->zone]);
  }

  draft_result<boost::json::object> check(draft_view const& view,
                                          entity_key const& key,
                                          field_reader const& in) const override {
    TRY(in.only(
        {"numbers", "kind", "mode", "route", "zone", "formation", "calendar", "days", "stops"}));
    if (!read(view.base(), key)) {
      TRY(check_no_mark("key", key[0]));
    }
    auto numbers = TRY(in.texts("numbers", 1, 100));
    std::ranges::transform(numbers, numbers.begin(), plain_code);
    if (std::set(numbers.begin(), numbers.end()).size() != numbers.size()) {
      return in.fail("numbers", "has a number twice", "中有重复的班次");
    }
    if (in.has("calendar") == in.has("days")) {
      return in.fail("days", "or calendar is required, but not both",
                     "和 calendar 应填且只能填一个");
    }
    auto const zone = TRY(in.zone("zone"));
    auto const is_usual_zone = zone == text_in(view.find("network", {}).value(), "zone");
    auto const mode_text = plain_code(TRY(in.text("mode")));
    auto const mode = parse_transport_mode(mode_text);
    if (!mode && !mode_text.empty()) {
      return in.fail("mode", "must be rail, bus or ferry", "应为 rail、bus 或 ferry");
    }
    return with_stated_mode(
        mode,
        {{"numbers", texts_json(numbers)},
         {"kind", text_or_null(plain_code(TRY(in.text("kind"))))},
         {"route", text_or_null(TRY(in.text("route")))},
         {"zone", text_or_null(is_usual_zone ? "" : zone)},
         {"formation", TRY(in.required_text("formation"))},
         {"calendar", text_or_null(in.has("calendar") ? TRY(in.required_text("calendar")) : "")},
         {"days", in.has("days") ? boost::json::value(days_json(TRY(read_days_field(in))))
                                 : boost::json::value{}},
         {"stops", TRY(checked_stops(in, running_in(view.base(), key[0])))}});
  }

  draft_result<void> put(catalog_editor& out,
                         entity_key const& key,
                         boost::json::object const& value) const override {
    auto const id = out.id_of_service(key[0]);
    auto& t = out.schedule();
    auto& run = t.services[position(id)];
    auto const exceptions = run.calls.empty() ? std::vector<service_day>{} : exception_days(t, run);
    auto const numbers = texts_in(value, "numbers");
    auto const zone = text_in(value, "zone");
    run.number_assumed = run.number_assumed && numbers == run.numbers;
    run.numbers = numbers;
    run.kind = text_in(value, "kind");
    run.mode = transport_mode_named(text_in(value, "mode"));
    run.route = text_in(value, "route");
    run.zone = out.index_of_zone(zone.empty() ? t.operator_zone : zone);
    TRY(put_formation_and_stops(out, id, value));
    auto const shared = calendar_named(t, text_in(value, "calendar"));
    auto days = shared ? t.calendars[*shared] : TRY(read_days_field(field_reader{value}));
    out.set_days(id, std::move(days), exceptions);
    for (auto const day : exceptions) {
      if (auto* const changed = out.running_service(day_service_key(key[0], day))) {
        copy_train_identity(run, *changed);
      }
    }
    return {};
  }

  void remove(catalog_editor& out, entity_key const& key) const override { out.withdraw(key[0]); }

  void describe(draft_view const& view,
                entity_key const& key,
                boost::json::object& out) const override {
    auto dates = std::set<std::string>{};
    auto const* const run = running_in(view.base(), key[0]);
    if (run != nullptr) {
      for (auto const day : exception_days(view.base().schedule(), *run)) {
        dates.insert(to_text(day));
      }
    }
    auto const& edits = view.edits();
    for (auto at = edits.lower_bound({"departures", key});
         at != edits.end() && at->first.first == "departures" && at->first.second[0] == key[0];
         ++at) {
      if (at->second.value.empty()) {
        dates.erase(at->first.second[1]);
      } else {
        dates.insert(at->first.second[1]);
      }
    }
    auto& exceptions = out["exceptions"].emplace_array();
    for (auto const& date : dates) {
      if (auto const departure = view.find("departures", {key[0], date})) {
        exceptions.emplace_back(boost::json::object{
            {"key", key_text({key[0], date})}, {"date", date}, {"runs", departure->at("runs")}});
      }
    }
    out["service_id"] =
        run == nullptr ? boost::json::value{} : boost::json::value(std::to_underlying(run->id));
  }
};

class departure_collection final : public collection {
 public:
  departure_collection()
      : collection{{.name = "departures",
                    .key_fields = {"service", "date"},
                    .references = {{"stations", "stops.station"}, {"formations", "formation"}}}} {}

  void each(base_catalog const& base, visitor const& visit) const override {
    for (auto const& run : base.schedule().services) {
      if (!run.calls.empty()) {
        for (auto const day : exception_days(base.schedule(), run)) {
          visit({run.key, to_text(day)}, fmt::format("{}", fmt::join(run.numbers, " ")));
        }
      }
    }
  }

  // A departure's id, as searches and orders have it, names it too.
  entity_key usual_key(draft_view const& view, entity_key key) const override {
    auto const id = key[1].empty() ? parse_departure_id(key[0]) : std::nullopt;
    auto const& services = view.base().schedule().services;
    if (id && position(id->service) < services.size()) {
      auto const& run = services[position(id->service)];
      auto const* const parent = parent_of(view.base(), run);
      return {(parent != nullptr ? *parent : run).key, to_text(id->day)};
    }
    if (auto const day = parse_date(key[1])) {
      key[1] = to_text(*day);
    }
    return key;
  }

  entity_value read(base_catalog const& base, entity_key const& key) const override {
    auto const* const run = running_in(base, key[0]);
    auto const day = parse_service_day(key[1]);
    if (run == nullptr || !day || !has_exception(base, *run, *day)) {
      return std::nullopt;
    }
    auto const& t = base.schedule();
    auto const* const changed = running_in(base, day_service_key(key[0], *day));
    return changed == nullptr ? deleted()
                              : running(boost::json::value(t.formation_of(*changed).name),
                                        stops_json(t, *changed));
  }

  entity_value implied(draft_view const& view, entity_key const& key) const override {
    auto const run = view.find("services", {key[0]});
    auto const day = parse_service_day(key[1]);
    if (!run || !day) {
      return std::nullopt;
    }
    auto const& own = run->at("days");
    auto days =
        own.is_object() ? own.get_object() : view.find("calendars", {text_in(*run, "calendar")});
    if (!days) return std::nullopt;
    // Only this day matters, and an imported calendar may list more than the reader takes.
    auto const date = boost::json::value(to_text(*day));
    for (auto const* const name : {"added", "removed"}) {
      auto& dates = days->at(name).as_array();
      dates = boost::json::array(std::ranges::count(dates, date) > 0 ? 1U : 0U, date);
    }
    auto const defined = read_days(field_reader{*days});  // refuses a calendar without days
    if (!defined || !defined->runs_on(*day)) return std::nullopt;
    return running(run->at("formation"), run->at("stops").as_array());
  }

  entity_value deleted() const override {
    return boost::json::object{{"runs", false}, {"formation", nullptr}, {"stops", nullptr}};
  }

  // What the body leaves out is as in the service.
  draft_result<boost::json::object> check(draft_view const& view,
                                          entity_key const& key,
                                          field_reader const& in) const override {
    TRY(in.only({"runs", "formation", "stops"}));
    if (!TRY(in.flag("runs", true))) {
      return deleted().value();
    }
    auto out = implied(view, key).value();
    if (in.has("formation")) {
      out["formation"] = TRY(in.required_text("formation"));
    }
    if (in.has("stops")) {
      out["stops"] = TRY(checked_stops(in, running_in(view.base(), key[0])));
    }
    return out;
  }

  draft_result<void> put(catalog_editor& out,
                         entity_key const& key,
                         boost::json::object const& value) const override {
    auto const day = parse_service_day(key[1]).value();
    auto const parent = out.id_of_service(key[0]);
    set_exception(out, parent, day, true);
    if (!value.at("runs").as_bool()) {
      out.withdraw(day_service_key(key[0], day));
      return {};
    }
    auto const id = out.id_of_service(day_service_key(key[0], day));
    auto& services = out.schedule().services;
    auto& changed = services[position(id)];
    if (changed.calls.empty()) {
      changed.formation = services[position(parent)].formation;
      changed.calls = services[position(parent)].calls;
      changed.distance_usable = services[position(parent)].distance_usable;
    }
    copy_train_identity(services[position(parent)], changed);
    changed.lasting_key = lasting_key_of(services[position(parent)], day);
    TRY(put_formation_and_stops(out, id, value));
    out.set_days(id, {.from = {}, .until = {}, .added = {day}, .removed = {}}, {});
    return {};
  }

  void remove(catalog_editor& out, entity_key const& key) const override {
    auto const day = parse_service_day(key[1]).value();
    out.withdraw(day_service_key(key[0], day));
    set_exception(out, out.id_of_service(key[0]), day, false);
  }

 private:
  static boost::json::object running(boost::json::value formation, boost::json::array stops) {
    return {{"runs", true}, {"formation", std::move(formation)}, {"stops", std::move(stops)}};
  }

  static void set_exception(catalog_editor& out, service_id id, service_day day, bool has_one) {
    auto const& t = out.schedule();
    auto const& run = t.services[position(id)];
    auto exceptions = exception_days(t, run);
    std::erase(exceptions, day);
    if (has_one) {
      exceptions.push_back(day);
    }
    out.set_days(id, defined_days(t, run), std::move(exceptions));
  }
};

}  // namespace

boost::json::object source_service_json(timetable const& t, source_service const& source) {
  return service_json(t, source.run, source.formation, source.days, source.zone);
}

void add_service_collections(collection_list& all) {
  all.push_back(std::make_unique<calendar_collection>());
  all.push_back(std::make_unique<service_collection>());
  all.push_back(std::make_unique<departure_collection>());
}

}  // namespace chepiao
