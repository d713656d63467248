#include "sales/quota/quota_book.h"

#include <algorithm>
#include <fstream>
#include <iterator>
#include <utility>

#include "catalog/feed/import_report.h"
#include "catalog/timetable/lines.h"
#include "catalog/timetable/name_pattern.h"
#include "sales/quota/quota_reader.h"

namespace chepiao {
namespace {

constexpr auto kFileMax = std::uintmax_t{1} << 20U;

bool fits(quota_book::plan const& p, service const& s, std::optional<service_day> day) {
  return fits_kind(p.kind, s) &&
         std::ranges::any_of(s.numbers,
                             [&](auto const& number) { return fits_pattern(p.number, number); }) &&
         (!day || ((!p.from || *p.from <= *day) && (!p.until || *day <= *p.until)));
}

std::vector<stop_index> stops_at(timetable const& t, service const& s, std::string_view code) {
  auto out = std::vector<stop_index>{};
  auto const station = t.station_by_code(code);
  for (auto i = std::size_t{0}; station && i < s.calls.size(); ++i) {
    if (s.calls[i].at == *station) {
      out.push_back(stop_index{static_cast<std::uint16_t>(i)});
    }
  }
  return out;
}

// Where a run calls at a station twice the part is the longest one.
std::optional<stretch> part_of(timetable const& t,
                               service const& s,
                               std::pair<std::string, std::string> const& ends) {
  auto const from = stops_at(t, s, ends.first);
  auto const to = stops_at(t, s, ends.second);
  if (from.empty() || to.empty() || from.front() >= to.back()) {
    return std::nullopt;
  }
  return stretch{from.front(), to.back()};
}

// Nothing where it speaks of what the run does not have.
std::optional<protection> bound(quota_book::line const& l, timetable const& t, service const& s) {
  auto out = l.rule;
  if (!l.place_class.empty()) {
    out.place_class = t.class_by_code(l.place_class);
    if (!out.place_class) return std::nullopt;
  }
  if (l.part) {
    out.part = part_of(t, s, *l.part);
    if (!out.part) return std::nullopt;
  }
  for (auto const& code : l.boards_at) {
    std::ranges::copy(stops_at(t, s, code), std::back_inserter(out.boards_at));
  }
  if (!l.boards_at.empty() && out.boards_at.empty()) return std::nullopt;
  return out;
}

}  // namespace

quota_book quota_book::parse(std::string_view toml, std::string const& name) {
  return quota_reader{name}.read(toml);
}

bool quota_book::uses_bid_prices(service const& s, std::optional<service_day> day) const {
  auto const found = std::ranges::find_if(
      plans_, [&](plan const& p) { return (day || p.uses_bid_prices) && fits(p, s, day); });
  return found != plans_.end() && found->uses_bid_prices;
}

quota_book quota_book::load(std::optional<std::filesystem::path> const& file) {
  if (!file) {
    return {};
  }
  auto in = std::ifstream{*file, std::ios::binary};
  auto wrong = std::error_code{};
  auto const size = std::filesystem::file_size(*file, wrong);
  if (!in || wrong) {
    throw unusable_feed{"bad_quotas", file->filename().string() + ": cannot be read"};
  }
  if (size > kFileMax) {
    throw unusable_feed{"bad_quotas", file->filename().string() + ": larger than 1 MiB"};
  }
  auto const text = std::string{std::istreambuf_iterator<char>{in}, {}};
  return parse(text, file->filename().string());
}

std::optional<channel_id> quota_book::channel(std::string_view name) const {
  auto const found = std::ranges::find(channels_, name);
  if (found == channels_.end()) {
    return std::nullopt;
  }
  return channel_id{static_cast<std::uint8_t>(found - channels_.begin())};
}

channel_id quota_book::channel_or_other(std::string_view name) const {
  return channel(name).value_or(channel_id{static_cast<std::uint8_t>(channels_.size())});
}

std::optional<quota_plan> quota_book::plan_for(timetable const& t,
                                               service const& s,
                                               service_day day) const {
  auto const chosen = std::ranges::find_if(plans_, [&](auto const& p) { return fits(p, s, day); });
  if (chosen == plans_.end()) {
    return std::nullopt;
  }
  auto out = quota_plan{.name = chosen->name, .version = chosen->version};
  for (auto const& l : chosen->lines) {
    if (auto const rule = bound(l, t, s)) {
      out.protections.push_back(*rule);
    }
  }
  return out;
}

}  // namespace chepiao
