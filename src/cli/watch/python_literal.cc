#include "cli/watch/python_literal.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <optional>
#include <stdexcept>
#include <type_traits>
#include <utility>

#include <fmt/format.h>

#include "platform/text/ascii.h"
#include "platform/text/half_width.h"
#include "platform/text/utf8.h"

namespace chepiao::upstream {
namespace {

constexpr auto kPythonBytesMax = std::size_t{64} * 1024;  // ten times what people have
constexpr auto kPythonDepthMax = std::size_t{32};         // a configuration needs four

[[noreturn]] void fail_in_python(std::string_view text,
                                 std::size_t at,
                                 int first_line,
                                 std::string_view why) {
  throw std::runtime_error{
      fmt::format("line {}: {}", first_line + std::ranges::count(text.substr(0, at), '\n'), why)};
}

// The complaint about the character at the start of `rest`, if it is punctuation of a Chinese input
// method or a word processor; else empty.
std::string wide_punctuation_at(std::string_view rest) {
  constexpr auto kOthers = std::to_array<std::pair<std::string_view, std::string_view>>(
      {{"‘", "'"}, {"’", "'"}, {"“", "\""}, {"”", "\""}, {"【", "["}, {"】", "]"}});
  auto after = rest;
  auto const code = take_code_point(after);
  if (!code || *code < 0x80) {
    return {};
  }
  auto const character = rest.substr(0, rest.size() - after.size());
  auto const other = std::ranges::find(kOthers, character, [](auto const& p) { return p.first; });
  auto const plain = other == kOthers.end() ? half_width(character) : std::string{other->second};
  if (plain == character) {
    return {};
  }
  return fmt::format(
      "the full-width '{0}' (U+{1:04X}) is not Python; replace it with '{2}' / "
      "请把全角的“{0}”改为半角的“{2}”",
      character, static_cast<std::uint32_t>(*code), plain);
}

std::size_t quotes_at(std::string_view text, std::size_t at) {
  constexpr auto kLong = std::size_t{3};
  return text.substr(at, kLong) == std::string(kLong, text[at]) ? kLong : 1;
}

// Behind the quotes that end what begins with the quotes at `at`; npos: there are none.
std::size_t end_of_quoted(std::string_view text, std::size_t at) {
  auto const quotes = text.substr(at, quotes_at(text, at));
  for (at += quotes.size(); at < text.size(); ++at) {
    if (text[at] == '\\') {
      ++at;
    } else if (text.substr(at).starts_with(quotes)) {
      return at + quotes.size();
    } else if (text[at] == '\n' && quotes.size() == 1) {
      break;
    }
  }
  return std::string_view::npos;
}

std::string utf8_of(std::uint32_t code) {
  constexpr auto kFirst = std::to_array<std::uint32_t>({0x00, 0xC0, 0xE0, 0xF0});
  constexpr auto kBits = 6U;
  auto more = code < 0x80 ? 0U : code < 0x800 ? 1U : code < 0x10000 ? 2U : 3U;
  auto out = std::string(1, static_cast<char>(kFirst[more] | (code >> (kBits * more))));
  while (more-- > 0) {
    out += static_cast<char>(0x80U | ((code >> (kBits * more)) & 0x3FU));
  }
  return out;
}

class literal_reader {
 public:
  literal_reader(std::string_view text, int first_line) : text_{text}, first_line_{first_line} {}

  python_value whole() {
    auto out = value();
    take(';');  // a habit from other languages
    skip_blanks();
    if (at_ != text_.size()) {
      fail("only literal values can be read, not expressions");
    }
    return out;
  }

 private:
  [[noreturn]] void fail(std::string_view why) const {
    auto const wide = wide_punctuation_at(text_.substr(at_));
    fail_in_python(text_, at_, first_line_, wide.empty() ? why : wide);
  }
  char next() const { return at_ < text_.size() ? text_[at_] : '\0'; }

  void skip_blanks() {
    while (at_ < text_.size()) {
      if (std::string_view{" \t\f\r\n"}.contains(text_[at_])) {
        ++at_;
      } else if (text_[at_] == '#') {
        at_ = std::min(text_.find('\n', at_), text_.size());
      } else if (text_.substr(at_).starts_with("\\\n")) {
        at_ += 2;
      } else {
        return;
      }
    }
  }
  bool take(char wanted) {
    skip_blanks();
    auto const is_there = at_ < text_.size() && text_[at_] == wanted;
    at_ += is_there ? 1 : 0;
    return is_there;
  }
  void expect(char wanted) {
    if (!take(wanted)) {
      fail(fmt::format("'{}' is missing, or this is an expression", wanted));
    }
  }

  python_value value() {
    skip_blanks();
    if (++depth_ > kPythonDepthMax) {
      fail("brackets are nested too deep");
    }
    auto out = plain_value();
    --depth_;
    return out;
  }

  python_value plain_value() {
    if (take('[')) {
      return {items(']')};
    }
    if (take('(')) {
      return in_parentheses();
    }
    if (take('{')) {
      return {entries()};
    }
    if (is_digit(next()) || std::string_view{"+-."}.contains(next())) {
      return number();
    }
    return prefix_size() == std::string_view::npos ? word() : python_value{joined_texts()};
  }

  python_value::list items(char end) {
    auto out = python_value::list{};
    while (!take(end)) {
      out.push_back(value());
      if (!take(',')) {
        expect(end);
        break;
      }
    }
    return out;
  }

  // (1) is a number, (1,) a tuple.
  python_value in_parentheses() {
    if (take(')')) {
      return {python_value::list{}};
    }
    auto first = value();
    if (take(')')) {
      return first;
    }
    expect(',');
    auto out = items(')');
    out.insert(out.begin(), std::move(first));
    return {std::move(out)};
  }

  python_value::dict entries() {
    auto out = python_value::dict{};
    while (!take('}')) {
      auto key = value();
      expect(':');
      out.push_back({std::move(key), value()});
      if (!take(',')) {
        expect('}');
        break;
      }
    }
    return out;
  }

  python_value word() {
    auto const rest = text_.substr(at_);
    auto const end = std::ranges::find_if_not(
        rest, [](char c) { return is_letter(c) || is_digit(c) || c == '_'; });
    auto const name = std::string_view{rest.begin(), end};
    if (name != "None" && name != "True" && name != "False") {
      fail(name.empty() ? "a value is missing" : "names and calls cannot be read, only values");
    }
    at_ += name.size();
    return name == "None" ? python_value{} : python_value{name == "True"};
  }

  std::string digits() {
    auto const begin = at_;
    while (is_letter(next()) || is_digit(next()) || next() == '.' || next() == '_' ||
           (at_ > begin && to_lower(text_[at_ - 1]) == 'e' && (next() == '-' || next() == '+'))) {
      ++at_;
    }
    auto out = std::string{text_.substr(begin, at_ - begin)};
    if (out.ends_with('_') || out.contains("__")) {
      fail("this is not a number");
    }
    std::erase(out, '_');
    return out;
  }

  python_value number() {
    auto const sign = std::string{next() == '-' ? "-" : ""};
    if (next() == '-' || next() == '+') {
      ++at_;
      skip_blanks();
    }
    auto const said = digits();
    for (auto const& [begin, base] : {std::pair{'x', 16}, {'o', 8}, {'b', 2}}) {
      if (said.size() > 2 && said[0] == '0' && to_lower(said[1]) == begin) {
        return {number_in<std::int64_t>(sign + said.substr(2), base)};
      }
    }
    if (said.find_first_of(".eE") != std::string::npos) {
      return {number_in<double>(sign + said)};
    }
    if (said.starts_with('0') && said.find_first_not_of('0') != std::string::npos) {
      fail("a number begins with 0");
    }
    return {number_in<std::int64_t>(sign + said)};
  }

  template <typename Number>
  Number number_in(std::string const& said, auto... base) const {
    auto out = Number{};
    auto const* const end = said.data() + said.size();
    auto const got = std::from_chars(said.data(), end, out, base...);
    if (got.ec == std::errc::result_out_of_range) {
      fail("a number is too large");
    }
    if (got.ec != std::errc{} || got.ptr != end) {
      fail("this is not a number");
    }
    return out;
  }

  // Of the letters before quotes; npos: no text begins here.
  std::size_t prefix_size() const {
    constexpr auto kLettersMax = std::size_t{2};
    auto const here = text_.substr(at_, kLettersMax + 1);
    auto const size = here.find_first_of("'\"");
    return here.find_first_not_of("rRbBuUfF") == size ? size : std::string_view::npos;
  }

  std::string joined_texts() {
    auto out = std::string{};
    while (prefix_size() != std::string_view::npos) {
      out += one_text();
      skip_blanks();
    }
    return out;
  }

  std::string one_text() {
    auto const prefix = text_.substr(at_, prefix_size());
    if (prefix.find_first_of("fF") != std::string_view::npos) {
      fail("f-strings cannot be read");
    }
    at_ += prefix.size();
    auto const end = end_of_quoted(text_, at_);
    if (end == std::string_view::npos) {
      fail("a string is never closed");
    }
    auto const quotes = quotes_at(text_, at_);
    auto const inside = text_.substr(at_ + quotes, end - at_ - 2 * quotes);
    auto const is_raw = prefix.find_first_of("rR") != std::string_view::npos;
    auto out = is_raw ? std::string{inside} : unescaped(inside);
    at_ = end;
    return out;
  }

  std::string unescaped(std::string_view rest) const {
    auto out = std::string{};
    while (!rest.empty()) {
      auto const plain = std::min(rest.find('\\'), rest.size());
      out += rest.substr(0, plain);
      rest.remove_prefix(plain);
      if (!rest.empty()) {
        rest.remove_prefix(1);
        out += escape(rest);
      }
    }
    return out;
  }

  // `rest` is what follows the backslash: one character at least, or the quotes were no end.
  std::string escape(std::string_view& rest) const {
    constexpr auto kLetters = std::string_view{"\\'\"abfnrtv"};
    constexpr auto kMeant = std::string_view{"\\'\"\a\b\f\n\r\t\v"};
    auto const letter = rest.front();
    if (letter >= '0' && letter <= '7') {
      return numbered(rest, 3, 8);
    }
    rest.remove_prefix(1);
    if (auto const at = kLetters.find(letter); at != std::string_view::npos) {
      return std::string(1, kMeant[at]);
    }
    for (auto const& [known, size] : {std::pair{'x', 2UL}, {'u', 4UL}, {'U', 8UL}}) {
      if (letter == known) {
        return numbered(rest, size, 16);
      }
    }
    if (letter == 'N') {
      fail("characters cannot be named (\\N{...}) here");
    }
    return letter == '\n' ? std::string{} : std::string{'\\', letter};
  }

  std::string numbered(std::string_view& rest, std::size_t digits_max, int base) const {
    auto const said = rest.substr(0, digits_max);
    auto code = std::uint32_t{};
    auto const* const end = std::from_chars(said.data(), said.data() + said.size(), code, base).ptr;
    auto const size = static_cast<std::size_t>(end - said.data());
    auto const is_surrogate = code >= 0xD800 && code <= 0xDFFF;
    if ((base == 16 && size != digits_max) || is_surrogate || code > 0x10FFFF) {
      fail("a string has an invalid escape");
    }
    rest.remove_prefix(size);
    return utf8_of(code);
  }

  std::string_view text_;
  int first_line_;
  std::size_t at_ = 0;
  std::size_t depth_ = 0;
};

void follow_bracket(std::string_view source, std::size_t at, std::vector<std::size_t>& open) {
  constexpr auto kOpening = std::string_view{"([{"};
  constexpr auto kClosing = std::string_view{")]}"};
  if (kOpening.contains(source[at])) {
    open.push_back(at);
    if (open.size() > kPythonDepthMax) {
      fail_in_python(source, at, 1, "brackets are nested too deep");
    }
  } else if (auto const which = kClosing.find(source[at]); which != std::string_view::npos) {
    if (open.empty() || source[open.back()] != kOpening[which]) {
      fail_in_python(source, at, 1, fmt::format("'{}' closes nothing", source[at]));
    }
    open.pop_back();
  }
}

// `wide` is set to the position of the first full-width punctuation outside of texts and comments.
std::size_t scan_statement(std::string_view source,
                           std::size_t at,
                           std::optional<std::size_t>& wide) {
  auto open = std::vector<std::size_t>{};
  while (at < source.size() && (source[at] != '\n' || !open.empty())) {
    if (source[at] == '#') {
      at = std::min(source.find('\n', at), source.size());
    } else if (source[at] == '\'' || source[at] == '"') {
      auto const end = end_of_quoted(source, at);
      if (end == std::string_view::npos) {
        fail_in_python(source, at, 1, "a string is never closed");
      }
      at = end;
    } else if (source[at] == '\\') {
      at += 2;
    } else {
      if (!wide && !wide_punctuation_at(source.substr(at)).empty()) {
        wide = at;
      }
      follow_bracket(source, at, open);
      ++at;
    }
  }
  if (!open.empty()) {
    fail_in_python(source, open.back(), 1,
                   fmt::format("'{}' is never closed", source[open.back()]));
  }
  return std::min(at, source.size());
}

// A full-width quote or bracket shows only later, as one that has no partner.
std::size_t end_of_statement(std::string_view source, std::size_t at) {
  auto wide = std::optional<std::size_t>{};
  try {
    return scan_statement(source, at, wide);
  } catch (std::runtime_error const&) {
    if (wide) {
      fail_in_python(source, *wide, 1, wide_punctuation_at(source.substr(*wide)));
    }
    throw;
  }
}

}  // namespace

bool python_value::is_true() const {
  return std::visit(
      [](auto const& held) {
        using kind = std::decay_t<decltype(held)>;
        if constexpr (std::is_same_v<kind, std::monostate>) {
          return false;
        } else if constexpr (std::is_arithmetic_v<kind>) {
          return held != kind{};
        } else {
          return !held.empty();
        }
      },
      is);
}

std::string python_value::text() const {
  return std::visit(
      [](auto const& held) -> std::string {
        using kind = std::decay_t<decltype(held)>;
        if constexpr (std::is_same_v<kind, std::string>) {
          return held;
        } else if constexpr (std::is_same_v<kind, bool>) {
          return held ? "True" : "False";
        } else if constexpr (std::is_arithmetic_v<kind>) {
          return fmt::format("{}", held);
        } else {
          return {};
        }
      },
      is);
}

double python_value::number() const {
  if (auto const* const whole = std::get_if<std::int64_t>(&is); whole != nullptr) {
    return static_cast<double>(*whole);
  }
  auto const* const broken = std::get_if<double>(&is);
  return broken == nullptr ? 0 : *broken;
}

python_value const& python_value::at(std::string_view key) const {
  static auto const kNone = python_value{};
  auto const* out = &kNone;
  if (auto const* const entries = std::get_if<dict>(&is); entries != nullptr) {
    for (auto const& each : *entries) {
      auto const* const name = std::get_if<std::string>(&each.key.is);
      out = name != nullptr && *name == key ? &each.value : out;  // the last one counts
    }
  }
  return *out;
}

std::span<python_value const> python_value::items() const {
  if (std::holds_alternative<std::monostate>(is)) {
    return {};
  }
  auto const* const all = std::get_if<list>(&is);
  return all == nullptr ? std::span{this, 1} : std::span{*all};
}

python_value read_python_literal(std::string_view text, int first_line) {
  return literal_reader{text, first_line}.whole();
}

std::vector<python_statement> python_statements(std::string_view source) {
  if (source.size() > kPythonBytesMax) {
    throw std::runtime_error{"line 1: the file is too large for a settings file"};
  }
  auto out = std::vector<python_statement>{};
  auto line = 1;
  for (auto at = std::size_t{0}; at < source.size();) {
    auto const end = end_of_statement(source, at);
    auto const text = source.substr(at, end - at);
    auto const begin = text.find_first_not_of(" \t\f\r");
    if (begin != std::string_view::npos && text[begin] != '#') {
      if (!is_utf8(text)) {
        fail_in_python(text, 0, line, "the file has to be in UTF-8");
      }
      out.push_back({line, text});
    }
    line += static_cast<int>(std::ranges::count(text, '\n')) + 1;
    at = end + 1;
  }
  return out;
}

}  // namespace chepiao::upstream
