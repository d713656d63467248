#include "server/console/departure_operations.h"

#include <algorithm>
#include <chrono>
#include <optional>
#include <string>
#include <utility>

#include "platform/text/json_fields.h"
#include "sales/command/refusals.h"
#include "server/common/place_lookup.h"

namespace chepiao::api::admin {
namespace {

constexpr auto kStopNameBytesMax = std::size_t{256};
constexpr auto kSeatNameBytesMax = std::size_t{16};
constexpr auto kSeatsNamedMax = std::size_t{256};

class operation_reader {
 public:
  operation_reader(timetable const& schedule,
                   known_departure const& departure,
                   boost::json::object const& body)
      : schedule_{schedule}, departure_{departure}, body_{body}, fields_{body, ""} {}

  result<command_body> delay() const {
    using std::chrono::minutes;
    TRY(fields_.only({"from", "minutes"}));
    auto const most = std::chrono::floor<minutes>(departure_status::kDelayMax).count();
    auto const late = minutes{TRY(fields_.number("minutes", 0, most))};
    auto const from = TRY(optional_stop("from", 0));
    auto const first = stop_ref{.station = departure_.run->calls.front().at, .index = {}};
    return delay_departure{.departure = departure_.id, .delays = {{from.value_or(first), late}}};
  }

  result<command_body> platform() const {
    TRY(fields_.only({"station", "platform"}));
    auto asked =
        set_platform{.departure = departure_.id, .stop = TRY(stop("station", 0)), .platform = {}};
    auto const* const given = body_.if_contains("platform");
    if (given == nullptr || !(given->is_null() || *given == "")) {
      asked.platform = TRY(fields_.text("platform", departure_status::kPlatformBytesMax));
    }
    return asked;
  }

  result<command_body> seats(bool blocked) const {
    TRY(fields_.only({"seats", "from", "to"}));
    auto asked = block_seats{.departure = departure_.id, .seats = {}, .blocked = blocked};
    auto const* const list = TRY(fields_.list("seats", 1, kSeatsNamedMax));
    for (auto i = std::size_t{0}; i < list->size(); ++i) {
      auto const each = TRY(json_fields::of((*list)[i], path_in("seats", i)));
      TRY(each.only({"coach", "seat"}));
      auto& name = asked.seats.emplace_back();
      name.coach = TRY(each.text("coach", kSeatNameBytesMax));
      if (each.has("seat")) {
        name.label = TRY(each.text("seat", kSeatNameBytesMax));
      }
    }
    asked.from = TRY(optional_stop("from", 0));
    asked.to =
        TRY(optional_stop("to", asked.from ? std::to_underlying(asked.from->index) + 1U : 1U));
    return asked;
  }

  result<command_body> sales(bool closed) const {
    TRY(fields_.only({}));
    return set_sales_closed{.departure = departure_.id, .closed = closed};
  }

 private:
  // The first call at the named place, at or after `first`.
  result<stop_ref> stop(char const* field, std::size_t first) const {
    auto const name = TRY(fields_.text(field, kStopNameBytesMax));
    auto const stations = TRY(stations_named(schedule_, name, field));
    auto const& calls = departure_.run->calls;
    for (auto i = first; i < calls.size(); ++i) {
      if (std::ranges::find(stations, calls[i].at) != stations.end()) {
        return stop_ref{.station = calls[i].at, .index = stop_index{static_cast<std::uint16_t>(i)}};
      }
    }
    return refuse(refusal_code::not_served, field);
  }

  result<std::optional<stop_ref>> optional_stop(char const* field, std::size_t first) const {
    if (!fields_.has(field)) {
      return std::nullopt;
    }
    return TRY(stop(field, first));
  }

  timetable const& schedule_;
  known_departure departure_;
  boost::json::object const& body_;
  json_fields fields_;
};

}  // namespace

result<command_body> read_day_operation(timetable const& schedule,
                                        known_departure const& departure,
                                        day_operation operation,
                                        boost::json::object const& body) {
  auto const reader = operation_reader{schedule, departure, body};
  switch (operation) {
    case day_operation::delay:
      return reader.delay();
    case day_operation::platform:
      return reader.platform();
    case day_operation::block:
    case day_operation::release:
      return reader.seats(operation == day_operation::block);
    case day_operation::close:
    case day_operation::open:
      return reader.sales(operation == day_operation::close);
  }
  std::unreachable();
}

}  // namespace chepiao::api::admin
