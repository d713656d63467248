#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "agency/host/commands.h"
#include "agency/host/core.h"
#include "agency/host/corrected_names.h"
#include "agency/host/pnr_lines.h"
#include "agency/host/pnr_segments.h"
#include "agency/host/reading.h"
#include "agency/host/words.h"
#include "platform/text/ascii.h"
#include "sales/read_model/order_view.h"

namespace chepiao::host {
namespace {

constexpr auto kFoundMax = std::size_t{50};

bool travels_on(pnr_segment const& journey,
                std::string_view train,
                std::optional<service_day> day) {
  auto const& way = journey.line.way;
  return way && (train.empty() || way->train == train) && (!day || way->departs.day == *day);
}

// Those of them that came to be, with a journey on that train and day.
std::vector<draft> bookings_of(turn const& t,
                               std::vector<pnr> found,
                               std::string_view train,
                               std::optional<service_day> day) {
  auto out = std::vector<draft>{};
  for (auto& each : found) {
    auto booking = read_booking(t, std::move(each));
    if (booking && std::ranges::any_of(segments_of(t, *booking), [&](pnr_segment const& j) {
          return travels_on(j, train, day);
        })) {
      out.push_back(*std::move(booking));
    }
  }
  return out;
}

// The newest bookings of the office with a name, document or remark.
struct marked_bookings {
  std::vector<pnr> newest;
  bool more = false;
};

marked_bookings find_marked(turn const& t, mark by, std::string_view text) {
  auto out = marked_bookings{.newest = t.records.marked(t.office->number, by, text, kFoundMax + 1)};
  out.more = out.newest.size() > kFoundMax;
  if (out.more) {
    out.newest.pop_back();
  }
  if (by != mark::name) return out;
  for (auto& each : pnrs_with_corrected_name(t, text)) {
    if (std::ranges::count(out.newest, each.number, &pnr::number) == 0) {
      out.newest.push_back(std::move(each));
    }
  }
  return out;
}

page with_older_note(page shown) {
  shown.lines.push_back(fmt::format("ONLY THE NEWEST {} PNRS WERE SEARCHED", kFoundMax));
  shown.data["more"] = true;
  return shown;
}

page list_page(turn const& t, std::vector<draft> const& all) {
  auto out = page{};
  auto found = boost::json::array{};
  for (auto const& each : all) {
    auto const code = t.names.pnr_code(each.saved->number);
    auto const journeys = segments_of(t, each);
    out.lines.push_back(fmt::format("{:>3} {}  {} {}", out.lines.size() + 1, code,
                                    each.text.people.empty() ? "" : each.text.people.front().name,
                                    journeys.empty() ? "" : journeys.front().line.text()));
    found.push_back(
        boost::json::object{{"pnr", code}, {"status", status_name(each.booked->status)}});
  }
  out.data = {{"found", std::move(found)}};
  return out;
}

// One is retrieved, several are listed.
answer take_up(turn const& t, std::vector<draft> found) {
  if (found.empty()) return no(why_not::no_pnr);
  if (found.size() > 1) return list_page(t, found);
  t.work() = std::move(found.front());
  return booking_page(t, t.work());
}

std::string_view order_text_in(std::string_view argument) {
  return argument.starts_with("O-") ? argument.substr(2) : argument;
}

answer retrieve_by_name(turn const& t, std::string_view argument) {
  auto words = pieces(argument, '/');
  auto day = std::optional<service_day>{};
  auto train = std::string_view{};
  if (words.size() > 1) {
    day = date_in(words.back(), t.today());
    if (day) words.pop_back();
  }
  if (words.size() > 1 && words.back().find_first_of("0123456789") != std::string_view::npos) {
    train = words.back();
    words.pop_back();
  }
  auto const name =
      words.size() > 1 ? fmt::format("{}/{}", words[0], words[1]) : std::string{words[0]};
  auto marked = find_marked(t, mark::name, name);
  auto found = bookings_of(t, std::move(marked.newest), train, day);
  // With older ones unread, a single match need not be the only one, and none is no proof.
  return marked.more ? answer{with_older_note(list_page(t, found))} : take_up(t, std::move(found));
}

struct shown_ticket {
  draft const& booking;
  pnr_ticket const& ticket;
};

void add_panel(turn const& t,
               shown_ticket const& what,
               bool with_document,
               page& out,
               boost::json::array& tickets) {
  auto const& order = what.booking.booked->first;
  auto const& ticket = what.ticket.sold;
  auto const& who = what.booking.text.people[what.ticket.person];
  auto const number = ticket_number_of(t, what.booking, what.ticket);
  auto const code = t.names.pnr_code(what.booking.saved->number);
  auto const& route = what.ticket.route;
  auto const way = way_shown(route.current());
  auto const changes = change_lines(route);
  auto const status = what.ticket.status();
  auto const price = amount_text(ticket.price, order.money);
  out.lines.push_back(fmt::format("ISSUED BY: {:<24} ORG/DST: {}/{}", t.with.schedule.name,
                                  way ? way->from : "", way ? way->to : ""));
  out.lines.push_back(fmt::format("PASSENGER: {}", who.name));
  if (way) {
    out.lines.push_back(fmt::format("O FM:1{} CR {:<6} {} {} {} OK  {}/{}  {}", way->from,
                                    way->train, t.letters.of(ticket.place_class),
                                    short_date(way->departs.day), in_digits(way->departs.minutes),
                                    ticket.coach, ticket.label, status));
    out.lines.push_back(fmt::format("  TO: {}   RL:{}", way->to, code));
  }
  for (auto const& change : changes) {
    out.lines.push_back("  " + change);
  }
  if (with_document && what.booking.saved->office == t.office->number) {
    out.lines.push_back(fmt::format("FOID: {}", who.document_number));
  }
  out.lines.push_back(fmt::format("TOTAL: {:>12}{}|TKTN: {}", order.money.text(), price, number));
  auto each = way ? way->as_json() : boost::json::object{};
  each["number"] = number;
  each["ticket_id"] = to_text(what.ticket.id);
  each["pnr"] = code;
  each["name"] = who.name;
  each["status"] = status;
  each["price"] = price;
  each["seat"] = ticket.coach + "/" + ticket.label;
  if (!changes.empty()) {
    each["changes"] = boost::json::value_from(changes);
  }
  tickets.push_back(std::move(each));
}

answer ticket_page(turn const& t, std::vector<draft> const& bookings, bool with_document) {
  auto out = page{};
  auto tickets = boost::json::array{};
  for (auto const& booking : bookings) {
    if (!booking.booked->is_issued()) {
      continue;
    }
    for (auto const& each : booking.booked->tickets) {
      add_panel(t, {.booking = booking, .ticket = each}, with_document, out, tickets);
    }
  }
  if (tickets.empty()) return no(why_not::no_ticket);
  out.data = {{"tickets", std::move(tickets)}};
  return out;
}

}  // namespace

answer retrieve(turn const& t, std::string_view argument) {
  if (argument.empty()) {
    return t.work().is_empty() ? answer{no(why_not::no_pnr)} : answer{booking_page(t, t.work())};
  }
  if (t.work().is_changed()) return no(why_not::finish_first);
  // What can be a PNR is none of a name: programs ask for what strangers call a PNR.
  if (agency::locator::parse_rail(argument)) {
    auto found = read_booking(t, argument);
    if (!found) return std::unexpected{std::move(found).error()};
    t.work() = *std::move(found);
    return booking_page(t, t.work());
  }
  if (auto const order = parse_order_id(lower_case(order_text_in(argument)))) {
    auto found = pnrs_of_order(t, *order);
    return found ? take_up(t, bookings_of(t, *std::move(found), {}, {})) : no(found.error());
  }
  return retrieve_by_name(t, argument);
}

answer find_by_remark(turn const& t, std::string_view argument) {
  if (argument.empty()) return no(why_not::format);
  auto marked = find_marked(t, mark::remark, argument);
  auto const found = bookings_of(t, std::move(marked.newest), {}, {});
  if (marked.more) return with_older_note(list_page(t, found));
  return found.empty() ? answer{no(why_not::no_pnr)} : answer{list_page(t, found)};
}

// "TN/861-...", "CN/KQ7F3M", "NI/110...", "NM/张三"; ",F" shows the document, too.
answer show_ticket(turn const& t, std::string_view argument) {
  auto const options = pieces(argument, ',');
  auto what = options.front();
  auto const with_document = std::ranges::find(options, "F") != options.end();
  if (take_word(what, "TN")) {
    auto const found = find_ticket(t, what);
    if (!found) return std::unexpected{found.error()};
    auto out = page{};
    auto tickets = boost::json::array{};
    add_panel(t, {.booking = found->booking, .ticket = found->ticket}, with_document, out, tickets);
    out.data = {{"tickets", std::move(tickets)}};
    return out;
  }
  if (take_word(what, "CN")) {
    auto found = read_booking(t, what);
    if (!found) return std::unexpected{std::move(found).error()};
    return ticket_page(t, {*std::move(found)}, with_document);
  }
  auto const by = take_word(what, "NM") ? std::optional{mark::name}
                  : take_word(what, "NI") || take_word(what, "PP") || take_word(what, "ID")
                      ? std::optional{mark::document}
                      : std::nullopt;
  if (!by || what.empty()) return no(why_not::format);
  auto marked = find_marked(t, *by, what);
  auto shown = ticket_page(t, bookings_of(t, std::move(marked.newest), {}, {}), with_document);
  if (!marked.more) return shown;
  return with_older_note(
      shown.value_or(page{.lines = {}, .data = {{"tickets", boost::json::array{}}}}));
}

}  // namespace chepiao::host
