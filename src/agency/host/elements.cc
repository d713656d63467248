#include <algorithm>
#include <array>
#include <functional>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "agency/host/commands.h"
#include "agency/host/names.h"
#include "agency/host/pnr_lines.h"
#include "agency/host/pnr_segments.h"
#include "agency/host/words.h"
#include "identity/accounts/document.h"
#include "identity/accounts/form.h"
#include "platform/text/text.h"
#include "platform/text/utf8.h"

namespace chepiao::host {
namespace {

template <typename Element>
asked<void> put_in(std::vector<Element>& list, Element what) {
  if (list.size() >= kElementsMax) return no(why_not::too_much);
  if (std::ranges::find(list, what) == list.end()) {
    list.push_back(std::move(what));
  }
  return {};
}

answer shown_after(turn const& t, asked<void> const& done) {
  return done ? answer{booking_page(t, t.work())} : answer{std::unexpected{done.error()}};
}

bool is_too_long(std::string_view text) {
  return text.size() > kElementBytesMax;
}

// May the booking at hand be changed by this office?
asked<void> check_own(turn const& t) {
  auto const& saved = t.work().saved;
  return saved && saved->office != t.office->number ? asked<void>{no(why_not::authority)}
                                                    : asked<void>{};
}

// "1/3" or "1,3".
asked<std::set<std::size_t>> people_called(turn const& t, std::string_view argument) {
  auto typed = std::string{argument};
  std::ranges::replace(typed, ',', '/');
  auto out = std::set<std::size_t>{};
  for (auto const each : pieces(typed, '/')) {
    auto const number = number_in(each);
    if (!number) return no(why_not::format);
    auto const who = person_called(t.work(), *number);
    if (!who) return std::unexpected{who.error()};
    out.insert(*who);
  }
  return out;
}

struct document_letters {
  std::string_view text;
  document_type type;
};
// ID is any other document than an identity card and a passport: the first that its number fits.
constexpr auto kDocuments = std::to_array<document_letters>({
    {"NI", document_type::resident_id},
    {"PP", document_type::passport},
    {"ID", document_type::hk_macau_permit},
    {"ID", document_type::taiwan_permit},
    {"ID", document_type::foreigner_residence},
});

asked<document_type> document_in(turn const& t,
                                 std::string_view letters,
                                 std::string_view number,
                                 std::string_view passenger) {
  auto const today = std::chrono::sys_days{std::chrono::days{t.today().days}};
  auto const* fault = static_cast<refusal_row const*>(nullptr);
  for (auto const& each : kDocuments) {
    if (each.text == letters) {
      fault = number_fault(each.type, number, today);
      if (fault == nullptr) return each.type;
    }
  }
  // With several possible documents, the reason of any one of them would mislead.
  auto const is_one_type = std::ranges::count(kDocuments, letters, &document_letters::text) == 1;
  return is_one_type ? no(why_not::foid, *fault, passenger) : no(why_not::foid, passenger);
}

asked<std::vector<person>> named_people(std::string_view text) {
  auto people = people_in(text);
  if (!people) return no(why_not::format);
  for (auto& each : *people) {
    auto name = normal_name(each.name, "name");
    if (!name) return no(why_not::format, row_of(name.error().code));
    each.name = *std::move(name);
  }
  return *std::move(people);
}

// "CR HK/NI110101199003071234/P1": the carrier and the action say nothing here.
asked<void> set_document(turn const& t, std::string_view text) {
  auto const number = take_person(text);
  auto const begin = text.rfind('/');
  auto const typed = normal_number(text.substr(begin == std::string_view::npos ? 0 : begin + 1));
  auto const all = travelling(t.work());
  if (number == 0 && all.size() != 1) return no(why_not::element, "P");
  auto const who = person_called(t.work(), std::max(number, 1));
  if (!who) return std::unexpected{who.error()};
  if (typed.size() < 3) return no(why_not::foid);
  auto const document =
      document_in(t, typed.substr(0, 2), typed.substr(2), fmt::format("P{}", std::max(number, 1)));
  if (!document) return std::unexpected{document.error()};
  auto& to = t.work().text.people[*who];
  to.document = *document;
  to.document_number = typed.substr(2);
  return {};
}

asked<void> set_child(turn const& t, std::string_view text) {
  auto const who = person_called(t.work(), std::max(take_person(text), 1));
  if (!who) return std::unexpected{who.error()};
  t.work().text.people[*who].type = passenger_type::child;
  return {};
}

// Only a segment that is being entered; they come after those that are booked.
asked<void> remove_leg(turn const& t, std::size_t segment) {
  auto& work = t.work();
  auto const booked = segments_of(t, work).size() - work.legs.size();
  if (segment < booked) return no(why_not::booked);
  work.quoted.reset();
  work.legs.erase(work.legs.begin() + static_cast<std::ptrdiff_t>(segment - booked));
  return {};
}

// One that is booked goes with the next TRI.
asked<void> remove_extra(turn const& t, std::size_t index) {
  if (auto open = check_changeable(t); !open) return open;
  auto& work = t.work();
  auto const extra = extras_of(work).at(index);
  work.quoted.reset();
  if (extra.train.empty()) {
    auto& own = work.text.people[extra.person].extras;
    own.erase(std::ranges::find(own, extra.code, &extra_request::code));
  } else {
    work.changing.dropped_extras.emplace_back(extra.ticket, extra.code);
  }
  return {};
}

asked<void> remove_element(turn const& t, element const& what) {
  auto& text = t.work().text;
  auto const drop = [&](auto& list) {
    list.erase(list.begin() + static_cast<std::ptrdiff_t>(what.index));
    return asked<void>{};
  };
  switch (what.kind) {
    case element_kind::contact:
      return drop(text.contacts);
    case element_kind::note:
      return drop(text.notes);
    case element_kind::remark:
      return drop(text.remarks);
    case element_kind::authority:
      return drop(text.authorised);
    case element_kind::fare:
      text.fare.clear();
      return {};
    // What holds is the core's deadline, whatever stands here.
    case element_kind::time_limit:
      return {};
    case element_kind::journey:
      return remove_leg(t, what.index);
    case element_kind::extra:
      return remove_extra(t, what.index);
    case element_kind::promo:
      t.work().quoted.reset();
      t.work().promo.clear();
      return {};
    case element_kind::document:
      if (t.work().saved) return no(why_not::booked);
      text.people[what.index].document.reset();
      text.people[what.index].document_number.clear();
      return {};
    case element_kind::person:
    case element_kind::office_contact:
    case element_kind::ticket:
    case element_kind::core_order:
    case element_kind::office:
      return no(why_not::element);
  }
  std::unreachable();
}

// What the refund of people would bring, before it is done.
answer leaving_page(turn const& t) {
  auto out = booking_page(t, t.work());
  for (auto const who : t.work().leaving) {
    out.lines.push_back(fmt::format("   {} LEAVES AT @: {}", t.work().text.people[who].name,
                                    t.work().booked->status == order_status::ticketed
                                        ? "THE TICKETS ARE REFUNDED"
                                        : "THE SEATS ARE RELEASED"));
  }
  return out;
}

}  // namespace

answer add_names(turn const& t, std::string_view argument) {
  auto& work = t.work();
  if (work.saved) return no(why_not::booked);
  auto people = named_people(argument);
  if (!people) return std::unexpected{people.error()};
  if (work.text.people.size() + people->size() > kPeopleMax) return no(why_not::too_much);
  std::ranges::move(*people, std::back_inserter(work.text.people));
  work.quoted.reset();
  return booking_page(t, work);
}

// "IN/张小宝INF(MAY24)/P1": on an adult's lap. It needs a document like everybody else.
answer add_infant(turn const& t, std::string_view argument) {
  auto& work = t.work();
  if (work.saved) return no(why_not::booked);
  take_person(argument);
  if (!take_word(argument, "IN")) return no(why_not::format);
  auto const people =
      named_people("1" + std::string{trimmed(argument.substr(0, argument.rfind("INF")))});
  if (!people) return std::unexpected{people.error()};
  if (people->size() != 1) return no(why_not::format);
  if (work.text.people.size() >= kPeopleMax) return no(why_not::too_much);
  auto infant = people->front();
  infant.type = passenger_type::child;
  infant.on_lap = true;
  work.text.people.push_back(std::move(infant));
  return booking_page(t, work);
}

answer add_contact(turn const& t, std::string_view argument) {
  if (argument.empty() || is_too_long(argument)) return no(why_not::format);
  if (auto own = check_own(t); !own) return std::unexpected{own.error()};
  return shown_after(t, put_in(t.work().text.contacts, std::string{argument}));
}

answer add_service(turn const& t, std::string_view argument) {
  if (take_word(argument, "XTRA")) return add_extra(t, argument);
  if (t.work().saved) return no(why_not::booked);
  if (take_word(argument, "PTC")) return choose_passenger_type(t, argument);
  if (take_word(argument, "FOID")) return shown_after(t, set_document(t, argument));
  if (take_word(argument, "CHLD")) return shown_after(t, set_child(t, argument));
  return no(why_not::not_offered, utf8_prefix(argument, 4));
}

answer add_note(turn const& t, std::string_view argument) {
  if (auto own = check_own(t); !own) return std::unexpected{own.error()};
  auto const number = take_person(argument);
  auto note = service_note{};
  if (number != 0) {
    auto const who = person_called(t.work(), number);
    if (!who) return std::unexpected{who.error()};
    note.person = static_cast<std::uint8_t>(*who + 1);
  }
  take_word(argument, "CR");
  if (argument.empty() || is_too_long(argument)) return no(why_not::format);
  note.text = argument;
  return shown_after(t, put_in(t.work().text.notes, std::move(note)));
}

answer add_remark(turn const& t, std::string_view argument) {
  if (auto own = check_own(t); !own) return std::unexpected{own.error()};
  if (argument.empty() || is_too_long(argument)) return no(why_not::format);
  auto rest = argument;
  if (take_word(rest, "TJ") && take_word(rest, "AUTH")) {
    auto const office = agency::office_no::parse(rest);
    if (!office) return no(why_not::office, rest);
    return shown_after(t, put_in(t.work().text.authorised, *office));
  }
  return shown_after(t, put_in(t.work().text.remarks, std::string{argument}));
}

// "1200/01OCT/BJP001". It is looked at and told; what holds is how long the core holds seats.
answer set_time_limit(turn const& t, std::string_view argument) {
  auto const words = pieces(argument, '/');
  auto const time = time_in(words.front());
  if (!time) return no(why_not::ticket_time);
  auto const day = words.size() > 1 ? date_in(words[1], t.today()) : std::optional{t.today()};
  if (!day || *day < t.today()) return no(why_not::ticket_date);
  auto const& legs = t.work().legs;
  if (!legs.empty() && *day > t.with.schedule.today(legs.front().way.departs)) {
    return no(why_not::ticket_date);
  }
  auto const now = wall_time_of(t.now, t.with.schedule.operator_offset(t.now));
  if (*day == now.day && *time <= now.minutes) return no(why_not::ticket_time);
  auto out = booking_page(t, t.work());
  out.lines.push_back(fmt::format(
      "   SEATS ARE HELD FOR {}M FROM @ ON, NOT LONGER",
      std::chrono::duration_cast<std::chrono::minutes>(t.with.limits.hold_time).count()));
  return out;
}

answer remove_elements(turn const& t, std::string_view argument) {
  if (t.work().is_empty()) return no(why_not::no_pnr);
  if (auto own = check_own(t); !own) return std::unexpected{own.error()};
  auto typed = std::string{argument};
  std::ranges::replace(typed, ',', '/');
  auto const all = elements_of(t, t.work());
  auto numbers = std::set<std::size_t, std::greater<>>{};  // from the last, so that the others stay
  for (auto const each : pieces(typed, '/')) {
    auto const number = number_in(each);
    if (!number || *number < 1 || std::cmp_greater(*number, all.size()))
      return no(why_not::element);
    numbers.insert(static_cast<std::size_t>(*number) - 1);
  }
  auto const before = t.work();
  for (auto const number : numbers) {
    if (auto done = remove_element(t, all[number]); !done) {
      t.work() = before;
      return std::unexpected{done.error()};
    }
  }
  return booking_page(t, t.work());
}

answer remove_people(turn const& t, std::string_view argument) {
  if (t.work().is_empty()) return no(why_not::no_pnr);
  if (auto own = check_own(t); !own) return std::unexpected{own.error()};
  auto const who = people_called(t, argument);
  if (!who) return std::unexpected{who.error()};
  auto& work = t.work();
  if (work.saved) {
    auto const status = work.booked->status;
    if (status != order_status::ticketed && status != order_status::reserved) {
      return no(why_not::passenger_unpaid);
    }
    if (!work.parting.empty()) return no(why_not::finish_first);
    work.leaving.assign(who->begin(), who->end());
    return leaving_page(t);
  }
  auto rest = std::set<std::size_t>{};
  for (auto i = std::size_t{0}; i < work.text.people.size(); ++i) {
    if (!who->contains(i)) {
      rest.insert(i);
    }
  }
  work.text = text_of_some(work.text, rest);
  work.quoted.reset();
  return booking_page(t, work);
}

answer split_people(turn const& t, std::string_view argument) {
  auto& work = t.work();
  if (!work.saved) return no(why_not::no_pnr);
  if (auto own = check_own(t); !own) return std::unexpected{own.error()};
  if (work.booked->status != order_status::ticketed) return no(why_not::split_unpaid);
  auto const who = people_called(t, argument);
  if (!who) return std::unexpected{who.error()};
  if (who->size() >= travelling(work).size()) return no(why_not::seats_names);
  if (!work.leaving.empty()) return no(why_not::finish_first);
  work.parting.assign(who->begin(), who->end());
  auto out = booking_page(t, work);
  for (auto const each : work.parting) {
    out.lines.push_back(fmt::format("   {} GETS ANOTHER PNR AT @", work.text.people[each].name));
  }
  return out;
}

answer reconfirm(turn const& t, std::string_view) {
  return t.work().is_empty() ? answer{no(why_not::no_pnr)} : answer{booking_page(t, t.work())};
}

}  // namespace chepiao::host
