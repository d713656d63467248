#pragma once

#include <span>
#include <string>
#include <string_view>

#include "catalog/fare/rulebook.h"

namespace chepiao {

// Reads rules.toml of docs/reference/timetable-format.md. Every method throws unusable_feed
// "bad_rules".
class rulebook_reader {
 public:
  // `name` is what errors call the text.
  explicit rulebook_reader(std::string name) : name_{std::move(name)} {}

  rulebook read(std::string_view toml);
  // The texts of a book, as its `sources` has them.
  rulebook read_again(std::span<std::string_view const> texts);

 private:
  void add(std::string_view toml);
  void finish() const;

  std::string name_;
  rulebook made_;
};

}  // namespace chepiao
