#include "agency/host/pnr_lines.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "agency/host/pnr_segments.h"
#include "catalog/fare/fare_names.h"
#include "identity/accounts/document.h"
#include "platform/base/order_reference.h"
#include "platform/text/ascii.h"
#include "sales/read_model/order_view.h"

namespace chepiao::host {
namespace {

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

// The code of the passenger's type, where the name's suffix does not tell it, or that a disruption
// has taken their ticket.
std::string name_note(draft const& work, std::size_t person) {
  if (work.booked && work.booked->status == order_status::ticketed &&
      work.booked->live_tickets_of(person).empty()) {
    return " (NO TICKET)";
  }
  auto code = work.text.people[person].chosen_type;
  for (auto const& each :
       work.booked ? work.booked->live_tickets_of(person) : std::vector<pnr_ticket>{}) {
    if (!passenger_by_name(each.sold.offer->passenger.code)) code = each.sold.offer->passenger.code;
  }
  return code.empty() ? code : fmt::format(" ({})", upper_case(code));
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
    add_products();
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
      add(element_kind::person, i, who.name + std::string{suffix_of(who)} + name_note(work_, i));
    }
  }
  void add_journeys() {
    auto const all = segments_of(t_, work_);
    for (auto i = std::size_t{0}; i < all.size(); ++i) {
      auto text = all[i].line.text();
      if (auto const seats = all[i].seats(); !seats.empty()) {
        text += fmt::format("  E  {}", fmt::join(seats, " "));
      }
      if (auto const& fare = all[i].product;
          !fare.empty() && fare != t_.with.rules.products->default_fare().name.code) {
        text += "  FB:" + upper_case(fare);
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
    if (!work_.booked) {
      return;
    }
    auto const status = work_.booked->status;
    if (status == order_status::ticketed) {
      add(element_kind::time_limit, 0, "T");
    } else if (status == order_status::reserved || status == order_status::init) {
      add(element_kind::time_limit, 0,
          fmt::format("TL/{}/{}",
                      instant_text(work_.booked->first.expires_at,
                                   t_.with.schedule.operator_offset(t_.now)),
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
    if (!work_.booked || work_.booked->status != order_status::ticketed) {
      return;
    }
    for (auto const& segment : segments_of(t_, work_)) {
      for (auto const& each : segment.tickets) {
        if (segment.line.way && each.is_live()) {
          add(element_kind::ticket, each.serial, ticket_text(segment.line, each));
        }
      }
    }
  }
  std::string ticket_text(journey_line const& line, pnr_ticket const& ticket) const {
    return fmt::format("SSR TKNE CR HK1 {}{} {} {}{} {}/1/P{}", line.way->from, line.way->to,
                       line.way->train, line.letter, short_date(line.way->departs.day),
                       ticket_number_of(t_, work_, ticket), number_of(ticket.person));
  }
  void add_products() {
    auto const extras = extras_of(work_);
    for (auto i = std::size_t{0}; i < extras.size(); ++i) {
      auto const& each = extras[i];
      auto const state = each.train.empty() ? fmt::format("NN{}", each.units)
                                            : fmt::format("HK{} {}", each.units, each.train);
      add(element_kind::extra, i,
          fmt::format("SSR XTRA CR {} {}/P{}", state, upper_case(each.code),
                      number_of(each.person)));
    }
    if (!work_.promo.empty()) add(element_kind::promo, 0, "PROMO " + work_.promo);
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
  for (auto const& segment : segments_of(t, work)) {
    out.push_back(segment_json(work, segment));
  }
  return out;
}

boost::json::array tickets_json(turn const& t, draft const& work) {
  auto out = boost::json::array{};
  for (auto const& each : work.booked->tickets) {
    out.push_back(boost::json::object{{"number", ticket_number_of(t, work, each)},
                                      {"name", work.text.people[each.person].name},
                                      {"status", each.status()},
                                      {"ticket_id", to_text(each.id)}});
    if (auto const way = way_shown(each.route.current())) {
      auto const ride = way->as_json();
      out.back().as_object().insert(ride.begin(), ride.end());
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
  if (auto const& booked = work.booked) {
    out["booking"] = to_text(reference_of(booked->first.order));
    out["status"] = status_name(booked->status);
    out["total"] = amount_text(booked->total, booked->first.money);
    out["currency"] = booked->first.money.text();
    if (booked->status == order_status::reserved) {
      out["expires_at"] = to_rfc3339_utc(booked->first.expires_at);
    }
    if (booked->status == order_status::ticketed) {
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
  return work.booked && action_of(work.booked->status) == "HX";
}

}  // namespace

std::vector<std::size_t> travelling(draft const& work) {
  auto out = std::vector<std::size_t>(work.text.people.size());
  std::iota(out.begin(), out.end(), std::size_t{0});
  if (!work.booked || work.booked->tickets.empty()) {
    return out;
  }
  auto const has_left = [&](std::size_t i) {
    return std::ranges::none_of(work.booked->tickets, [&](pnr_ticket const& each) {
      return each.person == i && each.is_changeable();
    });
  };
  if (!std::ranges::all_of(out, has_left)) {
    std::erase_if(out, has_left);
  }
  return out;
}

asked<std::size_t> person_called(draft const& work, int number) {
  auto const all = travelling(work);
  if (number < 1 || std::cmp_greater(number, all.size())) {
    return no(why_not::element, fmt::format("P{}", number));
  }
  return all[static_cast<std::size_t>(number) - 1];
}

std::string ticket_number_of(turn const& t, draft const& work, pnr_ticket const& ticket) {
  return t.names.ticket_number({.series = work.saved->series, .index = ticket.serial});
}

std::vector<element> elements_of(turn const& t, draft const& work) {
  return element_list{t, work}.all();
}

page booking_page(turn const& t, draft const& work) {
  auto const all = elements_of(t, work);
  auto out = page{.lines = {}, .data = booking_json(t, work, all)};
  if (is_over(work)) {
    out.lines.emplace_back("*THIS PNR WAS ENTIRELY CANCELLED*");
  } else if (work.booked && work.booked->status == order_status::ticketed) {
    out.lines.emplace_back(" **ELECTRONIC TICKET PNR**");
  }
  auto const segments = segments_of(t, work);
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
      for (auto const& change : segments.at(all[i].index).changes()) {
        out.lines.push_back("     " + change);
      }
    }
  }
  if (!names.empty()) {
    out.lines.push_back(std::move(names));
  }
  if (work.awaits_reissue()) {
    out.lines.emplace_back("   NOT CHANGED YET: TRI QUOTES THE CHANGE, TRI:D REISSUES");
  }
  return out;
}

}  // namespace chepiao::host
