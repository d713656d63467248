#include "agency/nlu/operation_choice.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "agency/nlu/write_check.h"

namespace chepiao::intents {
namespace {

using agency::task_type;

// "能帮我出票吗" asks for tickets, and "能出票吗" for an answer.
bool is_polite_request(heard const& sentence) {
  auto const modal_then_request = [](token const& a, token const& b) {
    return (a.is == sense::modal || is_one_of(a, "能不能|可不可以|能否|可否")) &&
           b.is == sense::request;
  };
  return sentence.has(sense::polite_question) ||
         (sentence.has(sense::tag_question) && sentence.has(sense::request)) ||
         std::ranges::adjacent_find(sentence.tokens, modal_then_request) != sentence.tokens.end();
}

token const* completed_verb(heard const& sentence) {
  auto const found =
      std::ranges::adjacent_find(sentence.tokens, [](token const& a, token const& b) {
        return is_one_of(a, "出票|出|开票|取消|授权|退票|改签|订|预订|买") &&
               is_one_of(b, "了|好了|了没|了没有|过");
      });
  return found == sentence.tokens.end() ? nullptr : &*found;
}

// The word that makes a question or a statement of the sentence; null in a request.
token const* inquiry_in(heard const& sentence) {
  if (auto const* const word = sentence.find({sense::inquires})) return word;
  if (is_polite_request(sentence)) return nullptr;
  if (auto const* const word = sentence.find({sense::asks, sense::tag_question})) return word;
  // "KQ7F3M出票了" reports, and "把KQ7F3M取消了" orders.
  auto const& all = sentence.tokens;
  auto const orders = sentence.has_any({sense::request, sense::modal, sense::wants, sense::only,
                                        sense::gives_up, sense::reason, sense::whole}) ||
                      std::ranges::any_of(all, [&](token const& each) {
                        return is_one_of(each, "把|给|该|赶紧|那就") ||
                               (each.text == "吧" && !sentence.text.contains("出票了"));
                      });
  return orders ? nullptr : completed_verb(sentence);
}

question question_about(doubt about, token const& word) {
  return {about, {word.text}};
}

operation_choice checked_write(task_type type,
                               heard const& sentence,
                               retractions const& taken_back) {
  if (auto asked = check_write(type, sentence, taken_back)) return *std::move(asked);
  if (auto const* const word = inquiry_in(sentence)) return question_about(doubt::inquiry, *word);
  return type;
}

// What stands against a read that no verb asks for.
std::optional<question> doubt_of_implied_read(heard const& sentence,
                                              retractions const& taken_back) {
  if (!taken_back.prohibitions.empty()) {
    return question{doubt::negated, {taken_back.prohibitions.front().words}};
  }
  if (auto const* const word = sentence.find({sense::unsupported}))
    return question_about(doubt::unsupported, *word);
  return std::nullopt;
}

task_type write_of(token const& verb, heard const& sentence) {
  if (verb.is == sense::issue) return task_type::issue_ticket;
  if (verb.is == sense::authorize) return task_type::authorize_pnr;
  if (verb.is == sense::book) return task_type::book_pnr;
  if (verb.is == sense::rebook) return task_type::change_ticket;
  auto const singles_out =
      sentence.has_any({sense::people, sense::within, sense::from, sense::refund}) &&
      !sentence.has(sense::whole);
  return singles_out || sentence.has(sense::person) ? task_type::cancel_passenger
                                                    : task_type::cancel_pnr;
}

operation_choice choose_for_booking(heard const& sentence, retractions const& taken_back) {
  auto const& all = sentence.tokens;
  auto const write = std::ranges::find_if(all, &token::writes);
  auto const read = std::ranges::find_if(all, &token::reads);
  auto const* const inquiry = inquiry_in(sentence);
  auto const retrieval =
      sentence.has(sense::ticket_numbers) ? task_type::extract_ticket_no : task_type::extract_pnr;
  if (write != all.end()) {
    auto const is_conditional =
        !sentence.has(sense::asks) &&
        (sentence.has_any({sense::condition, sense::postponed}) ||
         (sentence.has(sense::then) && (read == all.end() || is_one_of(*read, "有票|有位|有座"))));
    if (is_conditional || (inquiry == nullptr && (write < read || write->is == sense::gives_up))) {
      return checked_write(write_of(*write, sentence), sentence, taken_back);
    }
    if (sentence.codes.empty() && read == all.end())
      return question_about(doubt::inquiry, *inquiry);
    if (read != all.end() || taken_back.prohibitions.empty()) return retrieval;
  }
  if (read != all.end() &&
      !(sentence.has(sense::negation) && sentence.find({sense::negation})->begin == read->end()))
    return retrieval;
  if (sentence.has(sense::asks) && inquiry != nullptr && !sentence.has(sense::unsupported))
    return retrieval;
  if (auto asked = doubt_of_implied_read(sentence, taken_back)) return *std::move(asked);
  if (auto const* const word =
          sentence.find({sense::negation, sense::keep, sense::postponed, sense::correction}))
    return question_about(doubt::negated, *word);
  if (inquiry != nullptr) return retrieval;
  if (!taken_back.exclusions.empty())
    return question{doubt::exception, {taken_back.exclusions.front().words}};
  // Beside a PNR, an unknown word is probably a verb.
  if (auto const* const word = sentence.find({sense::unknown, sense::leg, sense::part}))
    return question_about(doubt::not_understood, *word);
  return retrieval;
}

operation_choice choose_for_trip(heard const& sentence, retractions const& taken_back) {
  auto const searches = sentence.has_any({sense::query, sense::look_up});
  auto const* const inquiry = inquiry_in(sentence);
  auto const names_trip = sentence.has_any({sense::place, sense::service});
  auto const has_route = sentence.count_of(sense::place) > 1;
  if (auto const* const date = sentence.find({sense::impossible_date});
      date != nullptr && names_trip) {
    return question_about(doubt::impossible_date, *date);
  }
  if (sentence.has(sense::book)) {
    auto const is_conditional =
        sentence.has(sense::condition) || (sentence.has(sense::then) && inquiry == nullptr);
    if (is_conditional || (!searches && inquiry == nullptr))
      return checked_write(task_type::book_pnr, sentence, taken_back);
    // "订了吗" asks about a booking, and "还能订吗" about seats.
    if (inquiry != nullptr && (!names_trip || (!searches && completed_verb(sentence) != nullptr)))
      return question_about(doubt::inquiry, *inquiry);
  }
  auto const orders_tickets = [](token const& a, token const& b) {
    return a.is == sense::wants && b.is_any({sense::count, sense::passenger_type, sense::offer}) &&
           b.text.contains("张");
  };
  auto const implies_booking =
      (sentence.has(sense::person) && sentence.has_any({sense::service, sense::person_detail})) ||
      std::ranges::adjacent_find(sentence.tokens, orders_tickets) != sentence.tokens.end();
  if (implies_booking && names_trip && !searches && inquiry == nullptr) {
    return checked_write(task_type::book_pnr, sentence, taken_back);
  }
  if ((!searches && inquiry == nullptr) || (!has_route && sentence.has(sense::unsupported))) {
    if (auto asked = doubt_of_implied_read(sentence, taken_back)) return *std::move(asked);
  }
  auto const is_about_travel =
      has_route || sentence.has(sense::service) ||
      (names_trip && sentence.has_any({sense::from, sense::to, sense::leaves, sense::query})) ||
      ((names_trip || searches ||
        sentence.has_any({sense::airline, sense::seat_class, sense::train_type})) &&
       !sentence.has(sense::unknown));
  return is_about_travel ? operation_choice{task_type::query_av} : operation_choice{};
}

}  // namespace

operation_choice choose_operation(heard const& sentence, retractions const& taken_back) {
  auto const has_route = sentence.count_of(sense::place) > 1;
  auto const names_pnr =
      has_route ? !std::ranges::all_of(sentence.codes, is_office_code) : !sentence.codes.empty();
  auto const acts_on_booking = sentence.has_any({sense::cancel, sense::refund, sense::gives_up,
                                                 sense::issue, sense::authorize, sense::rebook}) &&
                               !(has_route && sentence.has(sense::query));
  auto const reads_booking = sentence.has(sense::ticket_numbers) ||
                             (!sentence.has_any({sense::place, sense::service, sense::date}) &&
                              (sentence.has(sense::look_up) ||
                               (sentence.has(sense::query) && sentence.has(sense::booking))) &&
                              !sentence.has(sense::unsupported));
  return names_pnr || acts_on_booking || reads_booking ? choose_for_booking(sentence, taken_back)
                                                       : choose_for_trip(sentence, taken_back);
}

}  // namespace chepiao::intents
