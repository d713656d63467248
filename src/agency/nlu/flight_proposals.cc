#include "agency/nlu/flight_proposals.h"

#include <algorithm>
#include <cstddef>
#include <initializer_list>
#include <string>
#include <utility>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "agency/dispatch/ids.h"
#include "agency/nlu/air_passengers.h"
#include "agency/nlu/airlines.h"
#include "agency/nlu/itinerary.h"

namespace chepiao::intents {
namespace {

constexpr auto kProposedSegmentsMax = std::size_t{16};

bool has_term(heard const& sentence, term_kind kind) {
  return std::ranges::find(sentence.flight_terms, kind, &flight_term::kind) !=
         sentence.flight_terms.end();
}

bool wants_any(heard const& sentence, std::initializer_list<sense> operations) {
  return std::ranges::any_of(operations, [&](sense each) { return sentence.wants(each); });
}

bool changes_booking(heard const& sentence) {
  return wants_any(sentence, {sense::cancel, sense::refund, sense::issue, sense::ticket_numbers,
                              sense::authorize});
}

bool is_office_code(std::string const& code) {
  return agency::office_no::parse(code).has_value();
}

// Writes the fields of one JSON object, and notes the required ones that are empty.
struct field_writer {
  std::vector<std::string>& missing;
  std::string path;
  boost::json::object values{};

  void put(char const* name, std::string const& value, bool is_required = false) {
    if (!value.empty()) {
      values[name] = value;
    } else if (is_required) {
      missing.push_back(fmt::format("{}.{}", path, name));
    }
  }
};

boost::json::array segments_json(itinerary const& trip, proposal& out) {
  auto list = boost::json::array{};
  for (auto const& each : trip.segments) {
    if (list.size() == kProposedSegmentsMax) {
      out.unused.push_back(fmt::format("{}-{}", each.from, each.to));
      continue;
    }
    auto fields = field_writer{out.missing, fmt::format("segments[{}]", list.size())};
    fields.put("from", each.from, true);
    fields.put("to", each.to, true);
    fields.put("date", each.date, true);
    fields.put("airline", each.airline);
    fields.put("flight", each.flight, out.type == agency::task_type::book_pnr);
    fields.put("cabin", each.cabin);
    list.push_back(std::move(fields.values));
  }
  return list;
}

boost::json::array passengers_json(std::vector<air_passenger> const& all, proposal& out) {
  auto list = boost::json::array{};
  for (auto const& each : all) {
    auto fields = field_writer{out.missing, fmt::format("passengers[{}]", list.size())};
    fields.put("name", each.person.name, true);
    fields.put("idNo", each.person.id_no);
    fields.put("idType", each.person.id_type);
    fields.put("type", each.type);
    fields.put("birthday", each.birthday, each.type != "ADT");
    list.push_back(std::move(fields.values));
  }
  return list;
}

proposal flight_proposal(agency::task_type type,
                         heard const& sentence,
                         itinerary const& trip,
                         service_day today) {
  auto out = proposal{.type = type, .unused = sentence.unused};
  out.unused.insert(out.unused.end(), trip.unused.begin(), trip.unused.end());
  auto values = boost::json::object{{"kind", "air"}};
  values["segments"] = segments_json(trip, out);
  if (type == agency::task_type::book_pnr) {
    auto const& date = trip.segments.front().date;
    auto const passengers = air_passengers_in(sentence, date.empty() ? to_text(today) : date);
    if (passengers.empty()) {
      out.missing.emplace_back("passengers");
    } else {
      values["passengers"] = passengers_json(passengers, out);
    }
    if (!sentence.contact.empty()) values["contact"] = sentence.contact;
  }
  for (auto const& code : sentence.codes) {
    if (is_office_code(code) && !values.contains("office")) {
      values["office"] = code;
    } else {
      out.unused.push_back(code);
    }
  }
  out.parameters = boost::json::serialize(values);
  return out;
}

}  // namespace

mode_evidence evidence_in(heard const& sentence) {
  // A date or a place beside CA1501 rules out a PNR, unless the sentence acts on a booking.
  auto const has_dated_flight =
      (has_term(sentence, term_kind::date) || has_term(sentence, term_kind::airport)) &&
      !changes_booking(sentence) && !sentence.wants(sense::look_up) &&
      std::ranges::any_of(sentence.flight_terms, [](flight_term const& term) {
        return term.kind == term_kind::flight_or_pnr && is_known_airline(term.value.substr(0, 2));
      });
  return {
      .air = has_dated_flight || std::ranges::any_of(sentence.flight_terms, &flight_term::says_air),
      .rail = has_term(sentence, term_kind::rail)};
}

bool names_pnr(heard const& sentence) {
  return !std::ranges::all_of(sentence.codes, is_office_code);
}

void resolve_codes(heard& sentence) {
  auto const describes_trip =
      has_term(sentence, term_kind::airport) || has_term(sentence, term_kind::date);
  auto const acts_on_booking = changes_booking(sentence) || sentence.wants(sense::look_up);
  auto has_pnr = names_pnr(sentence);
  for (auto& term : sentence.flight_terms) {
    if (term.kind != term_kind::flight_or_pnr) continue;
    auto const is_pnr = !has_pnr && !describes_trip &&
                        (acts_on_booking || !is_known_airline(term.value.substr(0, 2)));
    term.kind = is_pnr ? term_kind::pnr : term_kind::flight;
    if (is_pnr) {
      sentence.codes.push_back(term.value);
      has_pnr = true;
    }
  }
  if (has_pnr) {
    return;
  }
  if (describes_trip || has_term(sentence, term_kind::flight)) {
    sentence.deeds.reset(static_cast<std::size_t>(sense::look_up));  // "查看明天的航班"
  }
  if (sentence.wants(sense::book) && sentence.wants(sense::issue)) {
    sentence.deeds.reset(static_cast<std::size_t>(sense::issue));  // it has to be booked first
    sentence.unused.emplace_back(sentence.text.contains("票") ? "出票" : "issue");
  }
}

std::vector<proposal> flight_proposals(heard const& sentence, service_day today) {
  auto const asks = sentence.wants(sense::query);
  auto const is_counted = sentence.count > 0 || has_term(sentence, term_kind::headcount);
  auto const books =
      sentence.wants(sense::book) || (!asks && (is_counted || !sentence.people.empty()));
  auto const has_place = has_term(sentence, term_kind::airport);
  if (!asks && !books && !has_place && !has_term(sentence, term_kind::flight) &&
      !evidence_in(sentence).air) {
    return {};
  }
  auto const trip = itinerary_in(sentence);
  auto out = std::vector<proposal>{};
  if (books) {
    out.push_back(flight_proposal(agency::task_type::book_pnr, sentence, trip, today));
  }
  // Without a flight to book, the next step is to search for one.
  if (!books || (has_place && !has_term(sentence, term_kind::flight))) {
    out.push_back(flight_proposal(agency::task_type::query_av, sentence, trip, today));
  }
  return out;
}

}  // namespace chepiao::intents
