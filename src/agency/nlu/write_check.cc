#include "agency/nlu/write_check.h"

#include <algorithm>
#include <cstddef>
#include <initializer_list>
#include <iterator>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "agency/nlu/airlines.h"
#include "agency/nlu/flight_numbers.h"
#include "agency/nlu/itinerary.h"
#include "agency/nlu/name_places.h"
#include "agency/nlu/ticket_changes.h"

namespace chepiao::intents {
namespace {

using agency::task_type;
using token_doubt = std::optional<doubt>;

bool is_cancellation(task_type type) {
  return type == task_type::cancel_pnr || type == task_type::cancel_passenger;
}

bool is_verb_of(task_type type, token const& word) {
  if (is_cancellation(type)) return word.cancels();
  if (type == task_type::issue_ticket) return word.is == sense::issue;
  if (type == task_type::change_ticket) return word.is == sense::rebook;
  return word.is == (type == task_type::book_pnr ? sense::book : sense::authorize);
}

doubt doubt_of_part(task_type type) {
  if (type == task_type::issue_ticket) return doubt::partial_ticketing;
  return is_cancellation(type) ? doubt::partial_cancellation : doubt::unsupported;
}

token_doubt unless(bool is_fine, doubt about) {
  return is_fine ? token_doubt{} : about;
}

token_doubt doubt_in_new_booking(token const& word, heard const& sentence) {
  auto const is_flight = !sentence.flight_terms.empty();
  switch (word.is) {
    case sense::code:
      return unless(is_flight && sentence.codes.size() == 1 && is_office_code(sentence.codes[0]),
                    doubt::not_understood);
    case sense::leg:
      return unless(
          is_one_of(word, "单程|one way|one-way") ||
              (is_flight && (!sentence.has(sense::only) || is_one_of(word, "去程|outbound"))),
          doubt::unsupported);
    case sense::count:
      return unless(sentence.count >= sentence.people.size() || sentence.text.contains("各"),
                    doubt::not_understood);
    case sense::place:
      return unless(sentence.places.size() <= 2, doubt::several_requests);
    case sense::train_type:
      return unless(sentence.train.empty() || sentence.train_types.contains(sentence.train[0]),
                    doubt::not_understood);
    case sense::price:
    case sense::part:
    case sense::others:
      return doubt::unsupported;
    default:
      return unless(
          word.is_any({sense::date, sense::service, sense::airline, sense::seat_class,
                       sense::person, sense::passenger_type, sense::person_detail, sense::contact,
                       sense::people, sense::from, sense::to, sense::leaves, sense::preference,
                       sense::trip, sense::wants, sense::whole, sense::using_office, sense::offer}),
          doubt::not_understood);
  }
}

token_doubt doubt_in_existing_booking(task_type type, std::size_t i, heard const& sentence) {
  auto const& all = sentence.tokens;
  auto const& word = all[i];
  auto const is_for_names = type == task_type::cancel_passenger;
  auto const is_before = [&](std::initializer_list<sense> senses) {
    return i + 1 < all.size() && all[i + 1].is_any(senses);
  };
  auto const follows_name = i > 0 && all[i - 1].is == sense::person;
  auto const next =
      std::find_if(all.begin() + static_cast<std::ptrdiff_t>(i), all.end(), [&](token const& each) {
        return each.writes() || each.is == sense::pause ||
               (follows_name && each.is == sense::person);
      });
  auto const verb_follows = next != all.end() && next->writes();
  switch (word.is) {
    case sense::code:
    case sense::using_office:
      return {};
    case sense::price:
      return unless(type == task_type::issue_ticket, doubt::conditional);
    case sense::wants:  // "取消张伟, 李娜还要"
      return unless(verb_follows, doubt::not_understood);
    case sense::to:
      return unless(type == task_type::authorize_pnr || (verb_follows && is_one_of(word, "to")),
                    doubt::not_understood);
    case sense::whole:
      return unless(!is_for_names, doubt::partial_cancellation);
    case sense::people:
    case sense::within:
    case sense::from:
      return unless(
          is_for_names || (sentence.has(sense::whole) && !is_one_of(word, "他|她|him|her|his")),
          doubt_of_part(type));
    case sense::person:
    case sense::person_detail:
      return unless(is_for_names, doubt_of_part(type));
    case sense::passenger_type:
      return unless(is_for_names && is_before({sense::person}), doubt_of_part(type));
    case sense::count:  // "两个人都出票"
      return unless(is_for_names ? sentence.count == sentence.people.size()
                                 : sentence.count > 1 && (is_before({sense::each, sense::whole}) ||
                                                          (i > 0 && all[i - 1].is == sense::whole)),
                    doubt_of_part(type));
    case sense::date:
    case sense::preference:
      if (type == task_type::issue_ticket && is_one_of(word, "今天|today") &&
          !sentence.text.contains("天的") && !sentence.text.contains("'s") &&
          !sentence.text.contains("天那") && !sentence.has(sense::only))
        return {};
      return is_cancellation(type) && !sentence.has(sense::then) ? doubt::partial_cancellation
                                                                 : doubt::conditional;
    case sense::place:  // "授权给广州的CAN226"
      return unless(type == task_type::authorize_pnr && sentence.count_of(sense::place) == 1,
                    doubt_of_part(type));
    case sense::trip:
      return doubt::not_understood;
    default:
      return doubt_of_part(type);
  }
}

// Words that are harmless alone can single something out together: 我的, 下个, 删除票价.
bool picks_a_part(task_type type, std::size_t i, heard const& sentence) {
  auto const& word = sentence.tokens[i];
  if (is_one_of(word, "信息|价格|票价|总价|票款|金额|加急|fare|price|office|office号")) {
    return is_cancellation(type) && !sentence.has_any({sense::reason, sense::using_office});
  }
  if (i == 0) return false;
  auto const& before = sentence.tokens[i - 1];
  if (word.text == "个") return !before.writes() && !is_one_of(before, "办|做");
  auto const names_booking = i + 1 < sentence.tokens.size() &&
                             sentence.tokens[i + 1].is_any({sense::code, sense::booking});
  return word.text == "的" && !names_booking && (before.writes() || before.is == sense::nothing) &&
         !is_one_of(before, "客人|客户|是|上|上面|下");
}

token_doubt doubt_of_token(task_type type, std::size_t i, heard const& sentence) {
  auto const& word = sentence.tokens[i];
  if (word.is_verb()) return unless(is_verb_of(type, word), doubt::several_requests);
  switch (word.is) {
    case sense::nothing:
      return unless(type == task_type::book_pnr || !picks_a_part(type, i, sentence),
                    doubt_of_part(type));
    case sense::pause:
    case sense::request:
    case sense::modal:
    case sense::polite_question:
    case sense::reason:
    case sense::booking:
    case sense::each:
    case sense::only:  // what it limits to is judged on its own
    case sense::asks:  // the caller tells polite requests from questions
    case sense::tag_question:
      return {};
    case sense::then: {
      auto const* const premise = sentence.find({sense::reason, sense::gives_up, sense::query,
                                                 sense::inquires, sense::unknown, sense::modal});
      auto const follows_premise =
          (premise != nullptr && premise->begin < word.begin) ||
          (i > 0 &&
           is_one_of(sentence.tokens[i - 1], "了|有|行|好|确认|确定|要|需要|座位|位子|位置|票|说"));
      return unless(!follows_premise, doubt::conditional);
    }
    case sense::negation:
    case sense::correction:
    case sense::keep:
      return doubt::negated;
    case sense::exception:
    case sense::excepted:
      return doubt::exception;
    case sense::condition:
    case sense::postponed:
      return doubt::conditional;
    case sense::unsupported:
    case sense::unused:
      return doubt::unsupported;
    case sense::impossible_date:
      return doubt::impossible_date;
    case sense::inquires:
    case sense::unknown:
      return doubt::not_understood;
    default:
      if (type == task_type::change_ticket) return doubt_in_change(i, sentence);
      return type == task_type::book_pnr ? doubt_in_new_booking(word, sentence)
                                         : doubt_in_existing_booking(type, i, sentence);
  }
}

// Of several doubts the first in the order of `doubt` is asked about, with all of its words.
std::optional<question> check_tokens(task_type type, heard const& sentence) {
  auto out = std::optional<question>{};
  for (auto i = std::size_t{0}; i < sentence.tokens.size(); ++i) {
    auto const about = doubt_of_token(type, i, sentence);
    if (about && (!out || *about < out->about)) out = question{*about};
    if (about && *about == out->about) out->words.push_back(sentence.tokens[i].text);
  }
  if (out && out->about == doubt::several_requests) {
    auto const verb = std::ranges::find_if(
        sentence.tokens, [&](token const& each) { return is_verb_of(type, each); });
    if (verb != sentence.tokens.end()) out->words.insert(out->words.begin(), verb->text);
  }
  return out;
}

// Whether the write does nothing of what is forbidden.
bool respects(prohibition const& rule, task_type type, heard const& sentence) {
  auto const is_about = [&](std::initializer_list<sense> senses) {
    return std::ranges::any_of(rule.objects,
                               [&](token const& each) { return each.is_any(senses); });
  };
  auto const is_named_again = std::ranges::any_of(rule.objects, [&](token const& object) {
    return object.is_any({sense::person, sense::code}) &&
           upper_case(sentence.text).contains(upper_case(object.text));
  });
  auto const spares_people = is_about({sense::person, sense::others, sense::count});
  auto const names_people = type == task_type::cancel_passenger && !sentence.people.empty();
  if (spares_people) return names_people && !is_named_again;
  if (rule.verb.is != sense::keep && !is_verb_of(type, rule.verb)) return true;
  if (is_about({sense::code})) return !is_named_again;
  return names_people && is_about({sense::whole, sense::booking});
}

// A name outside the list of passengers is of somebody else: "帮张伟把李娜取消", "李娜你好".
token const* name_outside_list(heard const& sentence) {
  auto const& all = sentence.tokens;
  for (auto name = all.begin(); name != all.end(); ++name) {
    auto const after = std::next(name);
    if (name->is != sense::person || after == all.end()) continue;
    auto const is_in_booking =
        after->text == "在" && std::next(after) != all.end() && std::next(after)->is == sense::code;
    if (is_one_of(*after, "说|让|你好|您好|是|在|订的|says") && !is_in_booking) return &*name;
    auto const next = std::ranges::find(after, all.end(), sense::person, &token::is);
    if (next == all.end() || next->text == name->text) continue;
    auto const parts_them = [](token const& each) {
      return is_one_of(each, "把|将|给|帮|替|为|for|的");
    };
    if (std::any_of(after, next, parts_them) &&
        std::none_of(after, next, [](token const& each) { return each.cancels(); }))
      return &*name;
  }
  return nullptr;
}

// 只 or "only" with nothing else that it could be about limits a write on a whole PNR.
token const* unexplained_only(task_type type,
                              heard const& sentence,
                              retractions const& taken_back) {
  if ((type != task_type::issue_ticket && type != task_type::cancel_pnr) ||
      sentence.has(sense::price) || !taken_back.prohibitions.empty())
    return nullptr;
  auto const found = std::ranges::find_if(
      sentence.tokens, [](token const& each) { return is_one_of(each, "只|仅|单独|only"); });
  return found == sentence.tokens.end() ? nullptr : &*found;
}

// One PNR, and an office only where it is authorised or does the work.
bool has_surplus_codes(task_type type, heard const& sentence) {
  auto const codes = std::set(sentence.codes.begin(), sentence.codes.end());
  auto const offices = std::ranges::count_if(codes, is_office_code);
  auto const takes_office = (type == task_type::authorize_pnr) != sentence.has(sense::using_office);
  return codes.size() > (takes_office && offices == 1 ? 2U : 1U);
}

// Beside a PNR, CA1501 is one of its flights.
question question_about_codes(task_type type, std::vector<std::string> const& codes) {
  auto flights = codes;
  std::erase_if(flights, [](std::string const& each) {
    return !is_known_airline(each.substr(0, 2)) ||
           read_flight_number(lower_case(each)).length != each.size();
  });
  return flights.size() + 1 == codes.size() ? question{doubt_of_part(type), flights}
                                            : question{doubt::several_requests, codes};
}

// "每人不超过800": a fare limit is for the whole PNR.
std::optional<question> limit_per_person(heard const& sentence) {
  auto const* const price = sentence.find({sense::price});
  if (price == nullptr) return std::nullopt;
  for (auto const* const word : {"每人", "每个人", "每位", "每张", "人均", "单价", "per person"}) {
    if (sentence.text.contains(word)) return question{doubt::unsupported, {word, price->text}};
  }
  return std::nullopt;
}

// The 全 of "张三全退" and the 乘 of "李思乘" may belong to the name or not.
std::optional<question> unclear_end_of_name(heard const& sentence) {
  auto const& all = sentence.tokens;
  for (auto i = std::size_t{1}; i < all.size(); ++i) {
    auto const& name = all[i - 1];
    auto const& next = all[i];
    if (name.is != sense::person || name.end() != next.begin) continue;
    auto const may_be_shorter = name.text.size() == 3 * kHanBytes && next.text == "退" &&
                                longest_word(name.text.substr(2 * kHanBytes), "全|强|可|能") > 0;
    auto const may_be_longer =
        name.text.size() == 2 * kHanBytes && is_one_of(next, "至|自|由|乘|先|上|将|定|早|亲|回") &&
        (i + 1 == all.size() ||
         all[i + 1].is_any({sense::pause, sense::person_detail, sense::contact}) ||
         is_one_of(all[i + 1], "和|身份证|身份证号|护照|电话|手机"));
    if (may_be_shorter || may_be_longer)
      return question{doubt::not_understood, {name.text + next.text}};
  }
  return std::nullopt;
}

constexpr auto kReasonsToStayHome = std::string_view{
    "有事|临时有事|有急事|家里有事|生病了|病了|住院了|感冒了|发烧了|身体不舒服|请假了|离职了|"
    "赶不上|行程有变|签证没下来|签证没过|拒签了|订错了|订重了|重复了|is sick"};

// The second verb of "撤销退票" or "cancel the refund".
token const* cancelled_cancellation(heard const& sentence) {
  auto is_open = false;
  for (auto const& each : sentence.tokens) {
    auto const is_verb = each.is_any({sense::cancel, sense::refund});
    if (is_verb && is_open) return &each;
    is_open = is_verb || (is_open && each.is != sense::pause);
  }
  return nullptr;
}

// A name in a clause without the verb may be of somebody who stays: "取消张伟, 李娜没问题".
token const* name_apart_from_verb(heard const& sentence) {
  auto const& all = sentence.tokens;
  for (auto name = all.begin(); name != all.end(); ++name) {
    if (name->is != sense::person) continue;
    auto const next = std::find_if(name, all.end(), [](token const& each) {
      if (is_one_of(each, kReasonsToStayHome)) return false;
      return each.cancels() || each.is_any({sense::reason, sense::modal, sense::pause}) ||
             is_one_of(each, "正常|确认|确定|好|行|ok");
    });
    if (next != all.end() && !next->cancels() && next->is != sense::pause) return &*name;
  }
  return nullptr;
}

}  // namespace

std::optional<question> check_write(task_type type,
                                    heard const& sentence,
                                    retractions const& taken_back) {
  for (auto const& rule : taken_back.prohibitions) {
    if (!respects(rule, type, sentence)) {
      return question{rule.objects.empty() ? doubt::negated : doubt::exception, {rule.words}};
    }
  }
  if (!taken_back.exclusions.empty())
    return question{doubt::exception, {taken_back.exclusions.front().words}};
  if (auto asked = limit_per_person(sentence)) return asked;
  if (auto asked = check_tokens(type, sentence)) return asked;
  if (auto asked = unclear_end_of_name(sentence)) return asked;
  if (auto const* const verb = cancelled_cancellation(sentence))
    return question{doubt::several_requests,
                    {sentence.find({sense::cancel, sense::refund})->text, verb->text}};
  if (auto const* const word = unexplained_only(type, sentence, taken_back))
    return question{doubt_of_part(type), {word->text}};
  if (auto const* const name = name_outside_list(sentence))
    return question{doubt::not_understood, {name->text}};
  if (has_surplus_codes(type, sentence)) return question_about_codes(type, sentence.codes);
  if (!sentence.surplus.empty()) return question{doubt::several_requests, sentence.surplus};
  if (type == task_type::book_pnr) {
    auto trip = itinerary_in(sentence);
    if (!trip.unused.empty()) return question{doubt::several_requests, std::move(trip.unused)};
    // A last place with no date and no flight may be a passenger: 白云, 林芝.
    auto const& last = trip.segments.back();
    if (trip.segments.size() > 1 && last.date.empty() && last.flight.empty() &&
        !sentence.has(sense::leg)) {
      return question{doubt::not_understood,
                      {std::ranges::find(sentence.tokens.rbegin(), sentence.tokens.rend(),
                                         sense::place, &token::is)
                           ->text}};
    }
  } else if (auto const* const name = name_apart_from_verb(sentence)) {
    return question{doubt::not_understood, {name->text}};
  }
  return check_name_places(sentence, type == task_type::book_pnr);
}

}  // namespace chepiao::intents
