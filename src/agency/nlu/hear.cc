#include <algorithm>
#include <functional>
#include <initializer_list>
#include <utility>

#include "agency/dispatch/ids.h"
#include "agency/nlu/airlines.h"
#include "agency/nlu/airports.h"
#include "agency/nlu/class_words.h"
#include "agency/nlu/count_words.h"
#include "agency/nlu/day_words.h"
#include "agency/nlu/flight_numbers.h"
#include "agency/nlu/flight_terms.h"
#include "agency/nlu/heard.h"
#include "agency/nlu/letters.h"
#include "agency/nlu/offer_words.h"
#include "agency/nlu/people_words.h"
#include "agency/nlu/place_words.h"
#include "agency/nlu/plain_text.h"
#include "agency/nlu/price_words.h"
#include "agency/nlu/ticket_changes.h"
#include "agency/nlu/time_words.h"
#include "agency/nlu/token_senses.h"
#include "agency/nlu/train_words.h"
#include "platform/text/ascii.h"

namespace chepiao::intents {
namespace {

using role = named_place::role;

std::string on_one_line(std::string text) {
  std::ranges::replace(text, '\n', ' ');
  return text;
}

// Goes through a text from left to right. Whoever recognises most of what comes next has it; what
// nobody recognises gathers in a run, which may be names of people.
class listener {
 public:
  listener(std::string_view said, surroundings const& around, travel_mode mode)
      : around_{around},
        is_air_{mode == travel_mode::air},
        classes_{around},
        lines_{said},
        text_{on_one_line(lines_)},
        small_{matching_form(text_)},
        offers_{around, is_air_ ? std::string_view{} : small_} {}

  heard listen() {
    while (at_ < text_.size()) {
      if (take_transcription() || take_name_set_apart() || take_ticket_number()) continue;
      if (continues_name() ||
          (!take_price() && !take_measure_word() && !take_spelled_code() && !take_air_word() &&
           !take_break() && !take_code() && !take_known())) {
        take_unknown();
      }
    }
    end_run();
    out_.text = text_;
    resolve_senses(out_);
    if (!is_air_) {
      mark_ticket_changes(out_);
      mark_unknown_offers(out_);
    }
    out_.text = lines_;
    return std::move(out_);
  }

 private:
  struct offer {
    std::size_t length = 0;
    std::function<void()> take{};
  };

  std::string_view rest() const { return std::string_view{text_}.substr(at_); }
  std::string_view small() const { return std::string_view{small_}.substr(at_); }
  bool run_is_latin() const { return !run_.empty() && is_alnum(run_.front()); }

  // Whether what comes next belongs to a name that has begun, although it may be a word too:
  // 李长春 is no town, and 李四张三 are not four tickets.
  bool continues_name() const {
    if (run_.empty()) {  // 段宏伟
      return longest_word(small(), "段|向|单") > 0 && read_phrase(small()).length == kHanBytes &&
             may_be_in_given_name(small().substr(kHanBytes, kHanBytes)) &&
             !begins_known_word(small().substr(kHanBytes));
    }
    auto const phrase = read_phrase(small());
    if (run_is_latin()) {  // Li An
      return is_upper(rest().front()) && latin_length(rest()) == 2 && is_lower(rest()[1]) &&
             !run_.contains(' ') && longest_word(small(), "an|he|er") > 0;
    }
    auto const next = small().substr(0, first_length(small()));
    if (next.size() == kHanBytes && longest_word(next, "、|和|。") == 0 &&
        small().substr(0, 3 * kHanBytes).contains("·"))
      return true;
    auto const run = std::string_view{small_}.substr(run_begin_, run_.size());
    if (run.size() < kHanBytes || !may_be_in_given_name(next) || phrase.length > kHanBytes)
      return false;
    auto const before = run.substr(0, run.size() - kHanBytes);
    if (is_family_name(run.substr(before.size())) &&
        (before.empty() ||
         (small().substr(next.size()).starts_with("张") && read_count(small()).length > 0 &&
          !names_in(before).empty() && next != "两" && next != "一"))) {
      return true;
    }
    // The last character of 王德全 or 陈建中.
    auto const is_last =
        small().size() == kHanBytes || longest_word(small().substr(kHanBytes), " |,|、|。") > 0;
    return is_family_name(before) &&
           (longest_word(next, "全|中|来|可|好|行|才|能|向|若|刚|男") > 0 ||
            (is_last && longest_word(next, "和|为|有|名|至|自|由") > 0)) &&
           read_day(small(), around_.today).length + time_length(small()) == 0;
  }

  // Beside the dot of 买买提·艾力, 买 and 提 are no verbs.
  bool take_transcription() {
    auto const length = transcription_length(small());
    if (length == 0) return false;
    if (!run_.contains("·")) {
      auto const place = read_airport_name(small()).length;  // 拉萨买买提·艾力
      auto const is_name = small().substr(length).starts_with("·") ||
                           (run_.empty() && is_transcribed_name(small().substr(0, length)));
      if (!is_name || (place > 0 && place + kHanBytes < length)) return false;
    }
    for (auto const end = at_ + length; at_ < end;) take_unknown();
    return true;
  }

  // In a booking, 周一帆 between spaces is no Monday.
  bool take_name_set_apart() {
    auto const before = std::string_view{small_}.substr(0, at_);
    if (!run_.empty() || !out_.has(sense::book) ||
        !(before.ends_with(' ') || before.ends_with(',') || before.ends_with(':') ||
          before.ends_with("、") || out_.tokens.back().is == sense::people))
      return false;
    auto length = std::size_t{0};
    while (length < small().size() && first_length(small().substr(length)) == kHanBytes &&
           longest_word(small().substr(length), "、|。") == 0)
      length += kHanBytes;
    auto const name = small().substr(0, length);
    if (length > 3 * kHanBytes || !is_name_around_word(name) || offers_.read(name).length > 0 ||
        (length == 3 * kHanBytes && read_airport_name(name.substr(kHanBytes)).length > 0))
      return false;
    out_.people.push_back({.name = text_.substr(at_, length), .begin = at_});
    pass(sense::person, length);
    return true;
  }

  bool take_ticket_number() {
    auto const length = ticket_number_length(rest());
    if (length == 0) return false;
    end_run();
    out_.unused.emplace_back(rest().substr(0, length));
    pass(sense::unknown, length);
    return true;
  }

  bool begins_known_word(std::string_view text) const {
    auto const place =
        is_air_ ? read_airport_name(text).length + read_airline_name(text, true).length
                : read_place(around_.schedule, text, false).length + read_train_type(text).length +
                      classes_.read(text).length + offers_.read(text).length;
    return place + read_day(text, around_.today).length + read_phrase(text).length +
               latin_length(text) >
           0;
  }

  // In "订张明天的票", 张 counts the ticket.
  bool take_measure_word() {
    if (!small().starts_with("张") || !run_.empty() || out_.tokens.empty() ||
        !is_one_of(out_.tokens.back(), "订|定|买|抢|来|要|查|预订"))
      return false;
    auto const after = small().substr(kHanBytes);
    if (!begins_known_word(after) ||
        (read_phrase(after).length == kHanBytes && longest_word(after, "刚|全|中|向|可|来|若") > 0))
      return false;
    pass(sense::trip, kHanBytes);
    return true;
  }

  bool take_price() {
    auto const read =
        rest().front() == ' ' ? price_match{} : read_price_limit(small(), around_.money);
    if (read.length == 0) return false;
    end_run();
    set_once(out_.max_fare, read.amount, sense::price, read.length);
    return true;
  }

  bool take_spelled_code() {
    auto const spelled = is_letter(rest().front()) ? spelled_code(small()) : code_read{};
    return spelled.length > 0 &&
           (!is_air_ || read_flight_number(small()).length < spelled.length) &&
           take_locator(spelled.text, spelled.length);
  }

  // A flight term, or half of a name such as HUANG/XIAOLI, which may look like any code or word.
  bool take_air_word() {
    if (!is_air_ || rest().front() == ' ') {
      return false;
    }
    auto const word = rest().substr(0, latin_length(rest()));
    auto const is_letters = !word.empty() && std::ranges::all_of(word, is_letter);
    auto const is_given_name = is_letters && run_.ends_with('/');
    auto term = is_given_name ? flight_term{}
                              : read_flight_term({text_, small_, at_, out_.flight_terms,
                                                  !run_.empty(), around_.today});
    if (term.length > 0) {
      end_run();
      if (term.kind == term_kind::pnr) out_.codes.push_back(term.value);
      if (term.kind == term_kind::unused || term.kind == term_kind::rail) {
        out_.unused.emplace_back(rest().substr(0, term.length));
      }
      pass(sense_of(term, small(), out_, around_.today), term.length);
      out_.flight_terms.push_back(std::move(term));
      return true;
    }
    if (!is_given_name && !(is_letters && rest().substr(word.size()).starts_with('/'))) {
      return false;
    }
    if (!is_given_name) {
      end_run();
      run_begin_ = at_;
    }
    run_ += upper_case(word);
    at_ += word.size();
    return true;
  }

  // What stands where the destination must is a place that the table lacks, not a passenger.
  bool take_unknown_airport(std::string const& run) {
    auto const& terms = out_.flight_terms;
    if (terms.size() < 2 || terms.back().kind != term_kind::to ||
        terms[terms.size() - 2].kind != term_kind::airport ||
        text_.find_first_not_of(' ', terms.back().end()) != run_begin_) {
      return false;
    }
    out_.unused.push_back(run);
    note(sense::unknown, run_begin_, run.size());
    out_.flight_terms.push_back(
        {.kind = term_kind::airport, .length = run.size(), .begin = run_begin_});
    return true;
  }

  // In a chat, a space between Chinese words stands for a comma.
  bool is_pause() const {
    auto const is_chinese = [&](std::size_t at) {
      return at < text_.size() && static_cast<unsigned char>(text_[at]) >= 0x80;
    };
    return longest_word(rest(), ",|;|.|!|。|—|- ") > 0 ||
           (rest().front() == ' ' && at_ > 0 && is_chinese(at_ - 1) &&
            is_chinese(skip_any(text_, at_)));
  }

  // Blanks and punctuation.
  bool take_break() {
    auto const c = rest().front();
    auto const is_dash = c == '-' || rest().starts_with("—") || rest().starts_with("–") ||
                         rest().starts_with("→") || rest().starts_with("~");
    if (is_alnum(c) || (static_cast<unsigned char>(c) >= 0x80 && !is_dash &&
                        !rest().starts_with("、") && !rest().starts_with("。"))) {
      return false;
    }
    if (c == '?' || begins_with_word(small(), "'s")) return false;
    auto const is_in_word = (c == '\'' || c == '-') && run_.contains(' ') &&
                            text_[at_ - 1] != ' ' && rest().size() > 1 && is_upper(rest()[1]);
    if ((c == '/' || is_in_word) && run_is_latin()) {  // ZHANG/SAN, Peter O'Brien
      run_ += c;
    } else if (lines_[at_] != ' ' || !run_is_latin() || run_.find('/') != std::string::npos) {
      end_run();
    }
    if (is_pause()) note(sense::pause, at_, first_length(rest()));
    if (is_dash && follows_place_) {
      mark_ = role::to;
    }
    at_ += first_length(rest());
    return true;
  }

  // Removes the spaces or dashes from a number that stands next in groups of these sizes.
  void join_groups(std::initializer_list<std::size_t> sizes) {
    auto joined = std::string{};
    auto after = rest();
    for (auto const size : sizes) {
      if (!joined.empty()) {
        if (!after.starts_with(' ') && !after.starts_with('-')) return;
        after.remove_prefix(1);
      }
      // The last character may be an X.
      if (latin_length(after) != size ||
          !std::ranges::all_of(after.substr(0, size - 1), is_digit)) {
        return;
      }
      joined += after.substr(0, size);
      after.remove_prefix(size);
    }
    lines_.replace(at_, rest().size() - after.size(), joined);
    text_ = on_one_line(lines_);
    small_ = matching_form(text_);
  }

  // Words of letters and digits that mean something by their shape.
  bool take_code() {
    if (!is_alnum(rest().front())) {
      return false;
    }
    join_groups({6, 8, 4});  // a resident ID number
    join_groups({3, 4, 4});  // a mobile number
    auto const word = rest().substr(0, latin_length(rest()));
    auto const digits = static_cast<std::size_t>(std::ranges::count_if(word, is_digit));
    auto const is_capitals = std::ranges::none_of(word, is_lower);
    if (word.size() == 18 && digits >= 17) return take_document(word, "");
    if (word.size() == 9 && digits == 8 && !is_digit(word.front()))
      return take_document(word, "PP");
    if (word.size() == 11 && digits == 11 && word.front() == '1') return take_contact(word);
    if (digits == 0 && is_air_ &&
        std::ranges::count(out_.flight_terms, term_kind::airport, &flight_term::kind) > 0) {
      return false;  // OLIVIA SMITH
    }
    if (digits == 0 && is_capitals && !is_air_ && take_stations(word)) return true;
    auto const has_vowel = word.find_first_of("aeiou") != std::string_view::npos;
    auto const is_name =
        digits == 0 && (run_is_latin() || rest().substr(word.size()).starts_with('/'));
    auto const is_word = digits == 0 && (has_vowel || is_name || read_phrase(small()).length > 0 ||
                                         read_place(around_.schedule, small(), false).length > 0);
    return word.size() == 6 && !is_word && take_locator(upper_case(word), word.size());
  }

  bool take_locator(std::string const& code, std::size_t length) {
    if (!agency::locator::parse_rail(code)) {
      return false;
    }
    end_run();
    out_.codes.push_back(code);
    pass(sense::code, length);
    return true;
  }

  bool take_document(std::string_view number, char const* type) {
    end_run();
    auto const has_owner = !out_.people.empty() && out_.people.back().id_no.empty();
    if (has_owner) {
      out_.people.back().id_no = upper_case(number);
      out_.people.back().id_type = type;
    }
    pass(has_owner ? sense::person_detail : sense::unknown, number.size());
    return true;
  }

  // In "联系人李四 13800138000", 李四 does not travel.
  void drop_contact_name() {
    auto& all = out_.tokens;
    auto end = all.size();
    while (end > 0 && all[end - 1].is_any({sense::pause, sense::trip})) --end;
    if (end == 0 || all[end - 1].is != sense::person) return;
    auto& name = all[--end];
    if (end > 0 && all[end - 1].text == " ") --end;
    if (end == 0 || all[end - 1].text != "联系人") return;
    all[end - 1].is = name.is = sense::trip;
    out_.unused.push_back("联系人" + name.text);
    out_.people.pop_back();
  }

  bool take_contact(std::string_view number) {
    end_run();
    drop_contact_name();
    set_once(out_.contact, std::string{number}, sense::contact, number.size());
    return true;
  }

  // BJP, or two codes run together as agencies write them: BJPSHH.
  bool take_stations(std::string_view word) {
    constexpr auto kCode = std::size_t{3};
    auto const is_known = [&](std::string_view code) {
      return around_.schedule.station_by_code(code).has_value();
    };
    if (word.size() == kCode && is_known(word)) {
      add_place({std::string{word}}, kCode);
      return true;
    }
    if (word.size() != 2 * kCode || !is_known(word.substr(0, kCode)) ||
        !is_known(word.substr(kCode))) {
      return false;
    }
    auto const to = std::string{word.substr(kCode)};
    mark_ = role::from;
    add_place({std::string{word.substr(0, kCode)}}, kCode);
    mark_ = role::to;
    add_place({to}, kCode);
    return true;
  }

  bool take_known() {
    auto best = offer{};
    for (auto const& each :
         {is_air_ ? offer{} : place(), day(), train(), train_type(),
          is_air_ ? offer{} : place_class(), option(), count(), time(), phrase()}) {
      if (each.length > best.length) {
        best = each;
      }
    }
    if (best.length == 0) {
      return false;
    }
    end_run();
    best.take();
    return true;
  }

  offer place() {
    auto const found =
        read_place(around_.schedule, small(), is_alnum(rest().front()) && place_must_stand_here());
    return {found.length, [this, found] { add_place(found.names, found.length); }};
  }

  bool mark_follows(std::size_t length) const {
    auto after = small().substr(length);
    after.remove_prefix(std::min(after.find_first_not_of(' '), after.size()));
    auto const next = read_phrase(after);
    return next.length > 0 && (next.is == sense::to || next.is == sense::leaves);
  }
  bool place_must_stand_here() const {
    auto const length = latin_length(rest());
    return read_phrase(small()).length < length && (mark_ != role::unsaid || mark_follows(length) ||
                                                    small().substr(length).starts_with('-'));
  }

  void add_place(std::vector<std::string> names, std::size_t length) {
    out_.places.push_back({std::move(names), std::exchange(mark_, role::unsaid)});
    pass(sense::place, length);
    follows_place_ = true;
  }

  offer day() {
    auto const read = read_day(small(), around_.today);
    return {read.length, [this, read] {
              out_.day = out_.day.value_or(read.day);
              if (out_.day != read.day) note_surplus(read.length);
              pass(sense_of(read.day, around_.today), read.length);
            }};
  }

  offer train() {
    auto const read = read_train(small());
    return {read.length,
            [this, read] { set_once(out_.train, read.number, sense::service, read.length); }};
  }

  offer train_type() {
    auto const read = read_train_type(small());
    return {read.length, [this, read] {
              for (auto const letter : read.code) {
                if (!out_.train_types.contains(letter)) out_.train_types += letter;
              }
              pass(sense::train_type, read.length);
            }};
  }

  offer place_class() {
    auto const read = classes_.read(small());
    return {read.length, [this, read] {
              set_once(out_.place_class, read.sign, sense::seat_class, read.length);
            }};
  }

  offer option() {
    auto const ends_name = run_is_latin() && !run_.contains(' ') && is_upper(rest().front());
    auto read = ends_name ? offer_term{} : offers_.read(small());  // Julia Child
    read.begin = at_;
    return {read.length, [this, read] {
              out_.offers.push_back(read);
              pass(read.kind == offer_kind::passenger_type ? sense::passenger_type : sense::offer,
                   read.length);
            }};
  }

  offer count() {
    auto const read = read_count(small());
    return {read.length, [this, read] {
              if (out_.count > 0 && out_.count != read.value) note_surplus(read.length);
              out_.count = read.value;
              pass(sense::count, read.length);
            }};
  }

  offer time() {
    auto const length = time_length(small());
    return {length, [this, length] { follow({sense::preference, length}); }};
  }

  offer phrase() {
    auto const read = read_phrase(small());
    return {read.length, [this, read] { follow(read); }};
  }

  void follow(phrase_read const& read) {
    if (read.is == sense::unused || read.is == sense::preference ||
        (read.is == sense::leg && !is_air_)) {
      out_.unused.emplace_back(rest().substr(0, read.length));
    } else if (read.is == sense::from) {
      mark_ = role::from;
    } else if (read.is == sense::to) {
      mark_ = role::to;
    } else if (follows_place_ && (read.is == sense::leaves || small().starts_with("走"))) {
      out_.places.back().is = role::from;
    } else if (token{.is = read.is}.is_verb()) {
      mark_ = role::unsaid;  // "I want to book"
    }
    pass(read.is, read.length);
  }

  void note(sense is, std::size_t begin, std::size_t length) {
    out_.tokens.push_back({is, begin, text_.substr(begin, length)});
  }

  void note_surplus(std::size_t length) {
    out_.surplus.emplace_back(rest().substr(0, length));
    out_.unused.push_back(out_.surplus.back());
  }

  void set_once(std::string& field, std::string const& value, sense is, std::size_t length) {
    if (field.empty()) field = value;
    if (field != value) note_surplus(length);
    pass(is, length);
  }

  void pass(sense is, std::size_t length) {
    // The 到 of "5号到8号" marks no place.
    if ((is == sense::date || is == sense::preference) && out_.places.empty()) mark_ = role::unsaid;
    note(is, at_, length);
    at_ += length;
    follows_place_ = false;
  }

  void take_unknown() {
    auto const is_word = is_alnum(rest().front());
    auto const length = is_word ? latin_length(rest()) : first_length(rest());
    if (is_word != run_is_latin()) {
      end_run();
    }
    auto const has_digit = std::ranges::any_of(rest().substr(0, length), is_digit);
    auto const is_uncapitalised_name =
        run_.empty() ? begins_latin_name(small()) : is_lower(run_.front()) && !run_.contains(' ');
    if (has_digit || (is_word && !is_upper(rest().front()) && !is_uncapitalised_name)) {
      end_run();
      if (has_digit && length > 2) out_.unused.emplace_back(rest().substr(0, length));
      auto const numbers_list =
          has_digit && length == 1 && longest_word(rest().substr(1), ".|、") > 0;
      pass(numbers_list ? sense::trip : sense::unknown, length);
      return;
    }
    run_begin_ = run_.empty() ? at_ : run_begin_;
    run_ += is_word && !run_.empty() && is_alnum(run_.back()) ? " " : "";
    run_ += rest().substr(0, length);
    at_ += length;
    follows_place_ = false;
  }

  // A label before it or a document after it makes a name of 高峰, which is also a word.
  bool is_marked_as_name() const {
    constexpr auto kIdLength = std::size_t{18};
    auto const after = small().substr(skip_any(small(), 0, " ,:("));
    auto const before =
        std::string_view{small_}.substr(0, small_.find_last_not_of(" :", run_begin_ - 1) + 1);
    return latin_length(after) == kIdLength || longest_word(after, "身份证|护照|证件") > 0 ||
           (run_begin_ > 0 &&
            (before.ends_with("旅客") || before.ends_with("乘客") || before.ends_with("乘机人") ||
             before.ends_with("乘车人") || before.ends_with("给")));
  }

  void end_run() {
    auto const run = std::exchange(run_, {});
    if (run.empty() || take_unknown_airport(run)) {
      return;
    }
    if (is_alnum(run.front())) {
      auto const is_name = run.find_first_of(" /") < run.size() - 1;
      if (is_name) out_.people.push_back({.name = run, .begin = run_begin_});
      note(is_name ? sense::person : sense::unknown, run_begin_,
           text_.find_last_not_of(' ', at_ - 1) + 1 - run_begin_);
      return;
    }
    auto const names = names_in(std::string_view{small_}.substr(run_begin_, run.size()));
    if (names.empty() || !std::ranges::all_of(names, [&](std::string const& each) {
          return is_plausible_name(each, is_marked_as_name());
        })) {
      note(sense::unknown, run_begin_, run.size());
      return;
    }
    for (auto const& each : names) {
      note(sense::person, run_begin_, each.size());
      out_.people.push_back({.name = out_.tokens.back().text, .begin = run_begin_});
      run_begin_ += each.size();
    }
  }

  surroundings const& around_;
  bool is_air_;
  class_words classes_;
  std::string lines_;
  std::string text_;   // the same with blanks for line feeds
  std::string small_;  // as long as the text
  offer_words offers_;
  std::size_t at_ = 0;
  std::string run_;
  std::size_t run_begin_ = 0;
  role mark_ = role::unsaid;  // of the next place
  bool follows_place_ = false;
  heard out_;
};

}  // namespace

heard hear(std::string_view said, surroundings const& around, travel_mode mode) {
  return listener{said, around, mode}.listen();
}

}  // namespace chepiao::intents
