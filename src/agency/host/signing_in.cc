#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "agency/host/commands.h"
#include "agency/host/dates.h"
#include "agency/host/words.h"

namespace chepiao::host {
namespace {

asked<office> office_called(turn const& t, std::string_view text) {
  auto const number = agency::office_no::parse(text);
  auto found = number ? t.with.offices.office_for(t.at.user, *number) : std::nullopt;
  if (!found) return no(why_not::office, text);
  return *std::move(found);
}

page welcome(office const& to) {
  return {.lines = {fmt::format("{} SIGNED IN  {}", to.number.text(), to.name)},
          .data = {{"office", to.number.text()}, {"name", to.name}}};
}

char letter_of(std::size_t area) {
  return static_cast<char>('A' + area);
}

}  // namespace

answer sign_in(turn const& t, std::string_view argument) {
  if (t.work().is_changed()) return no(why_not::finish_first);
  auto to = std::optional<office>{};
  if (argument.empty()) {
    auto all = t.with.offices.offices_of(t.at.user);
    if (all.empty()) return no(why_not::office);
    to = std::move(all.front());
  } else {
    auto found = office_called(t, argument);
    if (!found) return std::unexpected{std::move(found).error()};
    to = *std::move(found);
  }
  t.area() = work_area{.office = to->number};
  return welcome(*to);
}

answer sign_out(turn const& t, std::string_view) {
  if (t.work().is_changed()) return no(why_not::finish_first);
  t.area() = work_area{};
  t.session.key.clear();
  return page{.lines = {"SIGNED OUT"}};
}

answer change_office(turn const& t, std::string_view argument) {
  if (t.work().is_changed()) return no(why_not::finish_first);
  auto const to = office_called(t, argument);
  if (!to) return std::unexpected{to.error()};
  t.area() = work_area{.office = to->number};
  return page{.lines = {"ACCEPTED"}, .data = {{"office", to->number.text()}}};
}

answer show_areas(turn const& t, std::string_view argument) {
  if (!argument.empty()) {
    auto const wanted = static_cast<std::size_t>(argument.front() - 'A');
    if (argument.size() != 1 || wanted >= t.session.areas.size()) return no(why_not::format);
    t.session.current = wanted;
  }
  auto out = page{};
  auto areas = boost::json::array{};
  for (auto i = std::size_t{0}; i < t.session.areas.size(); ++i) {
    auto const& each = t.session.areas[i];
    auto const office = each.office ? each.office->text() : std::string_view{"AVAIL"};
    auto const is_current = i == t.session.current;
    out.lines.push_back(fmt::format("{}{}  {:<6}  {}", letter_of(i), is_current ? '*' : ' ', office,
                                    each.work.is_changed() ? "PNR NOT ENDED" : ""));
    areas.push_back(boost::json::object{{"area", std::string(1, letter_of(i))},
                                        {"office", each.office ? office : std::string_view{}},
                                        {"current", is_current},
                                        {"open", each.work.is_changed()}});
  }
  auto const at = wall_time_of(t.now, t.with.schedule.operator_offset(t.now));
  out.lines.push_back(fmt::format("PID = {}   TIME = {}   DATE = {}", t.at.terminal,
                                  in_digits(at.minutes), long_date(at.day)));
  out.data = {{"areas", std::move(areas)}, {"pid", t.at.terminal}};
  return out;
}

}  // namespace chepiao::host
