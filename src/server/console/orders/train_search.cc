#include <algorithm>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "platform/text/ascii.h"
#include "platform/text/json_text.h"
#include "platform/text/typed_text.h"
#include "server/common/json_body.h"
#include "server/console/orders/order_console.h"

namespace chepiao::api::admin::order_console {
namespace {

constexpr auto kTrainsMax = std::size_t{5};

struct train_match {
  std::string_view number;
  service const* train = nullptr;
};

// One for each number that begins with the text, shortest first.
std::vector<train_match> trains_starting_with(timetable const& schedule, std::string_view typed) {
  auto const wanted = upper_case(compact_number(typed));
  auto out = std::vector<train_match>{};
  for (auto const& train : schedule.services) {
    for (auto const& number : train.numbers) {
      if (!wanted.empty() && !train.calls.empty() &&
          upper_case(compact_number(number)).starts_with(wanted)) {
        out.push_back({.number = number, .train = &train});
      }
    }
  }
  std::ranges::stable_sort(
      out, {}, [](train_match const& m) { return std::tuple{m.number.size(), m.number}; });
  auto const repeated = std::ranges::unique(out, {}, &train_match::number);
  out.erase(repeated.begin(), repeated.end());
  out.resize(std::min(out.size(), kTrainsMax));
  return out;
}

}  // namespace

outcome search_trains(context& with, http::request const& request) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"q"}));
  auto const typed = TRY(fields.text("q", kSearchBytesMax));
  auto out = std::string{"{\"trains\":["};
  for (auto const& [number, train] : trains_starting_with(with.text.schedule, typed)) {
    out += out.back() == '[' ? "{\"number\":" : ",{\"number\":";
    append_quoted(out, number);
    out += ",\"from\":";
    out += with.text.names.station(train->calls.front().at);
    out += ",\"to\":";
    out += with.text.names.station(train->calls.back().at);
    out += '}';
  }
  return private_json(200, out + "]}");
}

}  // namespace chepiao::api::admin::order_console
