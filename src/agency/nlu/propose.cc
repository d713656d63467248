#include <algorithm>
#include <optional>
#include <set>
#include <utility>
#include <variant>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "agency/dispatch/ids.h"
#include "agency/nlu/booking_options.h"
#include "agency/nlu/chat_headers.h"
#include "agency/nlu/flight_proposals.h"
#include "agency/nlu/heard.h"
#include "agency/nlu/host_shorthand.h"
#include "agency/nlu/journey.h"
#include "agency/nlu/operation_choice.h"
#include "agency/nlu/plain_text.h"
#include "agency/nlu/proposal.h"
#include "agency/nlu/retractions.h"
#include "agency/nlu/ticket_changes.h"
#include "agency/nlu/train_words.h"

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

  form& needs_people(bool with_documents, std::size_t count = 0) {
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
    while (people.size() < count) {
      missing_.push_back(fmt::format("passengers[{}].name", people.size()));
      people.emplace_back(json::object{});
    }
    if (people.empty()) {
      missing_.emplace_back("passengers");
    }
    if (!people.empty()) {
      values_["passengers"] = std::move(people);
    }
    return *this;
  }

  // After needs_people().
  form& takes_options(std::vector<passenger_options> const& all) {
    for (auto i = std::size_t{0}; i < all.size(); ++i) {
      auto& one = values_["passengers"].as_array().at(i).as_object();
      if (!all[i].type.empty()) one["type"] = all[i].type;
      if (!all[i].extras.empty()) one["extras"] = json::value_from(all[i].extras);
    }
    return *this;
  }

  form& sets(char const* flag) {
    values_[flag] = true;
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
  auto const names_office = h.has(sense::authorize) || h.codes.size() > 1;
  for (auto const& each : h.codes) {
    auto const is_office = names_office && out.office.empty() && agency::office_no::parse(each);
    auto& place = is_office ? out.office : out.pnr;
    place = place.empty() ? each : place;
  }
  return out;
}

// A rail host refuses to cancel a ticketed PNR unless its refund is asked for.
proposal refund_of_pnr(heard const& h) {
  auto const said = codes_in(h);
  return form{task_type::cancel_pnr, h}
      .needs("pnr", said.pnr)
      .sets("refund")
      .takes("office", said.office)
      .filled();
}

proposal about_booking(task_type type, heard const& h, bool speaks_of_authorizing) {
  auto const said = codes_in(h);
  auto out = form{type, h};
  out.needs("pnr", said.pnr);
  if (type == task_type::cancel_passenger) {
    out.needs_people(false);
  }
  if (type == task_type::issue_ticket) {
    out.takes("maxFare", h.max_fare);
  }
  if (type == task_type::authorize_pnr) {
    out.needs("office", said.office);
  } else if (!speaks_of_authorizing || !agency::is_read(type)) {
    // In a question about an authorisation, the office is the other party.
    out.takes("office", said.office);
  }
  return out.filled();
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
      .takes("trainTypes", h.train.empty() ? h.train_types : "")
      .takes("maxFare", h.max_fare)
      .filled();
}

proposal booking(heard const& h, journey const& way, booking_options const& options) {
  auto out = form{task_type::book_pnr, h}
                 .needs("from", way.from)
                 .needs("to", way.to)
                 .needs("date", day_text(h))
                 .needs("train", h.train)
                 .takes("trainTypes", h.train.empty() ? h.train_types : "")
                 .needs("class", h.place_class)
                 .needs_people(true, std::max<std::size_t>(h.count, options.passengers.size()))
                 .takes_options(options.passengers)
                 .takes("contact", h.contact)
                 .takes("product", options.product)
                 .filled();
  out.unused.insert(out.unused.end(), options.unused.begin(), options.unused.end());
  return out;
}

proposal ticket_change(heard const& h, journey const& way, std::string const& product) {
  auto const said = codes_in(h);
  auto out = form{task_type::change_ticket, h};
  out.needs("pnr", said.pnr)
      .needs("from", way.from)
      .needs("to", way.to)
      .needs("date", day_text(h))
      .needs("train", h.train)
      .needs("class", h.place_class)
      .takes("product", product)
      .takes("office", said.office);
  if (!h.people.empty()) out.needs_people(false);
  return out.filled();
}

// A search may assume the whole run of a train, and a write may not.
std::vector<journey> journeys_to_book(heard const& h, surroundings const& around) {
  return h.places.empty() ? std::vector<journey>(1) : journeys_in(h, around);
}

interpretation searches(heard const& h, surroundings const& around) {
  auto out = interpretation{};
  for (auto const& way : journeys_in(h, around)) out.proposals.push_back(query(h, way));
  return out;
}

interpretation bookings(heard const& h, surroundings const& around) {
  auto const options = booking_options_in(h);
  auto const ways = journeys_to_book(h, around);
  auto out = interpretation{.asks = options.asks};
  for (auto const& way : ways) out.proposals.push_back(booking(h, way, options));
  // Who names no train has to see first which there are.
  if (h.train.empty() && !h.places.empty() && out.proposals.size() < kProposalsMax) {
    out.proposals.push_back(query(h, ways.front()));
  }
  return out;
}

interpretation ticket_changes(heard h, surroundings const& around) {
  auto const options = booking_options_in(h);
  if (options.asks) return {.asks = question{doubt::several_requests, options.unused}};
  for (auto& words : unused_in_change(h)) h.unused.push_back(std::move(words));
  auto out = interpretation{};
  for (auto const& way : journeys_to_book(h, around)) {
    out.proposals.push_back(ticket_change(h, way, options.product));
  }
  return out;
}

// The old ride of a change is shown as unused, because the host finds it by its stations.
heard heard_again(std::string const& text, surroundings const& around, travel_mode mode) {
  auto out = hear(text, around, mode);
  auto const change = without_old_ride(out);
  if (change.old_ride.empty()) return out;
  out = hear(change.remaining, around, mode);
  out.unused.insert(out.unused.begin(), change.old_ride.begin(), change.old_ride.end());
  return out;
}

// A search can leave out types of trains. It shows the other exclusions as unused.
void apply_exclusions(std::vector<exclusion> const& all, heard& h) {
  for (auto const& [value, words] : all) {
    if (value.is == sense::train_type) {
      auto const letters = read_train_type(matching_form(value.text) + "车").code;
      if (h.train_types.empty()) h.train_types = kTrainTypes;
      std::erase_if(h.train_types, [&](char letter) { return letters.contains(letter); });
    } else if (std::ranges::find(h.unused, words) == h.unused.end()) {
      h.unused.push_back(words);
    }
  }
  for (auto i = std::size_t{1}; i < h.tokens.size(); ++i) {
    auto const& before = h.tokens[i - 1];
    if (before.is_any({sense::negation, sense::exception}) && h.tokens[i].is == sense::unknown) {
      h.unused.push_back(h.text.substr(before.begin, h.tokens[i].end() - before.begin));
    }
  }
}

// "张伟不去了, 取消张伟" has one passenger.
void drop_repeated_names(heard& h) {
  auto seen = std::set<std::string>{};
  std::erase_if(h.people, [&](named_person const& each) {
    return !seen.insert(each.name).second && each.id_no.empty();
  });
}

interpretation interpret(heard h, surroundings const& around, travel_mode mode) {
  auto const speaks_of_authorizing = std::ranges::any_of(h.tokens, [](token const& each) {
    return each.is == sense::authorize || is_one_of(each, "授权|authorized|authorised");
  });
  auto const taken_back = retractions_in(h);
  if (taken_back.remaining != h.text || h.has(sense::rebook)) {
    h = heard_again(taken_back.remaining, around, mode);
  }
  drop_repeated_names(h);
  auto const choice = choose_operation(h, taken_back);
  if (auto const* const asked = std::get_if<question>(&choice)) return {.asks = *asked};
  auto const* const type = std::get_if<task_type>(&choice);
  if (type == nullptr) return {};
  apply_exclusions(taken_back.exclusions, h);
  if (*type == task_type::change_ticket) return ticket_changes(std::move(h), around);
  if (*type == task_type::cancel_pnr && mode == travel_mode::rail && h.has(sense::refund)) {
    return {.proposals = {refund_of_pnr(h)}};
  }
  if (*type != task_type::query_av && *type != task_type::book_pnr) {
    return {.proposals = {about_booking(*type, h, speaks_of_authorizing)}};
  }
  if (mode == travel_mode::rail) {
    return *type == task_type::book_pnr ? bookings(h, around) : searches(h, around);
  }
  auto out = flight_proposals(*type, h, around.today);
  // Alone, CA1501 may be a PNR too.
  if (auto const* const flight = h.find({sense::service});
      flight != nullptr && h.flight_terms.size() == 1 && h.people.empty() && h.codes.empty() &&
      agency::locator::parse_rail(upper_case(flight->text))) {
    h.codes.push_back(upper_case(flight->text));
    out.push_back(about_booking(task_type::extract_pnr, h, speaks_of_authorizing));
  }
  return {.proposals = std::move(out)};
}

// The likelier reading decides whether to ask.
interpretation merged(interpretation first, interpretation const& second) {
  if (first.asks) return first;
  if (first.proposals.empty()) return second;
  auto& all = first.proposals;
  for (auto const& each : second.proposals) {
    auto const is_new = std::ranges::none_of(all, [&](proposal const& other) {
      return other.type == each.type && other.parameters == each.parameters;
    });
    auto const is_other_write = !agency::is_read(each.type) && each.type != all.front().type;
    if (is_new && !is_other_write && all.size() < kProposalsMax) all.push_back(each);
  }
  return first;
}

}  // namespace

interpretation propose(std::string_view said, surroundings const& around) {
  if (said.size() > kSaidMax) return {};  // its end might take everything back
  auto const text = without_host_commands(without_chat_headers(plain_text(said), around));
  auto const air = hear(text, around, travel_mode::air);
  auto const words = evidence_in(air);
  auto const words_decide = words.air != words.rail;
  if (words_decide ? words.air : around.books_air && !around.books_rail) {
    return interpret(air, around, travel_mode::air);
  }
  auto const rail = hear(text, around, travel_mode::rail);
  auto by_rail = interpret(rail, around, travel_mode::rail);
  if (words_decide || !around.books_air) {
    return by_rail;
  }
  auto by_air = interpret(air, around, travel_mode::air);
  auto const is_air_likelier = air.count_of(sense::place) > rail.count_of(sense::place) ||
                               air.count_of(sense::unknown) < rail.count_of(sense::unknown);
  return is_air_likelier ? merged(std::move(by_air), by_rail) : merged(std::move(by_rail), by_air);
}

}  // namespace chepiao::intents
