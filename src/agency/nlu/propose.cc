#include <algorithm>
#include <optional>
#include <utility>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "agency/dispatch/ids.h"
#include "agency/nlu/flight_proposals.h"
#include "agency/nlu/heard.h"
#include "agency/nlu/journey.h"
#include "agency/nlu/proposal.h"

namespace chepiao::intents {
namespace {

namespace json = boost::json;
using agency::task_type;

// A form that is filled in, field by field.
class form {
 public:
  form(task_type type, heard const& from) : type_{type}, heard_{from} {}

  form& needs(char const* name, std::string const& value) {
    if (value.empty()) {
      missing_.emplace_back(name);
    }
    return takes(name, value);
  }
  form& takes(char const* name, std::string const& value) {
    if (!value.empty()) {
      values_[name] = value;
    }
    return *this;
  }

  form& needs_people(bool with_documents) {
    auto people = json::array{};
    for (auto const& each : heard_.people) {
      auto one = json::object{{"name", each.name}};
      if (!each.id_no.empty()) {
        one["idNo"] = each.id_no;
      } else if (with_documents) {
        missing_.push_back(fmt::format("passengers[{}].idNo", people.size()));
      }
      if (!each.id_type.empty()) {
        one["idType"] = each.id_type;
      }
      people.push_back(std::move(one));
    }
    if (people.empty() || people.size() < heard_.count) {
      missing_.emplace_back("passengers");
    }
    if (!people.empty()) {
      values_["passengers"] = std::move(people);
    }
    return *this;
  }

  proposal filled() {
    return {.type = type_,
            .parameters = json::serialize(values_),
            .missing = std::move(missing_),
            .unused = heard_.unused};
  }

 private:
  task_type type_;
  heard const& heard_;
  json::object values_;
  std::vector<std::string> missing_;
};

// Codes of bookings and of offices look alike: BJP001 is an office where an office is to be named,
// or where another one is the booking.
struct codes {
  std::string pnr{};
  std::string office{};
};
codes codes_in(heard const& h) {
  auto out = codes{};
  auto const names_office = h.wants(sense::authorize) || h.codes.size() > 1;
  for (auto const& each : h.codes) {
    auto const is_office = names_office && out.office.empty() && agency::office_no::parse(each);
    auto& place = is_office ? out.office : out.pnr;
    place = place.empty() ? each : place;
  }
  return out;
}

proposal about_booking(task_type type, heard const& h) {
  auto const said = codes_in(h);
  auto out = form{type, h};
  out.needs("pnr", said.pnr);
  if (type == task_type::cancel_passenger) {
    out.needs_people(false);
  }
  if (type == task_type::authorize_pnr) {
    out.needs("office", said.office);
  } else {
    out.takes("office", said.office);
  }
  return out.filled();
}

// What is to be done with a booking that there is; the most special word decides.
std::optional<task_type> deed_in(heard const& h) {
  auto const names_somebody = h.is_about_people || !h.people.empty();
  if (h.wants(sense::authorize)) return task_type::authorize_pnr;
  if (h.wants(sense::ticket_numbers)) return task_type::extract_ticket_no;
  if (h.wants(sense::issue)) return task_type::issue_ticket;
  if (h.wants(sense::refund)) return task_type::cancel_passenger;
  if (h.wants(sense::cancel)) {
    return names_somebody ? task_type::cancel_passenger : task_type::cancel_pnr;
  }
  if (!h.codes.empty() || h.wants(sense::look_up)) return task_type::extract_pnr;
  return std::nullopt;
}

std::string day_text(heard const& h) {
  return h.day ? to_text(*h.day) : std::string{};
}

proposal query(heard const& h, journey const& way) {
  return form{task_type::query_av, h}
      .needs("from", way.from)
      .needs("to", way.to)
      .needs("date", day_text(h))
      .takes("train", h.train)
      .takes("class", h.place_class)
      .filled();
}

proposal booking(heard const& h, journey const& way) {
  return form{task_type::book_pnr, h}
      .needs("from", way.from)
      .needs("to", way.to)
      .needs("date", day_text(h))
      .needs("train", h.train)
      .needs("class", h.place_class)
      .needs_people(true)
      .takes("contact", h.contact)
      .filled();
}

std::vector<proposal> about_journey(heard const& h, surroundings const& around) {
  auto const asks = h.wants(sense::query);
  auto const buys = h.wants(sense::book) || !h.people.empty() || (h.count > 0 && !asks);
  if (h.places.empty() && h.train.empty() && !buys && !asks) {
    return {};
  }
  auto out = std::vector<proposal>{};
  auto const ways = journeys_in(h, around);
  for (auto const& way : ways) {
    out.push_back(buys ? booking(h, way) : query(h, way));
  }
  // Who names no train has to see first which there are.
  if (buys && h.train.empty() && !h.places.empty() && out.size() < kProposalsMax) {
    out.push_back(query(h, ways.front()));
  }
  return out;
}

std::vector<proposal> about_deed(task_type deed, heard const& h) {
  // "Was it ticketed?" is no order to do so.
  auto const asks = h.wants(sense::query) && !h.codes.empty() && !agency::is_read(deed);
  return asks ? std::vector{about_booking(task_type::extract_pnr, h), about_booking(deed, h)}
              : std::vector{about_booking(deed, h)};
}

std::vector<proposal> read_as_rail(heard const& h, surroundings const& around) {
  auto const deed = deed_in(h);
  return deed ? about_deed(*deed, h) : about_journey(h, around);
}

std::ptrdiff_t count_terms(heard const& h, term_kind kind) {
  return std::ranges::count(h.flight_terms, kind, &flight_term::kind);
}

std::vector<proposal> read_as_air(heard h, service_day today) {
  auto const is_bare_code = h.flight_terms.size() == 1 && h.codes.empty() && h.people.empty() &&
                            h.flight_terms.front().kind == term_kind::flight_or_pnr;
  resolve_codes(h);
  auto const deed = deed_in(h);
  // An office, or a stray code in a booking, does not turn a trip into a retrieval.
  auto const is_trip = deed == task_type::extract_pnr && !h.wants(sense::look_up) &&
                       count_terms(h, term_kind::airport) > 1 &&
                       (h.wants(sense::book) || !names_pnr(h));
  if (deed && !is_trip) {
    return about_deed(*deed, h);
  }
  auto out = flight_proposals(h, today);
  if (is_bare_code) {
    h.codes.push_back(h.flight_terms.front().value);
    out.push_back(about_booking(task_type::extract_pnr, h));
  }
  return out;
}

std::vector<proposal> merged(std::vector<proposal> first, std::vector<proposal> const& second) {
  for (auto const& each : second) {
    auto const is_new = std::ranges::none_of(first, [&](proposal const& other) {
      return other.type == each.type && other.parameters == each.parameters;
    });
    if (is_new && first.size() < kProposalsMax) first.push_back(each);
  }
  return first;
}

}  // namespace

std::vector<proposal> propose(std::string_view said, surroundings const& around) {
  auto const air = hear(said, around, travel_mode::air);
  auto const words = evidence_in(air);
  auto const words_decide = words.air != words.rail;
  if (words_decide ? words.air : around.books_air && !around.books_rail) {
    return read_as_air(air, around.today);
  }
  auto const rail = hear(said, around, travel_mode::rail);
  auto by_rail = read_as_rail(rail, around);
  if (words_decide || !around.books_air) {
    return by_rail;
  }
  auto by_air = read_as_air(air, around.today);
  auto const is_air_likelier = count_terms(air, term_kind::airport) > std::ssize(rail.places);
  return is_air_likelier ? merged(std::move(by_air), by_rail) : merged(std::move(by_rail), by_air);
}

}  // namespace chepiao::intents
