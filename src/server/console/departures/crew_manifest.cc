#include "server/console/departures/crew_manifest.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include <fmt/format.h>

#include "catalog/timetable/position.h"
#include "catalog/timetable/service_mode.h"
#include "identity/accounts/identity.h"
#include "platform/base/order_reference.h"
#include "sales/journeys/offer_text.h"

namespace chepiao::api {
namespace {

std::string manifest_station(crew_manifest const& m, station_facts const& station) {
  return m.language == sheets::language::zh || station.name_en.empty() ? station.name
                                                                       : station.name_en;
}

std::string manifest_clock(instant at, std::int32_t utc_offset_s, service_day day) {
  auto const local = at + seconds{utc_offset_s};
  auto const days = std::chrono::floor<std::chrono::days>(local).time_since_epoch().count();
  auto const time = to_rfc3339(at, seconds{utc_offset_s}).substr(11, 5);
  return days == day.days ? time : fmt::format("{} {:+}", time, days - day.days);
}

void add_manifest_stops(crew_manifest& m, departure_record const& d) {
  for (auto i = position(d.runs_from); !d.is_cancelled() && i <= position(d.runs_to); ++i) {
    auto const& stop = d.route.run.stops.at(i);
    auto const at = stop_index{static_cast<std::uint16_t>(i)};
    m.stops.push_back(
        {.station = manifest_station(m, stop.station),
         .arrives = at == d.runs_from
                        ? ""
                        : manifest_clock(d.arrives_at(at), stop.arrival_offset_s, d.id.day),
         .departs = at == d.runs_to
                        ? ""
                        : manifest_clock(d.departs_at(at), stop.departure_offset_s, d.id.day),
         .platform = d.status.platform_at(at)});
  }
}

crew_manifest::line manifest_line(crew_manifest const& m,
                                  timetable const& schedule,
                                  chart_ticket const& each) {
  auto const& t = each.ticket;
  auto out = crew_manifest::line{};
  out.coach = t.coach;
  out.seat = t.label;
  if (t.place != ticket_place::seat && t.place != ticket_place::vacated) {
    out.seat =
        t.place == ticket_place::lap ? m.word("不占座", "On lap") : m.word("无座", "Standing");
  }
  if (position(t.place_class) < schedule.place_classes.size()) {
    auto const& shown = schedule.place_classes[position(t.place_class)];
    out.place_class = m.language == sheets::language::zh ? shown.name_zh : shown.name_en;
  }
  out.reference = to_text(reference_of(each.booking));
  auto const words = offer_text{m.language};
  out.passenger_type = words.passenger(t.type, t.offer->passenger);
  out.products = fmt::format("{}", fmt::join(words.products(*t.offer), m.word("，", ", ")));
  if (each.state == chart_ticket_state::checked_in) {
    out.remark = m.word("已检票", "Checked in");
  }
  if (each.is_test) {
    out.remark += out.remark.empty() ? m.word("测试票", "Test") : m.word("，测试票", ", test");
  }
  return out;
}

}  // namespace

crew_manifest manifest_of(departure_chart const& chart,
                          timetable const& schedule,
                          identity const* names,
                          sheets::language language,
                          instant now) {
  auto const& d = chart.departure;
  auto m = crew_manifest{};
  m.language = language;
  m.has_names = names != nullptr;
  m.mode = mode_of(schedule, d.id.service);
  m.is_one_unit = m.mode != transport_mode::rail && chart.coaches != nullptr &&
                  chart.coaches->coaches.size() == 1;
  add_manifest_stops(m, d);
  for (auto const& each : chart.tickets) {
    if (each.state == chart_ticket_state::held || each.is_lost) {
      continue;
    }
    auto line = manifest_line(m, schedule, each);
    line.from = position(each.ticket.from) - position(d.runs_from);
    line.to = position(each.ticket.to) - position(d.runs_from);
    if (auto who =
            names != nullptr ? names->find(each.ticket.passenger, each.booking) : std::nullopt) {
      line.name = std::move(who->name);
      line.document = std::move(who->masked_number);
    }
    m.stops.at(line.from).boarding.push_back(m.lines.size());
    m.stops.at(line.to).leaving.push_back(m.lines.size());
    for (auto i = line.from; i < line.to; ++i) {
      ++m.stops[i].on_board;
    }
    m.lines.push_back(std::move(line));
  }
  m.title = fmt::format("{} {} {}", train_title(d.route.run.numbers), to_text(d.id.day),
                        m.word("乘务名单", "crew manifest"));
  auto printed = to_rfc3339(now, schedule.operator_offset(now)).substr(0, 16);
  std::ranges::replace(printed, 'T', ' ');
  m.subtitle = fmt::format(
      "{} · {}{} · {}{}",
      m.stops.empty() ? m.word("已停运", "Cancelled")
                      : m.stops.front().station + " – " + m.stops.back().station,
      m.word("车票：", "Tickets: "), m.lines.size(), m.word("截至 ", "As of "), printed);
  return m;
}

result<std::string> manifest_sheet(crew_manifest const& m,
                                   sheets::format format,
                                   std::filesystem::path const& scratch_folder) {
  auto table = sheets::table{.title = m.title, .period = m.subtitle, .speaks = m.language};
  auto const add = [&](char const* zh, char const* en, std::uint8_t width) {
    table.columns.push_back({.name = m.word(zh, en), .width = width});
  };
  // Programs read the CSV file, so its columns are the same for every mode.
  auto const has_coach = format == sheets::format::csv || !m.is_one_unit;
  if (format == sheets::format::csv) {
    add("车厢", "Coach", 7);
  } else if (has_coach) {
    table.columns.push_back({.name = m.coach_title(), .width = 7});
  }
  add("席位", "Seat", 10);
  add("席别", "Class", 16);
  add("上车站", "Boards at", 20);
  add("发车", "Departs", 10);
  add("下车站", "Leaves at", 20);
  add("到达", "Arrives", 10);
  add("订单号", "Reference", 12);
  add("票种", "Ticket type", 14);
  add("备注", "Remarks", 16);
  if (m.has_names) {
    add("姓名", "Name", 24);
    add("证件号码", "Document", 22);
  }
  auto const has_products =
      std::ranges::any_of(m.lines, [](auto const& line) { return !line.products.empty(); });
  if (has_products) {
    add("票价类型与附加服务", "Fare and extras", 30);
  }
  table.next = [&m, has_coach, has_products, next = std::size_t{0}](sheets::row& row) mutable {
    if (next == m.lines.size()) {
      return false;
    }
    auto const& line = m.lines[next++];
    auto const& from = m.stops[line.from];
    auto const& to = m.stops[line.to];
    row = {line.coach, line.seat,  line.place_class, from.station,        from.departs,
           to.station, to.arrives, line.reference,   line.passenger_type, line.remark};
    if (!has_coach) {
      row.erase(row.begin());
    }
    if (m.has_names) {
      row.emplace_back(line.name);
      row.emplace_back(line.document);
    }
    if (has_products) {
      row.emplace_back(line.products);
    }
    return true;
  };
  std::filesystem::create_directories(scratch_folder);
  return sheets::table_bytes(table, format, scratch_folder);
}

}  // namespace chepiao::api
