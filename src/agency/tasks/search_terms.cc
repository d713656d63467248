#include "agency/tasks/search_terms.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <span>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <boost/algorithm/string/replace.hpp>
#include <boost/json/parse.hpp>

#include "platform/text/ascii.h"
#include "platform/text/chinese_name.h"
#include "platform/text/half_width.h"
#include "platform/text/scan.h"
#include "platform/text/text_fold.h"
#include "platform/text/utf8.h"

namespace chepiao::bureau {
namespace {

constexpr auto kTermsMax = std::size_t{1000};
constexpr auto kTermBytesMax = std::size_t{200};
constexpr auto kNameRotationsMax = std::size_t{6};
constexpr auto kTicketDigits = std::size_t{13};
constexpr auto kSerialDigits = std::size_t{10};  // without the airline's prefix

bool is_word_byte(char c) {
  return is_alnum(c) || static_cast<unsigned char>(c) >= 0x80;
}

bool is_among(std::string_view word, std::initializer_list<std::string_view> words) {
  return std::ranges::find(words, word) != words.end();
}

template <typename Predicate>
std::vector<std::string> runs_in(std::string_view text, Predicate belongs) {
  auto out = std::vector<std::string>(1);
  for (auto const c : text) {
    if (belongs(c)) {
      out.back() += c;
    } else if (!out.back().empty()) {
      out.emplace_back();
    }
  }
  if (out.back().empty()) out.pop_back();
  return out;
}

std::vector<std::string> term_words(std::string_view text) {
  auto plain = folded(half_width(text));
  for (std::string_view const mark : {"·", "•", "・", "’"}) {
    boost::replace_all(plain, mark, " ");
  }
  auto words = runs_in(plain, is_word_byte);
  std::erase_if(words, [](std::string const& word) {
    return is_among(word, {"mr", "mrs", "ms", "miss", "mstr", "adt", "chd", "inf"});
  });
  // Hosts write a child as 张小明CHD.
  if (!words.empty() && !is_alnum(words.back().front()) && words.back().ends_with("chd")) {
    words.back().resize(words.back().size() - 3);
  }
  return words;
}

// As in passports and on air tickets.
std::string with_umlauts_spelled(std::string_view name) {
  auto out = std::string{name};
  for (auto const& [umlaut, letters] :
       {std::pair{"ä", "ae"}, {"ö", "oe"}, {"ü", "ue"}, {"Ä", "AE"}, {"Ö", "OE"}, {"Ü", "UE"}}) {
    boost::replace_all(out, umlaut, letters);
  }
  return out;
}

bool is_name_key(std::string_view key) {
  if (key.ends_with('s')) key.remove_suffix(1);
  for (std::string_view const suffix : {"list", "name", "姓名"}) {
    if (key.ends_with(suffix)) {
      key.remove_suffix(suffix.size());
      if (key.empty()) return suffix != "list";
    }
  }
  return is_among(key, {"passenger", "pax", "psg", "psgr", "traveller", "traveler", "full", "旅客",
                        "乘客", "乘机人", "乘车人"});
}

class term_collector {
 public:
  // Its depth is bounded by the parser's limit, and by the escapes of JSON inside strings.
  void add_value(boost::json::value const& value, std::string_view key) {
    if (auto const* const object = value.if_object()) {
      add_object(*object);
    } else if (auto const* const list = value.if_array()) {
      for (auto const& each : *list) add_value(each, key);
    } else if (auto const* const text = value.if_string()) {
      add_text(*text, key);
    } else if (value.is_int64()) {
      add_text(std::to_string(value.get_int64()), key);
    }
  }

  void add_text(std::string_view text, std::string_view key) {
    if (auto const start = trim(text, kWhitespace).substr(0, 1);
        is_among(start, {"{", "[", "\""})) {
      auto failed = boost::system::error_code{};
      if (auto const inner = boost::json::parse(text, failed); !failed) {
        add_value(inner, key);
        return;
      }
    }
    auto const plain = half_width(text);
    if (is_name_key(key)) {
      add_name(plain);
      for (auto const& name : runs_in(plain, [](char c) { return c != ',' && c != ';'; })) {
        add_name(name);
      }
    } else if (is_among(key, {"ticketno", "ticketnos", "ticketnumber", "ticketnumbers", "票号"})) {
      add(search_term(plain));  // railways have other forms
    }
    for (auto const& run : runs_in(plain, [](char c) { return is_digit(c) || c == '-'; })) {
      add_tickets(run);
    }
    add_name_elements(plain);
  }

  std::set<std::string> take() { return std::move(terms_); }

 private:
  void add(std::string term) {
    if (!term.empty() && term.size() <= kTermBytesMax && terms_.size() < kTermsMax) {
      terms_.insert(std::move(term));
    }
  }

  void add_object(boost::json::object const& object) {
    auto name_parts = std::string{};
    for (auto const& member : object) {
      auto const key = search_term(member.key());
      auto const* const text = member.value().if_string();
      if (text != nullptr &&
          is_among(key, {"surname", "lastname", "familyname", "givenname", "firstname"})) {
        name_parts.append(*text).append(" ");
      }
      add_value(member.value(), key);
    }
    add_name(name_parts);
  }

  void add_name(std::string_view name) {
    if (name.size() > kTermBytesMax) return;
    add_name_words(term_words(name));
    if (auto const spelled = with_umlauts_spelled(name); spelled != name) {
      add_name_words(term_words(spelled));
    }
  }

  // People type the surname first, last or alone, and it may have several words.
  void add_name_words(std::vector<std::string> words) {
    for (auto n = std::size_t{2}; n < std::min(words.size(), kNameRotationsMax); ++n) {
      add(fmt::to_string(fmt::join(std::span{words}.first(n), "")));
      add(fmt::to_string(fmt::join(std::span{words}.last(n), "")));
    }
    for (auto i = std::size_t{0}; i < std::min(words.size(), kNameRotationsMax); ++i) {
      add(fmt::to_string(fmt::join(words, "")));
      add_name_word(words.front());
      std::ranges::rotate(words, words.begin() + 1);
    }
  }

  void add_name_word(std::string const& word) {
    add(word);
    auto characters = std::u32string{};
    auto ends = std::vector<std::size_t>{0};
    auto rest = std::string_view{word};
    while (auto const next = take_code_point(rest)) {
      characters += *next;
      ends.push_back(word.size() - rest.size());
    }
    for (auto const length : chinese_surname_lengths(characters)) {
      add(word.substr(0, ends[length]));
      add(word.substr(ends[length]));
    }
  }

  // "9991234567890", "999-1234567890", or consecutive tickets as "999-1234567890-92".
  void add_tickets(std::string_view run) {
    constexpr auto kConsecutiveMax = std::uint64_t{9};
    run = trim(run, "-");
    auto digits = std::string{take_field(run, '-')};
    if (digits.size() == kTicketDigits - kSerialDigits) digits += take_field(run, '-');
    auto const first = parse_integer<std::uint64_t>(digits);
    if (!first || digits.size() != kTicketDigits) return;
    auto const last = run.size() == 2 ? parse_integer<std::uint64_t>(run) : std::nullopt;
    auto const more = last ? (*last + 100 - *first % 100) % 100 : 0;
    for (auto i = std::uint64_t{0}; i <= (more <= kConsecutiveMax ? more : 0); ++i) {
      auto const number = fmt::format("{:013}", *first + i);
      add(number);
      add(number.substr(kTicketDigits - kSerialDigits));
    }
  }

  // The numbered elements of a PNR's screen that have no digits: " 1.张三 2.LI/SI MS KQ7F3M".
  void add_name_elements(std::string_view screen) {
    for (auto const& token : runs_in(screen, [](char c) { return !kWhitespace.contains(c); })) {
      auto name = std::string_view{token};
      if (parse_non_negative(take_field(name, '.')) && !name.empty() &&
          std::ranges::none_of(name, is_digit) && (name.contains('/') || !is_alnum(name.front()))) {
        add_name(name);
      }
    }
  }

  std::set<std::string> terms_;
};

}  // namespace

std::string search_term(std::string_view typed) {
  auto const words = term_words(typed);
  return fmt::to_string(fmt::join(words, ""));
}

std::set<std::string> search_terms_in(std::string_view document) {
  auto collector = term_collector{};
  collector.add_text(document, {});
  return collector.take();
}

}  // namespace chepiao::bureau
