#include "agency/nlu/ticket_changes.h"

#include <algorithm>
#include <initializer_list>

#include "agency/nlu/plain_text.h"
#include "agency/nlu/train_words.h"

namespace chepiao::intents {
namespace {

bool describes_ride(token const& word) {
  return word.is_any({sense::date, sense::service, sense::seat_class});
}

bool follows_word(heard const& sentence, token const& word, std::initializer_list<sense> senses) {
  return std::ranges::any_of(sentence.tokens, [&](token const& each) {
    return each.begin > word.begin && each.is_any(senses);
  });
}

bool has_new_ride(heard const& sentence, token const& verb) {
  return follows_word(
      sentence, verb,
      {sense::date, sense::impossible_date, sense::service, sense::seat_class, sense::place});
}

bool precedes_change(token const& word, heard const& sentence) {
  return word.begin < sentence.find({sense::rebook})->begin;
}

// Stations before the verb are those of both rides, unless others follow it.
bool is_station_of_new_ride(token const& word, heard const& sentence) {
  return sentence.places.size() <= 2 &&
         (!precedes_change(word, sentence) ||
          !follows_word(sentence, *sentence.find({sense::rebook}), {sense::place}));
}

bool fits_change(token const& word, heard const& sentence) {
  auto const has_names = !sentence.people.empty();
  switch (word.is) {
    case sense::date:
    case sense::service:
    case sense::seat_class:
    case sense::preference:
      return !precedes_change(word, sentence);
    case sense::place:
      return is_station_of_new_ride(word, sentence);
    case sense::train_type:
      return sentence.train.empty() || sentence.train_types.contains(sentence.train[0]);
    case sense::whole:
      return !has_names;
    case sense::people:
    case sense::within:
      return has_names || sentence.has(sense::whole);
    case sense::count:
      return sentence.count == sentence.people.size();
    case sense::trip:  // 下一趟 names a train that only the agent knows
      return is_one_of(word, "车|火车|列车|车次|站|座|坐|乘坐|走|日期|时间|a|train|class|seat");
    default:
      return word.is_any({sense::code, sense::using_office, sense::from, sense::to, sense::leaves,
                          sense::person, sense::wants});
  }
}

// A change has a fare, but keeps its passengers' types and extras.
bool is_fare_on_sale(token const& word, heard const& sentence) {
  auto const term = std::ranges::find(sentence.offers, word.begin, &offer_term::begin);
  return term != sentence.offers.end() && term->kind == offer_kind::fare && !term->code.empty() &&
         !precedes_change(word, sentence);
}

}  // namespace

void mark_ticket_changes(heard& sentence) {
  auto const has_code = sentence.has(sense::code);
  auto const has_verb = std::ranges::any_of(sentence.tokens, &token::is_verb);
  for (auto& word : sentence.tokens) {
    if (word.is != sense::unsupported) continue;
    if (is_one_of(word, "改签|改签成|改期|rebook|reschedule")
            ? has_code || (!has_verb && sentence.places.size() < 2)
            : has_code && !has_verb && has_new_ride(sentence, word) &&
                  (read_phrase(matching_form(word.text)).is == sense::change ||
                   is_one_of(word, "变更|更改"))) {
      word.is = sense::rebook;
    }
  }
  // The first 到 of "改签到北京到上海" belongs to the verb.
  auto& places = sentence.places;
  if (sentence.has(sense::rebook) && places.size() == 2 && places[0].is == places[1].is) {
    places[0].is = named_place::role::from;
    places[1].is = named_place::role::to;
  }
}

new_ride_text without_old_ride(heard const& sentence) {
  auto out = new_ride_text{.remaining = sentence.text};
  auto const* const verb = sentence.find({sense::rebook});
  // In "明天再改签", the date says when to do it.
  if (verb == nullptr || !has_new_ride(sentence, *verb) || sentence.has(sense::then)) return out;
  for (auto const& word : sentence.tokens) {
    if (word.begin > verb->begin || !describes_ride(word)) continue;
    out.remaining.replace(word.begin, word.text.size(), word.text.size(), ' ');
    out.old_ride.push_back(word.text);
  }
  return out;
}

std::optional<doubt> doubt_in_change(std::size_t i, heard const& sentence) {
  auto const& word = sentence.tokens[i];
  if (fits_change(word, sentence) || is_fare_on_sale(word, sentence)) return std::nullopt;
  if (word.is == sense::date && sentence.has(sense::then)) return doubt::conditional;
  return word.is_any({sense::offer, sense::passenger_type, sense::price}) ? doubt::unsupported
                                                                          : doubt::not_understood;
}

std::vector<std::string> unused_in_change(heard const& sentence) {
  auto out = std::vector<std::string>{};
  for (auto const& word : sentence.tokens) {
    if (sentence.train.empty() && !precedes_change(word, sentence) &&
        read_train_type(matching_form(word.text)).length > 0) {
      out.push_back(word.text);
    }
  }
  return out;
}

}  // namespace chepiao::intents
