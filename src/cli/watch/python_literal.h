#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

// Python as data: values that are written down. Nothing is ever run.

namespace chepiao::upstream {

struct python_entry;

struct python_value {
  using list = std::vector<python_value>;  // also a tuple
  using dict = std::vector<python_entry>;  // in the order in which it is written

  std::variant<std::monostate, bool, std::int64_t, double, std::string, list, dict> is;

  bool is_true() const;      // as Python's `if` has it
  std::string text() const;  // of a text, a number, True or False; else empty
  double number() const;     // 0 for what is none
  python_value const& at(std::string_view key) const;  // None where there is no such entry
  // Of a list; None counts as an empty one, any other value as a list of it.
  std::span<python_value const> items() const;
};

struct python_entry {
  python_value key;
  python_value value;
};

// Throws std::runtime_error, "line 12: ...", for what is no literal or too much of one.
python_value read_python_literal(std::string_view text, int first_line = 1);

struct python_statement {
  int line = 0;           // in which it begins
  std::string_view text;  // with the blanks before it
};

// Of a file whose lines end with "\n". Throws likewise where they cannot be told apart.
std::vector<python_statement> python_statements(std::string_view source);

}  // namespace chepiao::upstream
