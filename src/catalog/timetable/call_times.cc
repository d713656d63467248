#include "catalog/timetable/call_times.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <utility>
#include <vector>

#include <fmt/format.h>

namespace chepiao {

void shift_times(std::span<call> calls, std::int32_t by_s) {
  for (auto& c : calls) {
    c.arrives_s = c.arrives_s == kNoTime ? kNoTime : c.arrives_s + by_s;
    c.departs_s = c.departs_s == kNoTime ? kNoTime : c.departs_s + by_s;
  }
}

bool have_same_times(std::span<call const> a, std::span<call const> b) {
  if (a.size() != b.size()) {
    return false;
  }
  for (auto i = std::size_t{0}; i < a.size(); ++i) {
    if (a[i].at != b[i].at || (i > 0 && arrival_s(a[i]) != arrival_s(b[i])) ||
        (i + 1 < a.size() && departure_s(a[i]) != departure_s(b[i]))) {
      return false;
    }
  }
  return true;
}

std::int32_t day_shift(std::span<call const> before,
                       std::span<call const> after,
                       std::int32_t clock_shift_s) {
  constexpr auto kToleranceS = std::int32_t{6 * 3600};
  auto const earlier_by = [&](call const& was, call const& is) {
    return departure_s(was) - departure_s(is) - clock_shift_s;
  };
  if (std::abs(earlier_by(before.front(), after.front())) < kDayLengthS / 2 &&
      std::abs(earlier_by(before.back(), after.back())) < kDayLengthS / 2) {
    return 0;
  }
  auto by_station = std::map<station_id, call const*>{};
  for (auto const& c : after) {
    by_station.emplace(c.at, &c);
  }
  auto differences = std::vector<std::int32_t>{};
  for (auto const& c : before) {
    if (auto const found = by_station.extract(c.at)) {
      differences.push_back(earlier_by(c, *found.mapped()));
    }
  }
  if (differences.empty()) {
    return 0;
  }
  std::ranges::sort(differences);
  auto const usual = differences[differences.size() / 2];
  auto const days = (usual + (usual < 0 ? -kDayLengthS : kDayLengthS) / 2) / kDayLengthS;
  return std::abs(usual - days * kDayLengthS) <= kToleranceS ? days : 0;
}

std::string predecessor_key(std::string const& key, service_id old) {
  return fmt::format("{}@{:08}", key, std::to_underlying(old));
}

std::string_view base_key(std::string_view key) {
  constexpr auto kSuffix = std::string_view{"@00000000"};
  auto const fits = [](char found, char wanted) {
    return wanted == '0' ? found >= '0' && found <= '9' : found == wanted;
  };
  while (key.size() > kSuffix.size() &&
         std::ranges::equal(key.substr(key.size() - kSuffix.size()), kSuffix, fits)) {
    key.remove_suffix(kSuffix.size());
  }
  return key;
}

}  // namespace chepiao
