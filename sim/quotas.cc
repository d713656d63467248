#include "sim/quotas.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/railway.h"
#include "sim/step_names.h"
#include "sim/steps.h"

namespace chepiao::sim {
namespace {

std::string day_text(std::int32_t day) {
  auto const date = std::chrono::year_month_day{
      std::chrono::sys_days{std::chrono::days{(day_of(kStart) + day).days}}};
  return fmt::format("{:04}-{:02}-{:02}", int{date.year()}, unsigned{date.month()},
                     unsigned{date.day()});
}

std::string station_text(std::uint32_t station) {
  return fmt::format("\"S{:02}\"", station);
}

std::string channels_text(std::uint8_t channels) {
  auto names = std::vector<std::string>{};
  for (auto i = std::size_t{0}; i < kChannelNames.size(); ++i) {
    if ((channels >> i & 1U) != 0) {
      names.push_back(fmt::format("\"{}\"", kChannelNames[i]));
    }
  }
  return fmt::format("[{}]", fmt::join(names, ", "));
}

std::string to_toml(quota_rule const& r) {
  auto out = std::string{"[[plan.protect]]\n"};
  if (r.seats > 0) out += fmt::format("seats = {}\n", r.seats);
  if (r.percent > 0) out += fmt::format("percent = {}\n", r.percent);
  if (r.place_class) out += fmt::format("class = \"{}\"\n", kClassNames.at(*r.place_class));
  if (r.part_from > 0) {
    out += fmt::format("part = [{}, {}]\n", station_text(r.part_from), station_text(r.part_to));
  }
  if (r.min_segments > 0) out += fmt::format("min_segments = {}\n", r.min_segments);
  if (!r.boards_at.empty()) {
    auto names = std::vector<std::string>{};
    std::ranges::transform(r.boards_at, std::back_inserter(names), station_text);
    out += fmt::format("boards_at = [{}]\n", fmt::join(names, ", "));
  }
  if (r.channels != 0) out += "channels = " + channels_text(r.channels) + "\n";
  auto steps = std::vector<std::string>{};
  for (auto const& one : r.releases) {
    steps.push_back(
        fmt::format("{{ hours = {}, left_percent = {} }}", one.hours, one.left_percent));
  }
  return steps.empty() ? out : out + fmt::format("release = [{}]\n", fmt::join(steps, ", "));
}

// ---- chance

std::uint32_t draw_station(dice& d, std::uint32_t line) {
  return railway::station(service_id{line},
                          static_cast<std::uint16_t>(d.below(railway::stops(service_id{line}))));
}

quota_rule draw_rule(dice& d, std::uint32_t line, std::uint8_t known_channels) {
  auto r = quota_rule{};
  r.seats = static_cast<std::uint16_t>(d.percent(60) ? d.between(1, 4) : 0);
  r.percent = static_cast<std::uint16_t>(r.seats == 0 || d.percent(20) ? d.between(5, 60) : 0);
  if (d.percent(50)) r.place_class = static_cast<std::uint8_t>(d.percent(30) ? 1 : 0);
  if (d.percent(40)) {
    r.part_from = draw_station(d, line);
    r.part_to = draw_station(d, line);
  }
  auto const whom = d.below(3);
  if (whom == 0 || d.percent(20)) r.min_segments = static_cast<std::uint16_t>(d.between(2, 5));
  if (whom == 1 || d.percent(10)) {
    for (auto left = d.between(1, 2); left > 0; --left) {
      r.boards_at.push_back(draw_station(d, line));
    }
  }
  if (known_channels != 0 && (whom == 2 || d.percent(10))) {
    auto const one = static_cast<std::uint8_t>(1U << d.below(3));
    r.channels = (known_channels & one) != 0 ? one : known_channels;
  }
  if (r.min_segments == 0 && r.boards_at.empty() && r.channels == 0) r.min_segments = 2;
  auto hours = static_cast<std::uint32_t>(d.between(2, 60));
  auto left = std::uint16_t{100};
  for (auto steps = d.percent(50) ? 0 : d.between(1, 2); steps > 0; --steps) {
    left = static_cast<std::uint16_t>(d.below(left + std::uint64_t{1}));
    r.releases.push_back({.hours = hours, .left_percent = d.percent(40) ? std::uint16_t{0} : left});
    left = r.releases.back().left_percent;
    hours = static_cast<std::uint32_t>(d.below(std::max(hours, 1U)));  // the last may be 0
  }
  return r;
}

// ---- the plain rule

bool calls_at(service_id line, std::uint32_t station, std::uint16_t& stop) {
  for (stop = 0; stop < railway::stops(line); ++stop) {
    if (railway::station(line, stop) == station) {
      return true;
    }
  }
  return false;
}

std::uint32_t kept_by(quota_rule const& r, std::uint32_t seats, milliseconds left) {
  auto kept = std::max<std::uint32_t>(r.seats, seats * r.percent / 100);
  auto share = std::uint32_t{100};
  for (auto const& one : r.releases) {
    if (left <= std::chrono::hours{one.hours}) {
      share = one.left_percent;
    }
  }
  return std::min(kept * share / 100, seats);
}

}  // namespace

quota_terms draw_quotas(dice& d) {
  auto out = quota_terms{};
  if (d.percent(45)) {
    return out;
  }
  out.channels = static_cast<std::uint8_t>(d.percent(20) ? 0 : d.between(1, 7));
  for (auto left = d.between(1, 3); left > 0; --left) {
    auto plan = quota_plan_terms{};
    auto const line = static_cast<std::uint32_t>(d.below(kLines));
    if (d.percent(60)) plan.line = line;
    if (d.percent(25)) plan.from = static_cast<std::int32_t>(d.below(3));
    if (d.percent(25)) {
      plan.until = plan.from.value_or(0) + static_cast<std::int32_t>(d.below(3));
    }
    for (auto rules = d.between(1, 3); rules > 0; --rules) {
      plan.rules.push_back(draw_rule(d, line, out.channels));
    }
    out.plans.push_back(std::move(plan));
  }
  return out;
}

std::string to_toml(quota_terms const& q) {
  auto out = "channels = " + channels_text(q.channels) + "\n";
  auto n = 0;
  for (auto const& plan : q.plans) {
    out += fmt::format("[[plan]]\nname = \"plan {}\"\nversion = 1\n", ++n);
    if (plan.line) out += fmt::format("number = \"{}\"\n", kLineNames.at(*plan.line));
    if (plan.from) out += fmt::format("from = {}\n", day_text(*plan.from));
    if (plan.until) out += fmt::format("until = {}\n", day_text(*plan.until));
    for (auto const& rule : plan.rules) {
      out += to_toml(rule);
    }
  }
  return out;
}

std::uint16_t seats_kept(quota_terms const& q,
                         departure_id id,
                         place_class_id place_class,
                         std::uint16_t seats,
                         std::uint16_t segment,
                         std::uint16_t from,
                         std::uint16_t to,
                         sales_channel channel,
                         milliseconds left) {
  auto const day = id.day - day_of(kStart);
  auto const fits = [&](quota_plan_terms const& p) {
    return (!p.line || *p.line == std::to_underlying(id.service)) && (!p.from || *p.from <= day) &&
           (!p.until || day <= *p.until);
  };
  auto const plan = std::ranges::find_if(q.plans, fits);
  if (plan == q.plans.end()) {
    return 0;
  }
  auto most = std::uint32_t{0};
  for (auto const& r : plan->rules) {
    if (r.place_class && *r.place_class != std::to_underlying(place_class)) {
      continue;
    }
    auto first = std::uint16_t{0};
    auto last = static_cast<std::uint16_t>(railway::stops(id.service) - 1);
    auto const known = r.part_from == 0 || (calls_at(id.service, r.part_from, first) &&
                                            calls_at(id.service, r.part_to, last));
    auto stop = std::uint16_t{0};
    auto const boards = [&](std::uint32_t station) {
      return calls_at(id.service, station, stop) && stop == from;
    };
    auto const somewhere =
        r.boards_at.empty() || std::ranges::any_of(r.boards_at, [&](std::uint32_t station) {
          return calls_at(id.service, station, stop);
        });
    auto const entitled =
        to - from >= r.min_segments &&
        (r.boards_at.empty() || std::ranges::any_of(r.boards_at, boards)) &&
        (r.channels == 0 ||
         (r.channels >> static_cast<unsigned>(std::to_underlying(channel)) & 1U) != 0);
    if (known && somewhere && first <= segment && segment < last && !entitled) {
      most = std::max(most, kept_by(r, seats, left));
    }
  }
  return static_cast<std::uint16_t>(most);
}

}  // namespace chepiao::sim
