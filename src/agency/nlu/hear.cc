#include <algorithm>
#include <functional>
#include <initializer_list>
#include <utility>

#include "agency/dispatch/ids.h"
#include "agency/nlu/class_words.h"
#include "agency/nlu/count_words.h"
#include "agency/nlu/day_words.h"
#include "agency/nlu/flight_terms.h"
#include "agency/nlu/heard.h"
#include "agency/nlu/letters.h"
#include "agency/nlu/people_words.h"
#include "agency/nlu/place_words.h"
#include "agency/nlu/plain_text.h"
#include "agency/nlu/time_words.h"
#include "agency/nlu/train_words.h"
#include "platform/text/ascii.h"

namespace chepiao::intents {
namespace {

using role = named_place::role;

// Goes through a text from left to right. Whoever recognises most of what comes next has it; what
// nobody recognises gathers in a run, which may be names of people.
class listener {
 public:
  listener(std::string_view said, surroundings const& around, travel_mode mode)
      : around_{around},
        is_air_{mode == travel_mode::air},
        classes_{around},
        text_{plain_text(said)},
        small_{lower_case(text_)} {}

  heard listen() {
    while (at_ < text_.size()) {
      if (!take_air_word() && !take_break() && !take_code() && !take_known()) {
        take_unknown();
      }
    }
    end_run();
    out_.text = text_;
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

  bool follows_family_name() const {
    return !run_.empty() && !run_is_latin() && run_.size() == first_length(run_) &&
           is_family_name(run_);
  }

  // A flight term, or half of a name such as HUANG/XIAOLI, which may look like any code or word.
  bool take_air_word() {
    if (!is_air_ || rest().front() == ' ' || (follows_family_name() && !is_alnum(rest().front()))) {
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
      pass(term.length);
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
    pass(word.size());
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
    out_.flight_terms.push_back(
        {.kind = term_kind::airport, .length = run.size(), .begin = run_begin_});
    return true;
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
    if (c == '/' && run_is_latin()) {  // ZHANG/SAN
      run_ += c;
    } else if (c != ' ' || !run_is_latin() || run_.find('/') != std::string::npos) {
      end_run();
    }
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
    text_.replace(at_, rest().size() - after.size(), joined);
    small_ = lower_case(text_);
  }

  // Words of letters and digits that mean something by their shape.
  bool take_code() {
    if (!is_alnum(rest().front())) {
      return false;
    }
    if (auto const spelled = spelled_code(small()); spelled.length > 0) {
      return take_locator(spelled.text, spelled.length);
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
    auto const is_word = digits == 0 && (!is_capitals || read_phrase(small()).length > 0 ||
                                         read_place(around_.schedule, small(), false).length > 0);
    return word.size() == 6 && !is_word && take_locator(upper_case(word), word.size());
  }

  bool take_locator(std::string const& code, std::size_t length) {
    if (!agency::locator::parse_rail(code)) {
      return false;
    }
    end_run();
    out_.codes.push_back(code);
    at_ += length;
    return true;
  }

  bool take_document(std::string_view number, char const* type) {
    end_run();
    if (!out_.people.empty() && out_.people.back().id_no.empty()) {
      out_.people.back().id_no = upper_case(number);
      out_.people.back().id_type = type;
    }
    at_ += number.size();
    return true;
  }

  bool take_contact(std::string_view number) {
    end_run();
    out_.contact = number;
    at_ += number.size();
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
    if (follows_family_name()) {
      return false;  // what follows a family name belongs to it
    }
    auto best = offer{};
    for (auto const& each : {is_air_ ? offer{} : place(), day(), train(),
                             is_air_ ? offer{} : place_class(), count(), time(), phrase()}) {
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
    auto const is_inside_run = !run_.empty() && !run_is_latin();
    if (is_inside_run && !mark_follows(found.length)) {
      return {};  // 李长春 is no town
    }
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
    at_ += length;
    follows_place_ = true;
  }

  offer day() {
    auto const read = read_day(small(), around_.today);
    return {read.length, [this, read] {
              out_.day = out_.day.value_or(read.day);
              pass(read.length);
            }};
  }

  offer train() {
    auto const read = read_train(small());
    return {read.length, [this, read] {
              out_.train = read.number;
              pass(read.length);
            }};
  }

  offer place_class() {
    auto const read = classes_.read(small());
    return {read.length, [this, read] {
              out_.place_class = read.sign;
              pass(read.length);
            }};
  }

  offer count() {
    auto const read = read_count(small());
    if (!run_.empty() && !is_alnum(rest().front())) {
      return {};  // 李四张三 are two people, not four tickets
    }
    return {read.length, [this, read] {
              out_.count = read.value;
              pass(read.length);
            }};
  }

  offer time() {
    auto const length = time_length(small());
    return {length, [this, length] { leave_unused(length); }};
  }

  offer phrase() {
    auto const read = read_phrase(small());
    return {read.length, [this, read] { follow(read); }};
  }

  void follow(phrase_read const& read) {
    if (read.is == sense::unused) {
      leave_unused(read.length);
      return;
    }
    if (read.is == sense::from) {
      mark_ = role::from;
    } else if (read.is == sense::to) {
      mark_ = role::to;
    } else if (read.is == sense::leaves && !out_.places.empty()) {
      out_.places.back().is = role::from;
    } else if (read.is == sense::people) {
      out_.is_about_people = true;
    } else if (static_cast<std::size_t>(read.is) < kDeeds) {
      out_.deeds.set(static_cast<std::size_t>(read.is));
      mark_ = role::unsaid;  // "I want to book"
    }
    pass(read.length);
  }

  void leave_unused(std::size_t length) {
    out_.unused.emplace_back(rest().substr(0, length));
    pass(length);
  }

  void pass(std::size_t length) {
    at_ += length;
    follows_place_ = false;
  }

  void take_unknown() {
    auto const is_word = is_alnum(rest().front());
    auto const length = is_word ? latin_length(rest()) : first_length(rest());
    if (is_word != run_is_latin()) {
      end_run();
    }
    if (is_air_ && is_word && std::ranges::any_of(rest().substr(0, length), is_digit)) {
      end_run();  // no name, and shown unless it only numbers a list
      if (length > 2) out_.unused.emplace_back(rest().substr(0, length));
    } else if (is_word && !is_upper(rest().front())) {
      end_run();  // no name
    } else {
      run_begin_ = run_.empty() ? at_ : run_begin_;
      run_ += is_word && !run_.empty() && !run_.ends_with('/') ? " " : "";
      run_ += rest().substr(0, length);
    }
    pass(length);
  }

  void end_run() {
    auto const run = std::exchange(run_, {});
    if (run.empty() || take_unknown_airport(run)) {
      return;
    }
    if (!is_alnum(run.front())) {
      for (auto& each : names_in(run)) {
        auto const begin = std::exchange(run_begin_, run_begin_ + each.size());
        out_.people.push_back({.name = std::move(each), .begin = begin});
      }
    } else if (run.find_first_of(" /") != std::string::npos) {
      out_.people.push_back({.name = run, .begin = run_begin_});
    }
  }

  surroundings const& around_;
  bool is_air_;
  class_words classes_;
  std::string text_;
  std::string small_;  // as long as the text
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
