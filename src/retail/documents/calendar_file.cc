#include "retail/documents/calendar_file.h"

#include <algorithm>
#include <string_view>
#include <vector>

#include <fmt/format.h>

#include "platform/text/utf8.h"
#include "retail/documents/ticket_pdf.h"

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

bool same_journey(paper_ticket const& a, paper_ticket const& b) {
  return a.service == b.service && a.departs_at == b.departs_at && a.from == b.from && a.to == b.to;
}

}  // namespace

std::string calendar_of(paper_order const& order, instant now, paper_language language) {
  auto out = std::string{};
  line(out, "BEGIN", "VCALENDAR");
  line(out, "VERSION", "2.0");
  line(out, "PRODID", "-//chepiao//tickets//EN");
  for (auto i = std::size_t{0}; i < order.tickets.size(); ++i) {
    auto const& first = order.tickets[i];
    auto const before = std::ranges::find_if(
        order.tickets, [&](paper_ticket const& t) { return same_journey(t, first); });
    if (before != order.tickets.begin() + static_cast<std::ptrdiff_t>(i)) {
      continue;
    }
    auto places = std::string{};
    for (auto const& t : order.tickets) {
      if (same_journey(t, first)) {
        places += fmt::format("{}{}: {} {}", places.empty() ? "" : "\n", t.passenger, t.place_class,
                              t.place);
      }
    }
    for (auto const& change : first.changes) {
      places += '\n' + change;
    }
    if (!order.reference.empty()) {
      places += fmt::format("\n{} {}", ticket_labels_in(language).reference, order.reference);
    }
    line(out, "BEGIN", "VEVENT");
    line(out, "UID", first.number + "@chepiao");
    line(out, "DTSTAMP", stamp(now));
    line(out, "DTSTART", stamp(first.departs_at));
    line(out, "DTEND", stamp(first.arrives_at));
    line(out, "SUMMARY", ics_text(fmt::format("{} {} - {}", first.service, first.from, first.to)));
    line(out, "LOCATION", ics_text(first.from));
    line(out, "DESCRIPTION", ics_text(places));
    line(out, "END", "VEVENT");
  }
  line(out, "END", "VCALENDAR");
  return out;
}

}  // namespace chepiao
