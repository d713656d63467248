#pragma once

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <toml++/toml.h>

#include "catalog/fare/after_sale.h"
#include "platform/base/instant.h"
#include "platform/base/service_day.h"

namespace chepiao {

// One table of a TOML file that says rules. A key that is not known, or a value of another kind, is
// an error and never ignored: a slip of the pen must not become a price. Every method throws
// unusable_feed with the code of the file and a text that names file, line and reason.
class toml_entry {
 public:
  struct file {
    std::string name;  // what errors call it
    std::string code;  // "bad_rules"
  };

  // Both must outlive the entry.
  toml_entry(file const&, toml::table const&, std::string what);

  [[noreturn]] void fail(std::string const& why) const;
  void knows(std::initializer_list<std::string_view> keys) const;
  bool has(std::string_view key) const { return table_.contains(key); }
  std::uint64_t line() const { return table_.source().begin.line; }

  std::string text(std::string_view key, std::string_view otherwise = {}) const;
  std::string required_text(std::string_view key) const;
  std::int64_t number(std::string_view key,
                      std::int64_t min,
                      std::int64_t max,
                      std::int64_t otherwise) const;
  std::int64_t required_number(std::string_view key, std::int64_t min, std::int64_t max) const;
  std::optional<service_day> day(std::string_view key) const;
  // "8d", "48h", "30min", "0h".
  std::optional<lead_time> lead(std::string_view key) const;
  std::vector<std::string> texts(std::string_view key) const;

  // [{ from = 2026-02-02, until = 2026-03-13 }]
  std::vector<day_range> periods(std::string_view key) const;

  // { step = 50, mode = "half_up" }; without it `otherwise`.
  rounding round(std::string_view key, rounding otherwise) const;

  template <typename Enum>
  Enum one_of(std::string_view key,
              std::initializer_list<std::pair<std::string_view, Enum>> choices) const {
    auto const wanted = text(key, choices.begin()->first);
    for (auto const& [name, value] : choices) {
      if (name == wanted) {
        return value;
      }
    }
    fail(std::string{key} + " = \"" + wanted + "\" is not known");
  }

  std::optional<toml_entry> part(std::string_view key) const;
  std::vector<toml_entry> parts(std::string_view key) const;  // a list of tables

  // Throws for text that is no TOML.
  static toml::table parse(file const&, std::string_view text);

 private:
  file const& file_;
  toml::table const& table_;
  std::string what_;
};

}  // namespace chepiao
