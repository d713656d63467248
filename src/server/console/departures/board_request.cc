#include "server/console/departures/board_request.h"

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <string_view>

#include "platform/text/utf8.h"
#include "server/common/place_lookup.h"
#include "server/common/query.h"

namespace chepiao::api::admin {
namespace {

constexpr auto kBoardDaysMax = 31;
constexpr auto kBoardTextBytesMax = std::size_t{256};
constexpr auto kBoardOffsetMax = std::size_t{10'000'000};

// In the order of their enums.
constexpr auto kBoardSorts =
    std::to_array<std::string_view>({"time", "train", "sold", "load", "waiting", "delay"});
constexpr auto kBoardStates = std::to_array<std::string_view>(
    {"delayed", "cancelled", "shortened", "sales_closed", "waitlisted"});

template <typename Enum, typename Names>
result<Enum> board_choice(Names const& names, std::string_view given, char const* field) {
  auto const at = std::ranges::find(names, given);
  if (at == names.end()) return refuse(refusal_code::invalid_field, field);
  return static_cast<Enum>(at - names.begin());
}

// Empty if it is not given.
result<std::string_view> board_parameter(http::request const& request, char const* name) {
  auto const text = request.query_value(name).value_or("");
  if (text.size() > kBoardTextBytesMax || !is_utf8(text)) {
    return refuse(refusal_code::invalid_field, name);
  }
  return text;
}

}  // namespace

result<board_query> read_board_query(http::request const& request,
                                     timetable const& schedule,
                                     instant now) {
  auto out = board_query{.first_day = schedule.today(now)};
  if (!TRY(board_parameter(request, "date")).empty()) {
    out.first_day = TRY(query_day(request, "date"));
  }
  if (auto const station = TRY(board_parameter(request, "station")); !station.empty()) {
    out.stations = TRY(stations_named(schedule, station, "station"));
  }
  out.train = TRY(board_parameter(request, "train"));
  if (auto const state = TRY(board_parameter(request, "state")); !state.empty()) {
    out.state = TRY(board_choice<board_state>(kBoardStates, state, "state"));
  }
  out.last_day = out.first_day;
  if (!TRY(board_parameter(request, "until")).empty()) {
    out.last_day = TRY(query_day(request, "until"));
  }
  if (out.last_day < out.first_day || out.last_day - out.first_day >= kBoardDaysMax) {
    return refuse(refusal_code::invalid_field, "until");
  }
  if (auto const upcoming = TRY(board_parameter(request, "upcoming")); upcoming == "true") {
    out.not_before = now;
  } else if (!upcoming.empty() && upcoming != "false") {
    return refuse(refusal_code::invalid_field, "upcoming");
  }
  if (auto sort = TRY(board_parameter(request, "sort")); !sort.empty()) {
    out.descending = sort.starts_with('-');
    sort.remove_prefix(out.descending ? 1 : 0);
    out.sort = TRY(board_choice<board_sort>(kBoardSorts, sort, "sort"));
  }
  out.limit = TRY(query_number(request, "limit", {.least = 1, .most = 200, .otherwise = 50}));
  out.offset =
      TRY(query_number(request, "cursor", {.least = 0, .most = kBoardOffsetMax, .otherwise = 0}));
  return out;
}

}  // namespace chepiao::api::admin
