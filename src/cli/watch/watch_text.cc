#include <sstream>

#include <toml++/toml.h>

#include "cli/watch/watch_file.h"

namespace chepiao::upstream {
namespace {

toml::array array_of(std::vector<std::string> const& all) {
  auto out = toml::array{};
  for (auto const& each : all) {
    out.push_back(each);
  }
  return out;
}

void put(toml::table& to, std::string_view key, std::vector<std::string> const& all) {
  if (!all.empty()) {
    to.insert(key, array_of(all));
  }
}

void put_clock(toml::table& to, std::string_view key, int minutes, int usual) {
  constexpr auto kHour = 60;
  if (minutes != usual) {
    to.insert(key, fmt::format("{:02}:{:02}", minutes / kHour, minutes % kHour));
  }
}

// Under a heading of its own, it would take the settings that a user appends to the file.
toml::table inline_table(toml::table table) {
  table.is_inline(true);
  return table;
}

toml::array people_of(wanted_journey const& job) {
  auto out = toml::array{};
  for (auto const& each : job.people) {
    if (each.ticket.empty() && each.document_end.empty()) {
      out.push_back(each.name);
      continue;
    }
    auto person = toml::table{{"name", each.name}};
    if (!each.ticket.empty()) {
      person.insert("ticket", each.ticket == "1"   ? "adult"
                              : each.ticket == "2" ? "child"
                                                   : "student");
    }
    if (!each.document_end.empty()) {
      person.insert("document_end", each.document_end);
    }
    out.push_back(inline_table(std::move(person)));
  }
  return out;
}

toml::table table_of(wanted_journey const& job) {
  constexpr auto kDay = 24 * 60;
  constexpr auto kTenths = 10.0;
  auto days = std::vector<std::string>{};
  for (auto const day : job.days) {
    days.push_back(to_text(day));
  }
  auto ways = toml::array{};
  for (auto const& each : job.ways) {
    ways.push_back(inline_table(toml::table{{"from", each.from}, {"to", each.to}}));
  }
  auto out = toml::table{{"name", job.name}, {"dates", array_of(days)}, {"ways", std::move(ways)}};
  if (!job.people.empty()) {
    out.insert("people", people_of(job));
  }
  put(out, "accounts", job.accounts);
  put(out, "classes", job.classes);
  put(out, "seats", job.places);
  put(out, "trains", job.trains);
  put(out, "not_trains", job.not_trains);
  put_clock(out, "leaves_from", job.leaves_from, 0);
  put_clock(out, "leaves_until", job.leaves_until, kDay);
  put_clock(out, "arrives_by", job.arrives_by.value_or(-1), -1);
  for (auto const& [key, value] :
       {std::pair{"minutes_max", static_cast<std::int64_t>(job.minutes_max)},
        {"fewest", static_cast<std::int64_t>(job.fewest)}}) {
    if (value != 0) {
      out.insert(key, value);
    }
  }
  if (job.tenths_max != 0) {
    out.insert("price_max", job.tenths_max / kTenths);
  }
  for (auto const& [key, holds] : {std::pair{"only_these_stations", job.only_these_stations},
                                   {"only_tell", job.only_tell},
                                   {"dry", job.is_dry},
                                   {"longer", job.may_be_longer},
                                   {"changes", job.may_change},
                                   {"waitlist", job.may_wait}}) {
    if (holds) {
      out.insert(key, true);
    }
  }
  if (job.begins) {
    out.insert("begins", to_rfc3339(*job.begins, std::chrono::hours{8}));
  }
  if (!job.upgrade.empty()) {
    out.insert("upgrade", job.upgrade);
  }
  if (!job.group.empty()) {
    out.insert("group", job.group);
  }
  return out;
}

}  // namespace

std::string text_of(wanted_journey const& job) {
  auto text = std::ostringstream{};
  auto const whole = toml::table{{"job", toml::array{table_of(job)}}};
  text << toml::toml_formatter{whole, toml::format_flags::allow_unicode_strings} << '\n';
  return text.str();
}

std::string json_of(wanted_journey const& job) {
  auto text = std::ostringstream{};
  auto const table = table_of(job);
  text << toml::json_formatter{table};
  return text.str();
}

}  // namespace chepiao::upstream
