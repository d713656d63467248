#include "retail/documents/calendar_file.h"

#include <string_view>
#include <vector>

#include <fmt/format.h>

#include "platform/i18n/translator.h"
#include "platform/text/ascii.h"
#include "platform/text/utf8.h"

namespace chepiao {
namespace {

constexpr auto kLineBytesMax = std::size_t{75};

// 20261122T000000Z
std::string stamp(instant at) {
  auto text = to_rfc3339_utc(at).substr(0, 19) + "Z";
  std::erase_if(text, [](char c) { return c == '-' || c == ':'; });
  return text;
}

std::string ics_text(std::string_view text) {
  auto out = std::string{};
  for (auto const c : text) {
    if (c == '\n') {
      out += "\\n";
    } else {
      out += c == ',' || c == ';' || c == '\\' ? std::string{'\\', c} : std::string{c};
    }
  }
  return out;
}

// Long lines are folded, never within a character of several bytes.
void line(std::string& out, std::string_view name, std::string_view value) {
  auto rest = fmt::format("{}:{}", name, value);
  while (rest.size() > kLineBytesMax) {
    auto const cut = utf8_prefix(rest, kLineBytesMax).size();
    out += rest.substr(0, cut) + "\r\n";
    rest = " " + rest.substr(cut);
  }
  out += rest + "\r\n";
}

// Each line ends with a line feed.
std::string seats_and_changes(calendar_event const& leg) {
  auto out = std::string{};
  for (auto const& t : leg.tickets) {
    // On a coach, the class may be just "Seat".
    auto const place = t.place.starts_with(t.place_class) ? t.place : t.place_class + " · " + t.place;
    out += fmt::format("{}: {}{}{}\n", t.passenger, place, t.summary.empty() ? "" : " · ", t.summary);
  }
  for (auto const& change : leg.tickets.front().changes) {
    out += change + '\n';
  }
  // Some calendars do not show URL.
  if (auto const& map = leg.tickets.front().map_url; !map.empty()) out += map + '\n';
  return out;
}

}  // namespace

std::string calendar_of(calendar_header const& header,
                        std::span<calendar_event const> events,
                        paper_language language) {
  auto const say = translator{language};
  auto out = std::string{};
  line(out, "BEGIN", "VCALENDAR");
  line(out, "VERSION", "2.0");
  line(out, "PRODID", "-//chepiao//tickets//EN");
  for (auto const& each : events) {
    auto const& first = each.tickets.front();
    line(out, "BEGIN", "VEVENT");
    line(out, "UID", each.id + "@chepiao");
    line(out, "SEQUENCE", std::to_string(header.sequence));
    line(out, "STATUS", each.is_cancelled ? "CANCELLED" : "CONFIRMED");
    line(out, "DTSTAMP", stamp(header.written_at));
    line(out, "DTSTART", stamp(first.departs_at));
    line(out, "DTEND", stamp(first.arrives_at));
    auto const journey = fmt::format("{} {} - {}", first.service, first.from, first.to);
    // Some calendars ignore STATUS in an imported file.
    line(out, "SUMMARY",
         ics_text(each.is_cancelled ? say("ticket.calendar_cancelled", {{"journey", journey}})
                                    : journey));
    auto const place = blank_controls(first.boarding_point);
    line(out, "LOCATION", ics_text(place.empty() ? first.from : first.from + ", " + place));
    if (!first.map_url.empty()) line(out, "URL", first.map_url);
    line(out, "DESCRIPTION",
         ics_text(fmt::format("{}{} {}", each.is_cancelled ? "" : seats_and_changes(each),
                              say("ticket.reference"), header.reference)));
    line(out, "END", "VEVENT");
  }
  line(out, "END", "VCALENDAR");
  return out;
}

}  // namespace chepiao
