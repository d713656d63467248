#include "server/v1/waitlist_body.h"

#include <array>
#include <optional>
#include <string_view>
#include <utility>

#include "sales/command/refusals.h"
#include "sales/live_catalog/ride.h"
#include "server/common/json_body.h"
#include "server/common/stretch.h"
#include "server/v1/new_order.h"

namespace chepiao::api::v1 {
namespace {

namespace json = boost::json;

constexpr std::size_t kTextBytesMax = 64;
constexpr std::size_t kStationBytesMax = 256;
constexpr std::size_t kListMax = 256;  // beyond: not even counted as too many

result<wish_request> read_wish(timetable const& schedule,
                               json::value const& value,
                               std::string const& path) {
  auto const fields = TRY(json_fields::of(value, path));
  TRY(fields.only({"departure_id", "from", "to", "class", "standing"}));
  auto const id = TRY(fields.text("departure_id", kTextBytesMax));
  auto const from = TRY(fields.text("from", kStationBytesMax));
  auto const to = TRY(fields.text("to", kStationBytesMax));
  auto const code = TRY(fields.text("class", kTextBytesMax));
  auto const standing = fields.has("standing") && TRY(fields.flag("standing"));
  auto const departure = TRY(departure_of(schedule, id, fields.path_of("departure_id")));
  auto const stretch = TRY(stretch_between(schedule, *departure.run, from, to, path + "."));
  auto const place_class = TRY(class_called(schedule, code, fields.path_of("class")));
  return wish_request{.departure = departure.id,
                      .from = stretch.from,
                      .to = stretch.to,
                      .place_class = place_class,
                      .standing = standing,
                      .stations = stations_of(*departure.run, stretch.from, stretch.to)};
}

std::vector<leg_request> journeys_of(std::vector<wish_request> const& wishes) {
  auto out = std::vector<leg_request>{};
  for (auto const& one : wishes) {
    auto& leg = out.emplace_back();
    leg.departure = one.departure;
    leg.from = one.from;
    leg.to = one.to;
    leg.place_class = one.place_class;
  }
  return out;
}

struct cut_off {
  std::string_view text;
  seconds before;
};
constexpr auto kMinute = seconds{60};
constexpr auto kHour = 60 * kMinute;
constexpr auto kDay = 24 * kHour;
constexpr auto kCutOffs = std::to_array<cut_off>({{"20min", 20 * kMinute},
                                                  {"1h", kHour},
                                                  {"2h", 2 * kHour},
                                                  {"3h", 3 * kHour},
                                                  {"6h", 6 * kHour},
                                                  {"12h", 12 * kHour},
                                                  {"1d", kDay},
                                                  {"2d", 2 * kDay},
                                                  {"3d", 3 * kDay},
                                                  {"4d", 4 * kDay},
                                                  {"5d", 5 * kDay},
                                                  {"6d", 6 * kDay},
                                                  {"7d", 7 * kDay}});

// Either so long before getting on, or a moment.
result<waiting_limit> read_until(json_fields const& fields) {
  auto out = waiting_limit{};
  if (fields.has("ends_at")) {
    auto const at = parse_rfc3339(TRY(fields.text("ends_at", kTextBytesMax)));
    if (!at || *at == instant{} || fields.has("cut_off")) {
      return refuse(refusal_code::invalid_field, "ends_at");
    }
    out.moment = *at;
    return out;
  }
  if (!fields.has("cut_off")) {
    return out;
  }
  auto const text = TRY(fields.text("cut_off", kTextBytesMax));
  for (auto const& one : kCutOffs) {
    if (one.text == text) {
      out.before = one.before;
      return out;
    }
  }
  return refuse(refusal_code::invalid_field, "cut_off");
}

}  // namespace

result<waitlist_body> read_waitlist_body(timetable const& schedule,
                                         sale_limits const& rules,
                                         identity const& people,
                                         http::request const& request) {
  auto const& limits = rules.waitlist;
  auto memory = json_memory{};
  auto body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"wishes", "passengers", "cut_off", "ends_at", "added_trains"}));
  auto const* wishes = TRY(fields.list("wishes", 1, kListMax));
  auto const* passengers = TRY(fields.list("passengers", 1, kListMax));
  if (std::cmp_greater(wishes->size(), limits.wishes_per_request_max)) {
    return refuse(refusal_code::too_many_wishes, "wishes");
  }
  if (std::cmp_greater(passengers->size(), limits.passengers_max)) {
    return refuse(refusal_code::too_many_passengers, "passengers");
  }
  auto out = waitlist_body{
      .wishes = {}, .travellers = {}, .until = {}, .added_trains = false, .meaning = {}};
  for (auto i = std::size_t{0}; i < wishes->size(); ++i) {
    out.wishes.push_back(TRY(read_wish(schedule, (*wishes)[i], path_in("wishes", i))));
  }
  out.until = TRY(read_until(fields));
  out.added_trains = fields.has("added_trains") && TRY(fields.flag("added_trains"));
  out.travellers =
      TRY(read_travellers(schedule, rules, people, journeys_of(out.wishes), *passengers));
  body.erase("passengers");
  out.meaning = canonical_text(body);
  return out;
}

}  // namespace chepiao::api::v1
