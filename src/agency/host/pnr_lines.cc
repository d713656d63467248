#include "agency/host/pnr_lines.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include <fmt/format.h>

#include "identity/accounts/document.h"
#include "sales/read_model/order_view.h"

namespace chepiao::host {
namespace {

bool is_gone(order_view const& order, std::size_t ticket) {
  return (order.refunded >> ticket & 1U) != 0;
}

// How the seats of a journey stand.
std::string_view action_of(order_status status) {
  switch (status) {
    case order_status::reserved:
      return "HK";
    case order_status::ticketed:
      return "RR";
    case order_status::init:
    case order_status::paid:
      return "HL";
    case order_status::cancelled:
    case order_status::expired:
    case order_status::refunded:
    case order_status::changed:
      return "HX";
  }
  std::unreachable();
}

std::string seat_text(held_ticket const& t) {
  switch (t.place) {
    case ticket_place::seat:
    case ticket_place::vacated:
      return t.coach + "/" + t.label;
    case ticket_place::standing:
      return "STANDING";
    case ticket_place::lap:
      return "LAP";
    case ticket_place::none:
      return "NO PLACE";
  }
  std::unreachable();
}

bool is_of(pnr_text const& text, held_ticket const& t) {
  return std::ranges::find(text.people, t.passenger, &person::id) != text.people.end();
}

// By what was sold: a ticket that is gone does not follow later changes.
bool same_journey(order_view const& order, std::size_t one, std::size_t other) {
  auto const& a = order.tickets[one];
  auto const& b = order.tickets[other];
  return a.leg == b.leg && a.place_class == b.place_class &&
         order.routes.at(one).sold == order.routes.at(other).sold;
}

// The ticket that tells how a journey runs: a live one, if there is any.
ticket_route const& leading_route(order_view const& order, booked_journey const& journey) {
  auto const live =
      std::ranges::find_if(journey.tickets, [&](std::size_t i) { return !is_gone(order, i); });
  return order.routes.at(live != journey.tickets.end() ? *live : journey.tickets.front());
}

std::vector<std::string> changes_of(draft const& work, booked_journey const& journey) {
  return journey.tickets.empty() ? std::vector<std::string>{}
                                 : change_lines(leading_route(*work.order, journey));
}

// Of a new booking: nothing is held yet.
std::vector<booked_journey> wanted_journeys(turn const& t, draft const& work) {
  auto out = std::vector<booked_journey>{};
  for (auto const& leg : work.legs) {
    out.push_back(
        {.line = {.way = way_shown(t.with.schedule, leg.way.departure, leg.way.from, leg.way.to),
                  .letter = leg.stands ? class_letters::kStanding : t.letters.of(leg.place_class),
                  .status = leg.waits ? "LL" : "DK",
                  .people = static_cast<std::size_t>(leg.seats)},
         .seats = {},
         .tickets = {}});
  }
  return out;
}

std::vector<booked_journey> waiting_journeys(turn const& t, draft const& work) {
  auto out = std::vector<booked_journey>{};
  for (auto const& wish : work.order->waits_for->wishes) {
    out.push_back({.line = {.way = wish.leg ? way_shown(*wish.leg) : std::nullopt,
                            .letter = t.letters.of(wish.place_class),
                            .status = action_of(work.order->status),
                            .people = work.text.people.size()},
                   .seats = {},
                   .tickets = {}});
  }
  return out;
}

std::vector<booked_journey> held_journeys(turn const& t, draft const& work) {
  auto out = std::vector<booked_journey>{};
  auto const& order = *work.order;
  for (auto i = std::size_t{0}; i < order.tickets.size(); ++i) {
    auto const& ticket = order.tickets[i];
    if (!is_of(work.text, ticket)) {
      continue;
    }
    if (out.empty() || !same_journey(order, out.back().tickets.back(), i)) {
      out.push_back({.line = {.way = {},
                              .letter = t.letters.of(ticket.place_class),
                              .status = action_of(order.status),
                              .people = 0},
                     .seats = {},
                     .tickets = {}});
    }
    out.back().tickets.push_back(i);
    if (!is_gone(order, i)) {
      ++out.back().line.people;
      out.back().seats.push_back(seat_text(ticket));
    }
  }
  for (auto& each : out) {
    each.line.way = way_shown(leading_route(order, each).current());
    each.line.status = each.line.people == 0 ? "HX" : each.line.status;
  }
  return out;
}

std::string_view letters_of(document_type type) {
  switch (type) {
    case document_type::resident_id:
      return "NI";
    case document_type::passport:
      return "PP";
    case document_type::hk_macau_permit:
    case document_type::taiwan_permit:
    case document_type::foreigner_residence:
    case document_type::national_id:
    case document_type::none:
      return "ID";
  }
  std::unreachable();
}

std::string_view suffix_of(person const& who) {
  if (who.on_lap) return " INF";
  switch (who.type) {
    case passenger_type::adult:
      return "";
    case passenger_type::child:
      return " CHD";
    case passenger_type::student:
      return " STU";
    case passenger_type::disabled:
      return " DIS";
  }
  std::unreachable();
}

// Collects elements in their order.
class element_list {
 public:
  element_list(turn const& t, draft const& work)
      : t_{t},
        work_{work},
        is_own_{!work.saved || (t.office && t.office->number == work.saved->office)} {}

  std::vector<element> all() {
    add_people();
    add_journeys();
    add_contacts();
    add_limit();
    add_documents();
    add_tickets();
    add_notes();
    add_remarks();
    if (work_.saved || t_.office) {
      add(element_kind::office, 0,
          std::string{(work_.saved ? work_.saved->office : t_.office->number).text()});
    }
    return std::move(out_);
  }

 private:
  void add(element_kind kind, std::size_t index, std::string text) {
    out_.push_back({.kind = kind, .index = index, .text = std::move(text)});
  }
  // Other offices see that there is something, not what.
  std::string shown(std::string const& text) const { return is_own_ ? text : "***"; }

  void add_people() {
    for (auto const i : travelling(work_)) {
      auto const& who = work_.text.people[i];
      add(element_kind::person, i, who.name + std::string{suffix_of(who)});
    }
  }
  void add_journeys() {
    auto const all = journeys_of(t_, work_);
    for (auto i = std::size_t{0}; i < all.size(); ++i) {
      auto text = all[i].line.text();
      for (auto const& seat : all[i].seats) {
        text += (&seat == all[i].seats.data() ? "  E  " : " ") + seat;
      }
      add(element_kind::journey, i, std::move(text));
    }
  }
  void add_contacts() {
    if (is_own_ && t_.office && !t_.office->contact.empty()) {
      add(element_kind::office_contact, 0,
          fmt::format("{}/T{}/{}", t_.office->number.text().substr(0, 3), t_.office->contact,
                      t_.office->name));
    }
    for (auto i = std::size_t{0}; i < work_.text.contacts.size(); ++i) {
      add(element_kind::contact, i, shown(work_.text.contacts[i]));
    }
  }
  void add_limit() {
    if (!work_.order) {
      return;
    }
    auto const status = work_.order->status;
    if (status == order_status::ticketed) {
      add(element_kind::time_limit, 0, "T");
    } else if (status == order_status::reserved || status == order_status::init) {
      add(element_kind::time_limit, 0,
          fmt::format(
              "TL/{}/{}",
              instant_text(work_.order->expires_at, t_.with.schedule.operator_offset(t_.now)),
              work_.saved->office.text()));
    }
  }
  void add_documents() {
    for (auto const i : travelling(work_)) {
      auto const& who = work_.text.people[i];
      if (who.document) {
        add(element_kind::document, i,
            fmt::format("SSR FOID CR HK1 {}{}/P{}", letters_of(*who.document),
                        is_own_ ? who.document_number : masked(who.document_number), number_of(i)));
      }
    }
  }
  void add_tickets() {
    if (!work_.order || work_.order->status != order_status::ticketed) {
      return;
    }
    for (auto const& journey : journeys_of(t_, work_)) {
      for (auto const i : journey.tickets) {
        if (journey.line.way && !is_gone(*work_.order, i)) {
          add(element_kind::ticket, i, ticket_text(journey.line, i));
        }
      }
    }
  }
  std::string ticket_text(journey_line const& line, std::size_t ticket) const {
    auto const who = work_.order->tickets[ticket].passenger;
    auto const place = std::ranges::find(work_.text.people, who, &person::id);
    auto const index = static_cast<std::size_t>(place - work_.text.people.begin());
    return fmt::format("SSR TKNE CR HK1 {}{} {} {}{} {}/1/P{}", line.way->from, line.way->to,
                       line.way->train, line.letter, short_date(line.way->departs.day),
                       t_.names.ticket_number({.series = work_.saved->series,
                                               .index = static_cast<std::uint8_t>(ticket)}),
                       number_of(index));
  }
  void add_notes() {
    for (auto i = std::size_t{0}; i < work_.text.notes.size(); ++i) {
      auto const& note = work_.text.notes[i];
      auto text = "OSI CR " + shown(note.text);
      if (note.person != 0) {
        text += fmt::format("/P{}", number_of(note.person - std::size_t{1}));
      }
      add(element_kind::note, i, std::move(text));
    }
  }
  void add_remarks() {
    if (work_.saved) {
      add(element_kind::core_order, 0, "RMK CP/O-" + to_text(work_.saved->order));
    }
    for (auto i = std::size_t{0}; i < work_.text.remarks.size(); ++i) {
      add(element_kind::remark, i, "RMK " + work_.text.remarks[i]);
    }
    for (auto i = std::size_t{0}; i < work_.text.authorised.size(); ++i) {
      add(element_kind::authority, i,
          fmt::format("RMK TJ AUTH {}", work_.text.authorised[i].text()));
    }
    if (!work_.text.fare.empty()) {
      add(element_kind::fare, 0, "FN:A/" + work_.text.fare);
    }
  }
  // As the names are numbered on the screen.
  std::size_t number_of(std::size_t person) const {
    auto const all = travelling(work_);
    return static_cast<std::size_t>(std::ranges::find(all, person) - all.begin()) + 1;
  }

  turn const& t_;
  draft const& work_;
  bool const is_own_;
  std::vector<element> out_;
};

boost::json::array names_json(draft const& work) {
  auto out = boost::json::array{};
  for (auto const i : travelling(work)) {
    out.push_back(boost::json::value(work.text.people[i].name));
  }
  return out;
}

boost::json::array journeys_json(turn const& t, draft const& work) {
  auto out = boost::json::array{};
  for (auto const& journey : journeys_of(t, work)) {
    auto each = journey.line.way ? journey.line.way->as_json() : boost::json::object{};
    each["class"] = std::string(1, journey.line.letter);
    each["status"] = journey.line.status;
    each["people"] = journey.line.people;
    auto seats = boost::json::array{};
    for (auto const& seat : journey.seats) {
      seats.push_back(boost::json::value(seat));
    }
    each["seats"] = std::move(seats);
    if (auto const changes = changes_of(work, journey); !changes.empty()) {
      each["changes"] = boost::json::value_from(changes);
    }
    out.push_back(std::move(each));
  }
  return out;
}

boost::json::array tickets_json(turn const& t, draft const& work) {
  auto out = boost::json::array{};
  for (auto const& journey : journeys_of(t, work)) {
    for (auto const i : journey.tickets) {
      auto const who =
          std::ranges::find(work.text.people, work.order->tickets[i].passenger, &person::id);
      out.push_back(boost::json::object{
          {"number", t.names.ticket_number(
                         {.series = work.saved->series, .index = static_cast<std::uint8_t>(i)})},
          {"name", who->name},
          {"status", ticket_status(*work.order, i)}});
    }
  }
  return out;
}

boost::json::object booking_json(turn const& t,
                                 draft const& work,
                                 std::vector<element> const& all) {
  auto out = boost::json::object{{"names", names_json(work)}, {"journeys", journeys_json(t, work)}};
  if (work.saved) {
    out["pnr"] = t.names.pnr_code(work.saved->number);
    out["office"] = work.saved->office.text();
    out["order_id"] = to_text(work.saved->order);
  }
  if (work.order) {
    out["status"] = status_name(work.order->status);
    out["total"] = amount_text(work.order->total, work.order->money);
    out["currency"] = work.order->money.text();
    if (work.order->status == order_status::reserved) {
      out["expires_at"] = to_rfc3339_utc(work.order->expires_at);
    }
    if (work.order->status == order_status::ticketed) {
      out["tickets"] = tickets_json(t, work);
    }
  }
  auto listed = boost::json::array{};
  for (auto i = std::size_t{0}; i < all.size(); ++i) {
    listed.push_back(boost::json::object{{"number", i + 1}, {"text", all[i].text}});
  }
  out["elements"] = std::move(listed);
  return out;
}

bool is_over(draft const& work) {
  return work.order && action_of(work.order->status) == "HX";
}

}  // namespace

std::vector<std::size_t> travelling(draft const& work) {
  auto out = std::vector<std::size_t>(work.text.people.size());
  std::iota(out.begin(), out.end(), std::size_t{0});
  if (!work.order || work.order->tickets.empty()) {
    return out;
  }
  auto const has_left = [&](std::size_t i) {
    return tickets_of(*work.order, work.text.people[i]).empty();
  };
  if (!std::ranges::all_of(out, has_left)) {
    std::erase_if(out, has_left);
  }
  return out;
}

std::vector<std::uint8_t> tickets_of(order_view const& order, person const& who) {
  auto out = std::vector<std::uint8_t>{};
  for (auto i = std::size_t{0}; i < order.tickets.size(); ++i) {
    if (order.tickets[i].passenger == who.id && !is_gone(order, i)) {
      out.push_back(static_cast<std::uint8_t>(i));
    }
  }
  return out;
}

bool is_issued(order_view const& order) {
  return order.status == order_status::ticketed || order.status == order_status::refunded ||
         order.status == order_status::changed;
}

std::string_view ticket_status(order_view const& order, std::size_t ticket) {
  if ((order.changed >> ticket & 1U) != 0) return "EXCHANGED";
  if (is_gone(order, ticket)) return "REFUNDED";
  return (order.checked_in >> ticket & 1U) != 0 ? "CHECKED IN" : "OPEN FOR USE";
}

std::vector<booked_journey> journeys_of(turn const& t, draft const& work) {
  if (!work.order) return wanted_journeys(t, work);
  return work.order->tickets.empty() && work.order->waits_for ? waiting_journeys(t, work)
                                                              : held_journeys(t, work);
}

std::vector<element> elements_of(turn const& t, draft const& work) {
  return element_list{t, work}.all();
}

page booking_page(turn const& t, draft const& work) {
  auto const all = elements_of(t, work);
  auto out = page{.lines = {}, .data = booking_json(t, work, all)};
  if (is_over(work)) {
    out.lines.emplace_back("*THIS PNR WAS ENTIRELY CANCELLED*");
  } else if (work.order && work.order->status == order_status::ticketed) {
    out.lines.emplace_back(" **ELECTRONIC TICKET PNR**");
  }
  auto const journeys = journeys_of(t, work);
  auto names = std::string{};
  for (auto i = std::size_t{0}; i < all.size(); ++i) {
    if (all[i].kind == element_kind::person) {
      names += fmt::format("{:>2}.{}", i + 1, all[i].text);
      continue;
    }
    if (!names.empty()) {
      out.lines.push_back(names + (work.saved ? " " + t.names.pnr_code(work.saved->number) : ""));
      names.clear();
    }
    out.lines.push_back(fmt::format("{:>2}.{}", i + 1, all[i].text));
    if (all[i].kind == element_kind::journey) {
      for (auto const& change : changes_of(work, journeys.at(all[i].index))) {
        out.lines.push_back("     " + change);
      }
    }
  }
  if (!names.empty()) {
    out.lines.push_back(std::move(names));
  }
  return out;
}

}  // namespace chepiao::host
