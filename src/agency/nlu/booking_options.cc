#include "agency/nlu/booking_options.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <numeric>
#include <string_view>
#include <utility>

namespace chepiao::intents {
namespace {

// How far apart two words stand.
enum class word_gap : std::uint8_t { none, blank, clause, line };

bool contains_sign(std::string_view text, std::initializer_list<std::string_view> signs) {
  return std::ranges::any_of(signs, [&](std::string_view each) { return text.contains(each); });
}

bool joins_names(std::string_view gap) {
  return contains_sign(gap, {"、", "和", "跟", "与", "及", " and "});
}

word_gap gap_of(std::string_view text) {
  if (text.contains('\n')) return word_gap::line;
  if (text.ends_with('(') || text.empty() || text == ":") return word_gap::none;
  return joins_names(text) || contains_sign(text, {",", ";", "。"}) ? word_gap::clause
                                                                    : word_gap::blank;
}

// Finds the passengers whom a word for a type or an extra is about.
class option_owners {
 public:
  using positions = std::vector<std::size_t>;

  explicit option_owners(heard const& sentence)
      : sentence_{sentence}, names_{sentence.people}, next_unnamed_{names_.size()} {
    auto counted = std::size_t{0};
    for (auto const& each : sentence.offers) {
      if (each.kind == offer_kind::passenger_type) counted += each.quantity;
    }
    size_ = std::max({std::size_t{1}, std::size_t{sentence.count}, names_.size(), counted});
  }

  std::size_t party_size() const { return size_; }

  // None if that is unclear.
  positions of(offer_term const& term) {
    auto const is_type = term.kind == offer_kind::passenger_type;
    if (is_type && is_companion(term)) return companions(term);
    if (size_ == 1 || is_for_everybody(term)) return first_positions(0, size_);
    if (is_type && term.quantity > 0) return names_.empty() ? unnamed(term) : positions{};
    auto const name = name_beside(term);
    return name < names_.size() ? positions{name} : positions{};
  }

 private:
  static positions first_positions(std::size_t from, std::size_t count) {
    auto out = positions(count);
    std::iota(out.begin(), out.end(), from);
    return out;
  }

  // "张三带小孩" and "John Smith and a child" are two people.
  bool is_companion(offer_term const& term) const {
    if (names_before(term) == 0) return false;
    auto const before = word_before(term);
    auto const words = lower_case(sentence_.text.substr(term.begin, term.length));
    return term.is_brought || is_one_of(before, "和|跟|与|及|以及|还有|and") ||
           (is_one_of(before, "with") && !contains_sign(words, {"fare", "ticket"}));
  }

  positions companions(offer_term const& term) {
    auto const next = names_before(term);
    if (next == names_.size()) return unnamed(term);
    return term.quantity <= 1 && gap_to(term, next) <= word_gap::blank ? positions{next}
                                                                       : positions{};
  }

  positions unnamed(offer_term const& term) {
    auto out = first_positions(next_unnamed_, std::max(term.quantity, std::uint32_t{1}));
    next_unnamed_ += out.size();
    size_ = std::max(size_, next_unnamed_);
    return out;
  }

  // "都是学生票", "两张 学生票", or "两张学生票" for two.
  bool is_for_everybody(offer_term const& term) const {
    auto const before = word_before(term);
    if (before.is_any({sense::each, sense::whole}) || is_one_of(before, "各")) return true;
    if (term.kind == offer_kind::passenger_type) {
      return term.quantity == size_ || (term.quantity == 0 && before.is == sense::count);
    }
    return term.quantity == size_ && name_beside(term) == names_.size();
  }

  // Its position; the number of names if there is none.
  std::size_t name_beside(offer_term const& term) const {
    auto const none = names_.size();
    if (names_.empty()) return none;
    auto const next = names_before(term);
    if (next == 0) return belongs_to_outer_name(term, 0) ? 0 : none;
    if (next == none) return belongs_to_outer_name(term, next - 1) ? next - 1 : none;
    if (gap_to(term, next - 1) != gap_to(term, next)) {
      return gap_to(term, next - 1) < gap_to(term, next) ? next - 1 : next;
    }
    // "成人 张三 儿童 李四": the ends of the list show on which side its words stand.
    auto const leads = has_term(term.kind, 0, 0);
    if (leads == has_term(term.kind, none, none)) return none;
    return leads ? next : next - 1;
  }

  // A word before or after the whole list may be about all of it: "张三和李四 学生票".
  bool belongs_to_outer_name(offer_term const& term, std::size_t name) const {
    auto const gap = gap_to(term, name);
    if (names_.size() == 1) return gap == word_gap::none;
    auto const second = std::max(name, std::size_t{1});
    auto const between = text_between(end_of(second - 1), names_[second].begin);
    if (between.contains('\n')) return gap < word_gap::line;
    if (has_term(term.kind, 1, names_.size() - 1)) return gap <= word_gap::blank;
    auto const is_in_brackets = sentence_.text.substr(0, term.begin).ends_with('(');
    return gap == word_gap::none && (is_in_brackets || (!between.empty() && !joins_names(between)));
  }

  // Whether a word of this kind has from `least` to `most` names before it.
  bool has_term(offer_kind kind, std::size_t least, std::size_t most) const {
    return std::ranges::any_of(sentence_.offers, [&](offer_term const& each) {
      return each.kind == kind && least <= names_before(each) && names_before(each) <= most;
    });
  }

  std::size_t names_before(offer_term const& term) const {
    return static_cast<std::size_t>(std::ranges::count_if(
        names_, [&](named_person const& each) { return each.begin < term.begin; }));
  }

  // The nearest that says something; a pause at the start of the sentence.
  token word_before(offer_term const& term) const {
    auto out = token{.is = sense::pause, .text = "."};
    for (auto const& each : sentence_.tokens) {
      if (each.begin >= term.begin) break;
      if (each.is != sense::pause && !is_one_of(each, "是|要|买|订|are|on")) out = each;
    }
    return out;
  }

  word_gap gap_to(offer_term const& term, std::size_t name) const {
    return gap_of(names_[name].begin < term.begin
                      ? text_between(end_of(name), term.begin)
                      : text_between(term.begin + term.length, names_[name].begin));
  }

  std::size_t end_of(std::size_t name) const {
    return names_[name].begin + names_[name].name.size();
  }

  std::string_view text_between(std::size_t begin, std::size_t end) const {
    return begin < end ? std::string_view{sentence_.text}.substr(begin, end - begin)
                       : std::string_view{};
  }

  heard const& sentence_;
  std::vector<named_person> const& names_;
  std::size_t next_unnamed_;
  std::size_t size_ = 0;
};

// False if the field has another code already.
bool choose_once(std::string& field, std::string const& code) {
  if (field.empty()) field = code;
  return field == code;
}

bool add_option(offer_term const& term, std::size_t quantity, passenger_options& to) {
  if (term.kind == offer_kind::passenger_type) return choose_once(to.type, term.code);
  auto const held = static_cast<std::size_t>(std::ranges::count(to.extras, term.code));
  if (held + quantity > term.per_ticket_max) return false;
  to.extras.insert(to.extras.end(), quantity, term.code);
  return true;
}

bool apply_option(offer_term const& term, option_owners& owners, booking_options& out) {
  if (term.kind == offer_kind::fare) return choose_once(out.product, term.code);
  auto const who = owners.of(term);
  if (who.empty()) return false;
  out.passengers.resize(owners.party_size());
  // The number of "两辆自行车" is for all its owners together.
  auto const quantity = std::max(term.quantity / who.size(), std::size_t{1});
  return std::ranges::all_of(
      who, [&](std::size_t each) { return add_option(term, quantity, out.passengers[each]); });
}

}  // namespace

booking_options booking_options_in(heard const& sentence) {
  auto out = booking_options{};
  auto owners = option_owners{sentence};
  auto not_offered = std::vector<std::string>{};
  auto unclear = std::vector<std::string>{};
  for (auto const& term : sentence.offers) {
    if (!term.code.empty() && apply_option(term, owners, out)) continue;
    out.unused.push_back(sentence.text.substr(term.begin, term.length));
    (term.code.empty() ? not_offered : unclear).push_back(out.unused.back());
  }
  if (owners.party_size() > 1) out.passengers.resize(owners.party_size());
  if (!unclear.empty()) out.asks = question{doubt::unclear_option, std::move(unclear)};
  if (!not_offered.empty()) out.asks = question{doubt::not_offered, std::move(not_offered)};
  return out;
}

}  // namespace chepiao::intents
