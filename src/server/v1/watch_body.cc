#include "server/v1/watch_body.h"

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>

#include "platform/text/ascii.h"
#include "platform/text/utf8.h"
#include "sales/command/refusals.h"
#include "sales/inventory/seat_wish.h"
#include "server/common/json_body.h"
#include "server/common/place_lookup.h"
#include "server/common/refusals.h"
#include "server/common/stretch.h"
#include "server/v1/new_order.h"

namespace chepiao::api::v1 {
namespace {

constexpr auto kWatchTextMax = std::size_t{256};
constexpr auto kDaysMax = std::size_t{60};
constexpr auto kWaysMax = std::size_t{10};
constexpr auto kClassesMax = std::size_t{16};
constexpr auto kServicesMax = std::size_t{100};
constexpr auto kPriceMax = std::int64_t{10'000'000'000};
constexpr auto kGroupMax = std::ptrdiff_t{40};  // characters, of up to four bytes each
constexpr auto kMinutesOfDay = std::int64_t{24 * 60};

// Texts of a list that may be missing.
result<std::vector<std::string>> texts(json_fields const& fields,
                                       std::string_view name,
                                       std::size_t least,
                                       std::size_t most) {
  auto out = std::vector<std::string>{};
  if (least == 0 && !fields.has(name)) {
    return out;
  }
  auto const* const list = TRY(fields.list(name, least, most));
  for (auto i = std::size_t{0}; i < list->size(); ++i) {
    auto const& each = (*list)[i];
    auto const is_text =
        each.is_string() && !each.get_string().empty() && each.get_string().size() <= kWatchTextMax;
    if (!is_text) {
      return refuse(refusal_code::invalid_field, path_in(fields.path_of(name), i));
    }
    out.emplace_back(each.get_string());
  }
  return out;
}

// "08:30" as minutes of the day; "24:00" is its end.
result<std::int32_t> minute_of_day(json_fields const& fields,
                                   std::string_view name,
                                   std::int32_t otherwise) {
  if (!fields.has(name)) {
    return otherwise;
  }
  constexpr auto kPattern = std::string_view{"dd:dd"};
  auto const text = TRY(fields.text(name, kPattern.size()));
  auto const fits = std::ranges::equal(text, kPattern, [](char c, char wanted) {
    return wanted == 'd' ? is_digit(c) : c == wanted;
  });
  if (fits) {
    auto const minute = (text[3] - '0') * 10 + (text[4] - '0');
    auto const all = ((text[0] - '0') * 10 + (text[1] - '0')) * 60 + minute;
    if (minute < 60 && all <= kMinutesOfDay) {
      return all;
    }
  }
  return refuse(refusal_code::invalid_field, fields.path_of(name));
}

result<std::int64_t> number_or_none(json_fields const& fields,
                                    std::string_view name,
                                    std::int64_t most) {
  return fields.has(name) ? fields.number(name, 1, most) : result<std::int64_t>{0};
}

result<bool> flag_or_none(json_fields const& fields, std::string_view name) {
  return fields.has(name) ? fields.flag(name) : result<bool>{false};
}

result<std::string> read_group(json_fields const& fields) {
  if (!fields.has("group")) {
    return std::string{};
  }
  auto const text = TRY(fields.text("group", 4 * std::size_t{kGroupMax}));
  auto const characters =
      std::ranges::count_if(text, [](char c) { return !is_utf8_continuation(c); });
  return characters <= kGroupMax ? result<std::string>{std::string{text}}
                                 : refuse(refusal_code::invalid_field, fields.path_of("group"));
}

// In the words of an order's leg, which are looked at here and kept as they are.
result<std::string> read_seats(json_fields const& fields) {
  if (!fields.has("seats")) {
    return std::string{};
  }
  auto const text = TRY(fields.text("seats", kWatchTextMax));
  return parse_seat_wish(text) ? result<std::string>{std::string{text}}
                               : refuse(refusal_code::invalid_field, fields.path_of("seats"));
}

result<instant> read_begin(json_fields const& fields) {
  if (!fields.has("begins_at")) {
    return instant{};
  }
  auto const at = parse_rfc3339(TRY(fields.text("begins_at", kWatchTextMax)));
  return at ? result<instant>{*at}
            : refuse(refusal_code::invalid_field, fields.path_of("begins_at"));
}

result<std::vector<service_day>> read_days(json_fields const& fields) {
  auto out = std::vector<service_day>{};
  auto const dates = TRY(texts(fields, "dates", 1, kDaysMax));
  for (auto i = std::size_t{0}; i < dates.size(); ++i) {
    auto const day = parse_service_day(dates[i]);
    if (!day) {
      return refuse(refusal_code::invalid_field, path_in("dates", i));
    }
    out.push_back(*day);
  }
  return out;
}

result<std::vector<watched_way>> read_ways(timetable const& schedule,
                                           json_fields const& fields,
                                           std::string& refused_place) {
  auto out = std::vector<watched_way>{};
  auto const* const list = TRY(fields.list("ways", 1, kWaysMax));
  for (auto i = std::size_t{0}; i < list->size(); ++i) {
    auto const way = TRY(json_fields::of((*list)[i], path_in("ways", i)));
    TRY(way.only({"from", "to"}));
    for (auto const* end : {"from", "to"}) {
      auto const text = TRY(way.text(end, kWatchTextMax));
      if (auto const found = stations_named(schedule, text, way.path_of(end)); !found) {
        refused_place = text;
        return std::unexpected{found.error()};
      }
    }
    out.push_back({.from = std::string{TRY(way.text("from", kWatchTextMax))},
                   .to = std::string{TRY(way.text("to", kWatchTextMax))}});
  }
  return out;
}

// Codes, for classes given by code or by Chinese name.
result<std::vector<std::string>> read_classes(timetable const& schedule,
                                              json_fields const& fields) {
  auto out = TRY(texts(fields, "classes", 1, kClassesMax));
  for (auto i = std::size_t{0}; i < out.size(); ++i) {
    auto const named = std::ranges::find(schedule.place_classes, out[i], &place_class::name_zh);
    if (named != schedule.place_classes.end() && !schedule.class_by_code(out[i])) {
      out[i] = named->code;
    }
    TRY(class_called(schedule, out[i], path_in("classes", i)));
  }
  return out;
}

result<watch_wish> read_wish(timetable const& schedule,
                             json_fields const& fields,
                             std::string& refused_place) {
  auto out = watch_wish{};
  out.days = TRY(read_days(fields));
  out.ways = TRY(read_ways(schedule, fields, refused_place));
  out.classes = TRY(read_classes(schedule, fields));
  out.services = TRY(texts(fields, "services", 0, kServicesMax));
  out.not_services = TRY(texts(fields, "not_services", 0, kServicesMax));
  out.standing = TRY(flag_or_none(fields, "standing"));
  out.only_tell = TRY(flag_or_none(fields, "only_tell"));
  out.relay = TRY(flag_or_none(fields, "relay"));
  out.longer = TRY(flag_or_none(fields, "longer"));
  out.changes = TRY(flag_or_none(fields, "changes"));
  out.waitlist = TRY(flag_or_none(fields, "waitlist"));
  out.dry = TRY(flag_or_none(fields, "dry"));
  out.group = TRY(read_group(fields));
  out.seats = TRY(read_seats(fields));
  out.begins = TRY(read_begin(fields));
  out.leaves_from_minute = TRY(minute_of_day(fields, "leaves_from", 0));
  out.leaves_until_minute =
      TRY(minute_of_day(fields, "leaves_until", static_cast<std::int32_t>(kMinutesOfDay)));
  out.minutes_max = static_cast<std::int32_t>(
      TRY(number_or_none(fields, "duration_max_minutes", 14 * kMinutesOfDay)));
  out.price_max = minor_units{TRY(number_or_none(fields, "price_max", kPriceMax))};
  return out;
}

}  // namespace

result<watch_body> read_watch_body(timetable const& schedule,
                                   sale_limits const& limits,
                                   identity const& people,
                                   http::request const& request,
                                   std::string& refused_place) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"dates",     "ways",       "classes",     "services",     "not_services",
                   "standing",  "only_tell",  "leaves_from", "leaves_until", "duration_max_minutes",
                   "price_max", "passengers", "fewest",      "relay",        "longer",
                   "changes",   "waitlist",   "group",       "dry",          "seats",
                   "begins_at"}));
  auto out = watch_body{.wish = TRY(read_wish(schedule, fields, refused_place)), .travellers = {}};
  auto const* const passengers = TRY(fields.list("passengers", 1, kDaysMax));
  if (std::cmp_greater(passengers->size(), limits.passengers_per_order_max)) {
    return refuse(refusal_code::too_many_passengers, "passengers");
  }
  out.travellers = TRY(read_travellers(schedule, limits, people, {}, *passengers));
  if (!out.wish.only_tell) {
    // The job orders without the dates of birth, so the ticket type must be right on every day.
    TRY(check_ages(out.travellers, std::ranges::max(out.wish.boarding_days())));
  }
  out.wish.fewest = static_cast<std::uint8_t>(
      TRY(number_or_none(fields, "fewest", static_cast<std::int64_t>(passengers->size()))));
  return out;
}

}  // namespace chepiao::api::v1
