#include "cli/watch/station_list.h"

#include <algorithm>
#include <array>
#include <utility>

#include <fmt/format.h>

#include "platform/text/ascii.h"
#include "platform/text/scan.h"

namespace chepiao::upstream {
namespace {

// Each record is "@bjb|北京北|VAP|beijingbei|bjb|0|0357|北京|||"; older lists end before the city.
std::vector<station> stations_in_script(std::string_view script) {
  constexpr auto kStationsMax = std::size_t{100'000};
  auto out = std::vector<station>{};
  for (auto rest = between(script, "'", "'"); !rest.empty() && out.size() < kStationsMax;) {
    auto record = take_field(rest, '@');
    auto fields = std::array<std::string_view, 8>{};
    std::ranges::generate(fields, [&] { return take_field(record, '|'); });
    if (!fields[2].empty()) {
      auto& added = out.emplace_back();
      added.name = fields[1];
      added.code = fields[2];
      added.pinyin = fields[3];
      added.initials = fields[4];
      added.city = fields[7];
    }
  }
  return out;
}

std::string unresolved_station_message(place_index const& index, std::string const& text) {
  auto places = index.named(text);
  auto const is_ambiguous = !places.empty();
  if (!is_ambiguous) {
    places = index.suggest(text);
  }
  auto names = std::vector<std::string>{};
  for (auto const& each : places) {
    names.push_back(each.name);
  }
  auto const offered = fmt::format("{}", fmt::join(names, ", "));
  if (is_ambiguous) {
    return coded_message("ambiguous_station", fmt::format("“{}”可能指：{}", text, offered),
                         fmt::format("'{}' may mean {}", text, offered));
  }
  return coded_message(
      "unknown_station",
      fmt::format("没有这个车站：{}{}", text, names.empty() ? "" : "，是否想找：" + offered),
      fmt::format("There is no station '{}'{}", text,
                  names.empty() ? "" : "; did you mean " + offered + "?"));
}

}  // namespace

station_list::station_list(std::string_view script) : stations_{stations_in_script(script)} {}

or_trouble<searched_station> station_list::find(std::string const& text) const {
  auto const place = index_.resolve(text);
  if (!place) {
    return in_trouble(trouble::kind::impossible, unresolved_station_message(index_, text));
  }
  auto const station_at = [this](station_id id) -> station const& {
    return stations_[std::to_underlying(id)];
  };
  auto const main = std::ranges::find_if(
      place->stations, [&](station_id id) { return station_at(id).name == place->name; });
  auto const& found = station_at(main == place->stations.end() ? place->stations.front() : *main);
  // A code stands for its whole city in this protocol.
  auto const is_exact =
      !place->is_city && found.name == found.city && !equals_ignoring_case(text, found.code);
  return searched_station{found.code, is_exact};
}

std::string station_list::name_of(std::string const& code) const {
  auto const found = std::ranges::find(stations_, code, &station::code);
  return found == stations_.end() ? code : found->name;
}

}  // namespace chepiao::upstream
