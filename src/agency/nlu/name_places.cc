#include "agency/nlu/name_places.h"

#include <algorithm>
#include <cstddef>
#include <initializer_list>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace chepiao::intents {
namespace {

constexpr auto kConjunctions = std::string_view{"和|跟|与|及|以及|还有|and"};
constexpr auto kWordsInLists =
    std::string_view{"是|为|的|is|with|先生|女士|小姐|太太|mr|mrs|ms|miss"};
constexpr auto kGreetingsAndThanks = std::string_view{
    "你好|您好|哈喽|嗨|喂|早上好|上午好|下午好|晚上好|亲爱的|在吗|谢谢|谢了|谢啦|多谢|感谢|"
    "非常感谢|辛苦了|麻烦了|hi|hey|hello|dear|good morning|good afternoon|thanks|thx|thank you|"
    "many thanks|thanks a lot|cheers"};
constexpr auto kRequestsOfSomebody = std::string_view{"请|麻烦|烦请|劳驾|劳烦|拜托|辛苦|让"};
constexpr auto kWordsAboutName = std::string_view{
    "的|先生|女士|is|is sick|wants|needs|changed his mind|changed her mind|backed out"};

bool has_any_of(std::string_view text, std::initializer_list<std::string_view> signs) {
  return std::ranges::any_of(signs, [&](std::string_view each) { return text.contains(each); });
}

// The names of a sentence, as positions in its tokens.
class name_layout {
 public:
  name_layout(heard const& sentence, bool is_new_booking)
      : sentence_{sentence}, all_{sentence.tokens}, is_new_booking_{is_new_booking} {
    for (auto i = std::size_t{0}; i < all_.size(); ++i) {
      if (all_[i].is == sense::person) names_.push_back(i);
    }
  }

  bool is_clear() const {
    if (std::ranges::all_of(names_, [&](std::size_t i) { return has_document(i); })) return true;
    return lists().size() == 1 && std::ranges::none_of(names_, [&](std::size_t i) {
             return !has_document(i) &&
                    (is_sender(i) || heads_message(i) || is_addressed(i) || is_signature(i));
           });
  }

  std::vector<std::string> names() const {
    auto out = std::vector<std::string>{};
    for (auto const i : names_) {
      if (std::ranges::find(out, all_[i].text) == out.end()) out.push_back(all_[i].text);
    }
    return out;
  }

 private:
  // A list that is repeated counts once: "张伟不去了, 取消张伟".
  std::set<std::set<std::string>> lists() const {
    auto out = std::set<std::set<std::string>>{};
    auto list = std::set<std::string>{};
    for (auto n = std::size_t{0}; n < names_.size(); ++n) {
      list.insert(all_[names_[n]].text);
      if (n + 1 == names_.size() || !are_listed_together(names_[n], names_[n + 1])) {
        out.insert(list);
        list.clear();
      }
    }
    return out;
  }

  bool are_listed_together(std::size_t first, std::size_t second) const {
    auto const words = std::span{all_}.subspan(first + 1, second - first - 1);
    if (!std::ranges::all_of(words, [&](token const& each) { return may_stand_in_list(each); })) {
      return false;
    }
    auto const gap = text_between(all_[first].end(), all_[second].begin);
    auto const is_joined = gap.contains("、") || std::ranges::any_of(words, [](token const& each) {
                             return is_one_of(each, kConjunctions);
                           });
    if (is_joined || has_document(second) || are_counted()) return true;
    // A name on the next line continues only a list that has a line for each.
    return gap.contains('\n') ? begins_line(first) : !has_any_of(gap, {"。", "!"});
  }

  bool may_stand_in_list(token const& word) const {
    if (is_one_of(word, kConjunctions) || is_one_of(word, kWordsInLists)) return true;
    // The label of "王芳 乘客何俊" begins the list.
    if (word.is == sense::people) {
      return sentence_.find({sense::people})->begin < all_[names_.front()].begin;
    }
    return word.is_any({sense::pause, sense::person_detail, sense::passenger_type, sense::offer,
                        sense::contact, sense::trip});
  }

  // "王芳: …", and at the very start also "王芳, …" or a line of its own.
  bool is_sender(std::size_t i) const {
    auto const after = signs_after(i);
    if (after.contains(':'))
      return !is_followed_by(i, {sense::person_detail, sense::passenger_type});
    if (word_before(i) < all_.size() || are_counted()) return false;
    auto const next_name_follows_blank = names_.size() > 1 && !after.empty() &&
                                         after.find_first_not_of(' ') == after.npos &&
                                         is_followed_by(i, {sense::person});
    return after.contains('\n') ||
           (!is_new_booking_ && (has_any_of(after, {",", "。", "!"}) || next_name_follows_blank));
  }

  // "王芳 HX4R2T 取消": a name apart from the request that follows it, of whom nothing is said.
  bool heads_message(std::size_t i) const {
    if (is_new_booking_ || signs_after(i).empty() || is_named_again(i)) return false;
    if (word_before(i) < all_.size() && !signs_before(i).contains('\n')) return false;
    auto const is_introduced = std::ranges::any_of(std::span{all_}.first(i), [](token const& each) {
      return each.writes() || each.is_any({sense::code, sense::people, sense::person});
    });
    if (is_introduced || word_after(i) == all_.size()) return false;
    auto const& next = all_[word_after(i)];
    return !next.is_any({sense::gives_up, sense::person, sense::people, sense::passenger_type}) &&
           !is_one_of(next, kConjunctions) && !is_one_of(next, kWordsAboutName);
  }

  bool is_named_again(std::size_t i) const {
    return std::ranges::count(all_, all_[i].text, &token::text) > 1;
  }

  // "@王芳", "请王芳帮忙", "你好王芳, …", "我是王芳".
  bool is_addressed(std::size_t i) const {
    if (signs_before(i).contains('@')) return true;
    auto const before = word_before(i);
    if (before == all_.size()) return false;
    if (is_one_of(all_[before], kGreetingsAndThanks)) {
      return ends_clause(i) || is_followed_by(i, {sense::request, sense::polite_question});
    }
    if (before > 0 && all_[before - 1].text == "我" && all_[before].text == "是") return true;
    if (before > 0 && is_one_of(all_[before - 1], "this") && is_one_of(all_[before], "is"))
      return true;
    auto const owns_ticket = i + 1 < all_.size() && all_[i + 1].text == "的";
    return before + 1 == i && is_one_of(all_[before], kRequestsOfSomebody) && !owns_ticket &&
           !is_followed_by(i, {sense::gives_up});
  }

  // "… ——王芳".
  bool is_signature(std::size_t i) const {
    return word_after(i) == all_.size() && has_any_of(signs_before(i), {"—", "--", "- ", "。"});
  }

  bool has_document(std::size_t i) const {
    for (++i; i < all_.size() && all_[i].is != sense::person; ++i) {
      if (all_[i].is == sense::person_detail) return true;
    }
    return false;
  }

  // "三个人", or "都" after two names, confirms that all the names are meant.
  bool are_counted() const {
    auto const named = names().size();
    return named > 1 && (sentence_.count == named || (named == 2 && sentence_.has(sense::each)));
  }

  // Its number or type may come first: "2. 儿童 何俊".
  bool begins_line(std::size_t i) const {
    for (; word_before(i) < all_.size() && !signs_before(i).contains('\n'); i = word_before(i)) {
      if (!all_[word_before(i)].is_any({sense::trip, sense::passenger_type})) return false;
    }
    return true;
  }

  bool ends_clause(std::size_t i) const {
    return word_after(i) == all_.size() || all_[i + 1].is == sense::pause ||
           signs_after(i).contains('\n');
  }

  bool is_followed_by(std::size_t i, std::initializer_list<sense> senses) const {
    return word_after(i) < all_.size() && all_[word_after(i)].is_any(senses);
  }

  // The neighbouring token that is no pause; the number of tokens if there is none.
  std::size_t word_before(std::size_t i) const {
    while (i > 0 && all_[i - 1].is == sense::pause) --i;
    return i > 0 ? i - 1 : all_.size();
  }
  std::size_t word_after(std::size_t i) const {
    for (++i; i < all_.size() && all_[i].is == sense::pause;) ++i;
    return i;
  }

  // The blanks and punctuation up to that neighbour.
  std::string_view signs_before(std::size_t i) const {
    auto const other = word_before(i);
    return text_between(other < all_.size() ? all_[other].end() : 0, all_[i].begin);
  }
  std::string_view signs_after(std::size_t i) const {
    auto const other = word_after(i);
    return text_between(all_[i].end(),
                        other < all_.size() ? all_[other].begin : sentence_.text.size());
  }
  std::string_view text_between(std::size_t begin, std::size_t end) const {
    return begin < end ? std::string_view{sentence_.text}.substr(begin, end - begin)
                       : std::string_view{};
  }

  heard const& sentence_;
  std::vector<token> const& all_;
  bool is_new_booking_;
  std::vector<std::size_t> names_;
};

}  // namespace

std::optional<question> check_name_places(heard const& sentence, bool is_new_booking) {
  auto const layout = name_layout{sentence, is_new_booking};
  if (layout.is_clear()) return std::nullopt;
  return question{doubt::unclear_passengers, layout.names()};
}

}  // namespace chepiao::intents
