#include "agency/nlu/offer_words.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <utility>

#include "agency/nlu/number_words.h"
#include "agency/nlu/plain_text.h"
#include "platform/text/ascii.h"

namespace chepiao::intents {
namespace {

struct everyday_offer_words {
  offer_kind kind;
  std::string_view words;
};

constexpr auto kAdultWords = std::string_view{"成人|大人|adult"};
constexpr auto kEverydayOfferWords = std::to_array<everyday_offer_words>({
    {offer_kind::passenger_type, kAdultWords},
    {offer_kind::passenger_type, "儿童|小孩|小朋友|child|children|kid"},
    {offer_kind::passenger_type, "婴儿|infant|baby"},
    {offer_kind::passenger_type, "学生|大学生|student"},
    {offer_kind::passenger_type, "老人|老年|老年人|长者|senior"},
    {offer_kind::extra, "自行车|单车|脚踏车|bicycle|bike"},
    {offer_kind::extra, "宠物|pet"},
});

std::array<std::string, 3> names_of_offer(sold_offer const& offer) {
  return {matching_form(plain_text(offer.name.name_zh)),
          matching_form(plain_text(offer.name.name_en)), lower_case(offer.name.code)};
}

bool is_listed_word(std::string_view word, std::string_view words) {
  if (word.ends_with("票")) word.remove_suffix(kHanBytes);
  return !word.empty() && longest_word(word, words) == word.size();
}

offer_term term_of_offer(sold_offer const& offer) {
  return {.kind = offer.kind,
          .code = upper_case(offer.name.code),
          .per_ticket_max = offer.per_ticket_max};
}

offer_term term_of_words(everyday_offer_words const& group, surroundings const& around) {
  for (auto const& offer : around.offers) {
    if (std::ranges::any_of(names_of_offer(offer), [&](std::string const& name) {
          return is_listed_word(name, group.words);
        })) {
      return term_of_offer(offer);
    }
  }
  return {.kind = group.kind};
}

// "两张", "2 ", "a ". Without its unit, the 二 of 王小二 is no number.
number_read read_offer_quantity(std::string_view text) {
  constexpr auto kQuantityMax = std::uint32_t{9};
  if (auto const article = longest_word(text, "a|an")) return {0, skip_any(text, article)};
  auto const begin = skip_any(text, longest_word(text, "for"));
  auto const number = read_any_number(text.substr(begin));
  if (number.length == 0 || number.value == 0 || number.value > kQuantityMax) return {};
  auto const after = begin + number.length;
  auto const unit = longest_word(text.substr(after), "张|个|位|名|辆|只|份|件");
  if (unit > 0) return {number.value, after + unit};
  return is_alnum(text[begin]) ? number_read{number.value, skip_any(text, after)} : number_read{};
}

// With the "s" of a plural; 0 if the text does not begin with the word.
std::size_t offer_word_length(std::string_view text, std::string const& word) {
  if (begins_with_word(text, word)) return word.size();
  return begins_with_word(text, word + "s") ? word.size() + 1 : 0;
}

// Of the words that begin with this unknown one and ask for an offer; 0 if they do not.
std::size_t unknown_offer_length(token const& word, token const* next) {
  if (word.text.starts_with("带") && word.text.size() > kHanBytes) return word.text.size();
  if (next == nullptr || is_digit(word.text.front())) return 0;
  auto const is_kind_of_ticket = is_letter(word.text.front())
                                     ? is_one_of(*next, "fare|ticket|tickets")
                                     : next->text == "票" && next->begin == word.end();
  return is_kind_of_ticket ? next->end() - word.begin : 0;
}

}  // namespace

offer_words::offer_words(surroundings const& around, std::string_view sentence) {
  for (auto const& offer : around.offers) {
    for (auto& name : names_of_offer(offer)) add(std::move(name), term_of_offer(offer));
  }
  for (auto const& group : kEverydayOfferWords) {
    auto const term = term_of_words(group, around);
    for (auto rest = group.words; !rest.empty();) {
      auto const end = std::min(rest.find('|'), rest.size());
      add(std::string{rest.substr(0, end)}, term);
      rest.remove_prefix(std::min(end + 1, rest.size()));
    }
  }
  std::erase_if(entries_, [&](entry const& each) { return !sentence.contains(each.word); });
  // Adults are a type only beside another one.
  auto const is_adult = [](entry const& each) { return is_listed_word(each.word, kAdultWords); };
  if (std::ranges::none_of(entries_, [&](entry const& each) {
        return each.term.kind == offer_kind::passenger_type && !is_adult(each);
      })) {
    std::erase_if(entries_, is_adult);
  }
  std::ranges::stable_sort(entries_, std::ranges::greater{},
                           [](entry const& each) { return each.word.size(); });
}

// A product that is called "Return" or 取消 does not take that word's meaning.
void offer_words::add(std::string word, offer_term const& term) {
  constexpr auto kShortest = std::size_t{3};  // bytes
  if (word.size() < kShortest) return;
  auto const phrase = read_phrase(word);
  if (phrase.length < word.size() ||
      token{.is = phrase.is}.is_any({sense::unsupported, sense::unused, sense::trip})) {
    entries_.push_back({std::move(word), term});
  }
}

offer_term offer_words::read(std::string_view text) const {
  auto const verb = longest_word(text, "带|携带|带上|带着|加|加购");
  auto const quantity = read_offer_quantity(text.substr(verb));
  for (auto const& number : {quantity, number_read{}}) {
    auto const begin = verb + number.length;
    for (auto const& [word, term] : entries_) {
      auto const length = offer_word_length(text.substr(begin), word);
      if (length == 0) continue;
      auto out = term;
      out.quantity = number.value;
      out.is_brought = verb > 0;
      out.length = skip_word(text, begin + length, "票|fare|fares|ticket|tickets");
      return out;
    }
  }
  return {};
}

void mark_unknown_offers(heard& sentence) {
  if (sentence.has(sense::code) || !sentence.has_any({sense::book, sense::person})) return;
  auto& all = sentence.tokens;
  for (auto i = std::size_t{0}; i < all.size(); ++i) {
    if (all[i].is != sense::unknown) continue;
    auto const length = unknown_offer_length(all[i], i + 1 < all.size() ? &all[i + 1] : nullptr);
    if (length == 0) continue;
    all[i].is = sense::offer;
    sentence.offers.push_back({.begin = all[i].begin, .length = length});
  }
  std::ranges::sort(sentence.offers, {}, &offer_term::begin);
}

}  // namespace chepiao::intents
