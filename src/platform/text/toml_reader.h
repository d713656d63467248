#pragma once

#include <cstdint>
#include <exception>
#include <filesystem>
#include <functional>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <toml++/toml.h>

#include "platform/text/nearest_name.h"

namespace chepiao {

// The error texts and list rules of one file format. The texts are fmt patterns.
struct toml_dialect {
  // Whole messages, from {file} and {reason}. `error` may also use {table} and {table_line}.
  // {line} is that of the value at fault, or else of the table.
  std::string_view syntax_error = "{file}: line {line}: {reason}";
  std::string_view error = "{file}: {table}{reason}";
  // Reasons, from {key} and {line}.
  std::string_view unknown_key = "{key} is not a valid key here";
  std::string_view wrong_type = "{key} must be a string";
  std::string_view not_table = "{key} must be a table";
  std::string_view not_list = "{key} must be a list of strings";
  std::string_view not_text_item = "{key} must be a list of strings";

  bool single_value_is_list = false;
  bool allows_empty_items = true;
};

// A TOML file as its error messages describe it.
struct toml_file {
  std::string name;
  toml_dialect dialect{};
  // Makes the exception for a message. Without it, errors are std::runtime_error.
  std::function<std::exception_ptr(std::string const&)> make_error{};

  toml::table parse(std::string_view text) const;
  toml::table load(std::filesystem::path const&) const;
};

// Strict reader of one TOML table. An unknown key or a value of the wrong type throws the file's
// error, so that a typing mistake cannot change a price or switch a setting off.
class toml_reader {
 public:
  // The file and the table must outlive the reader. `name` is the {table} of error messages.
  toml_reader(toml_file const& file, toml::table const& table, std::string name = {})
      : file_{file}, table_{table}, name_{std::move(name)} {}

  [[noreturn]] void fail(std::string_view reason) const;
  void allow_keys(std::initializer_list<std::string_view>) const;

  bool has(std::string_view key) const { return table_.contains(key); }
  std::uint64_t line() const { return table_.source().begin.line; }
  toml_file const& file() const { return file_; }
  toml::table const& table() const { return table_; }

  // Converts between numeric types where toml++ does so without loss.
  template <typename Value>
  Value get(std::string_view key, Value otherwise) const {
    auto const* const node = table_.get(key);
    if (node == nullptr) {
      return otherwise;
    }
    auto value = node->value<Value>();
    if (!value) {
      reject(*node, key, file_.dialect.wrong_type);
    }
    return *std::move(value);
  }

  std::string text(std::string_view key, std::string_view otherwise = {}) const;
  std::string required_text(std::string_view key) const;  // not empty
  std::vector<std::string> texts(std::string_view key) const;

  std::int64_t number(std::string_view key,
                      std::int64_t min,
                      std::int64_t max,
                      std::int64_t otherwise) const;
  std::int64_t required_number(std::string_view key, std::int64_t min, std::int64_t max) const;

  // The first choice is the default.
  template <typename Enum>
  Enum one_of(std::string_view key,
              std::initializer_list<std::pair<std::string_view, Enum>> choices) const {
    auto const wanted = text(key, choices.begin()->first);
    auto names = std::vector<std::string_view>{};
    for (auto const& [name, value] : choices) {
      if (name == wanted) {
        return value;
      }
      names.push_back(name);
    }
    fail(std::string{key} + " = \"" + wanted + "\" is not known" + did_you_mean(wanted, names));
  }

  std::vector<toml::node const*> list(std::string_view key) const;  // empty without the key
  // A reader called `name` for the value of `key`, or for an item of it.
  toml_reader nested(toml::node const&, std::string_view key, std::string name = {}) const;
  std::optional<toml_reader> subtable(std::string_view key) const;  // called "parent.key"
  std::vector<toml_reader> subtables(std::string_view key) const;   // each called "key"

 private:
  [[noreturn]] void fail_at(toml::node const&, std::string_view reason) const;
  [[noreturn]] void reject(toml::node const&, std::string_view key, std::string_view pattern) const;

  toml_file const& file_;
  toml::table const& table_;
  std::string name_;
};

}  // namespace chepiao
