#pragma once

#include <algorithm>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "agency/dispatch/ids.h"
#include "agency/nlu/flight_term.h"
#include "agency/nlu/phrases.h"
#include "agency/nlu/proposal.h"
#include "agency/nlu/word_list.h"
#include "platform/base/service_day.h"
#include "platform/text/ascii.h"

namespace chepiao::intents {

struct named_place {
  enum class role : std::uint8_t { unsaid, from, to };
  std::vector<std::string> names{};  // of stations or cities, or one code; several: it may be any
  role is = role::unsaid;
};

struct named_person {
  std::string name{};
  std::string id_no{};
  std::string id_type{};  // empty: an identity card
  std::size_t begin = 0;  // in heard::text
};

// Words that ask for a passenger type, a fare or an extra of a train.
struct offer_term {
  offer_kind kind = offer_kind::fare;
  std::string code{};  // empty: it is not on sale
  std::size_t per_ticket_max = 1;
  std::uint32_t quantity = 0;  // 0: unsaid
  bool is_brought = false;     // 带小孩
  std::size_t begin = 0;       // in heard::text
  std::size_t length = 0;
};

// A word or phrase of a sentence. Every word belongs to one, if only of sense::unknown.
struct token {
  sense is = sense::unknown;
  std::size_t begin = 0;  // in heard::text
  std::string text{};

  std::size_t end() const { return begin + text.size(); }
  bool is_any(std::initializer_list<sense> senses) const {
    return std::ranges::find(senses, is) != senses.end();
  }
  bool reads() const { return is_any({sense::query, sense::look_up, sense::ticket_numbers}); }
  bool cancels() const { return is_any({sense::cancel, sense::refund, sense::gives_up}); }
  bool writes() const {
    return cancels() || is_any({sense::book, sense::issue, sense::authorize, sense::rebook});
  }
  bool is_verb() const { return reads() || writes(); }
};

// Whether a token is one of the lower-case `words` ("a|b|c").
inline bool is_one_of(token const& word, std::string_view words) {
  return longest_word(lower_case(word.text), words) == word.text.size();
}

inline bool is_office_code(std::string const& code) {
  return agency::office_no::parse(code).has_value();
}

// The things that were named, before anybody thinks about what they are for.
struct heard {
  std::vector<token> tokens{};
  std::vector<named_place> places{};
  std::optional<service_day> day{};
  std::string train{};        // "G1"
  std::string place_class{};  // "O"
  std::uint32_t count = 0;    // of tickets; 0: unsaid
  std::vector<named_person> people{};
  std::vector<offer_term> offers{};
  std::string train_types{};         // "GD"
  std::string max_fare{};            // "1280.5"
  std::vector<std::string> codes{};  // PNRs and offices: "KQ7F3M", "BJP001"
  std::string contact{};             // a telephone number
  std::vector<std::string> unused{};
  std::vector<std::string> surplus{};  // second values of what a task has once
  // A sentence that is read as one about flights has these instead of places, day, train and class.
  std::vector<flight_term> flight_terms{};
  std::string text{};  // that positions refer to

  token const* find(std::initializer_list<sense> senses) const {
    auto const found =
        std::ranges::find_if(tokens, [&](token const& each) { return each.is_any(senses); });
    return found == tokens.end() ? nullptr : &*found;
  }
  bool has_any(std::initializer_list<sense> senses) const { return find(senses) != nullptr; }
  bool has(sense one) const { return has_any({one}); }
  std::ptrdiff_t count_of(sense one) const { return std::ranges::count(tokens, one, &token::is); }
};

enum class travel_mode : std::uint8_t { rail, air };

// Requires a text from plain_text().
heard hear(std::string_view said, surroundings const&, travel_mode);

}  // namespace chepiao::intents
