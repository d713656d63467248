#pragma once

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <initializer_list>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <toml++/toml.h>

namespace chepiao::upstream {

// One table of a watch file. A key that is not known is an error: a slip of the pen must not change
// what is bought.
class toml_entry {
 public:
  toml_entry(std::filesystem::path const& file, std::string name, toml::table const& table)
      : file_{file}, name_{std::move(name)}, table_{table} {}

  [[noreturn]] void fail(std::string const& why) const {
    throw std::runtime_error{file_.string() + ": " + (name_.empty() ? "" : name_ + ": ") + why};
  }
  void knows(std::initializer_list<std::string_view> keys) const {
    for (auto const& [key, value] : table_) {
      if (std::ranges::find(keys, key.str()) == keys.end()) {
        fail("'" + std::string{key.str()} + "' is not known");
      }
    }
  }
  bool has(std::string_view key) const { return table_.contains(key); }
  toml::table const& table() const { return table_; }
  std::filesystem::path const& file() const { return file_; }

  template <typename Value>
  Value get(std::string_view key, Value otherwise) const {
    if (!has(key)) {
      return otherwise;
    }
    auto found = table_[key].value<Value>();
    if (!found) {
      fail("'" + std::string{key} + "' has another kind of value");
    }
    return *std::move(found);
  }
  std::string text(std::string_view key, std::string otherwise = {}) const {
    return get<std::string>(key, std::move(otherwise));
  }
  // Of a secret: in the file itself, or, better, the first line of the file that KEY_file names.
  std::string secret(std::string const& key) const {
    auto const where = text(key + "_file");
    if (where.empty()) {
      return text(key);
    }
    auto line = std::string{};
    auto in = std::ifstream{file_.parent_path() / where};
    if (!std::getline(in, line)) {
      fail("'" + key + "_file': " + where + " cannot be read");
    }
    return line.substr(0, line.find_last_not_of("\r\n \t") + 1);
  }
  std::vector<std::string> texts(std::string_view key) const {
    auto out = std::vector<std::string>{};
    for (auto const* each : list(key)) {
      auto text = each->value<std::string>();
      if (!text) {
        fail("'" + std::string{key} + "' is a list of texts");
      }
      out.push_back(*std::move(text));
    }
    return out;
  }
  // One value counts as a list of it.
  std::vector<toml::node const*> list(std::string_view key) const {
    auto out = std::vector<toml::node const*>{};
    if (auto const* const node = table_.get(key); node != nullptr) {
      if (auto const* const all = node->as_array(); all != nullptr) {
        for (auto const& each : *all) {
          out.push_back(&each);
        }
      } else {
        out.push_back(node);
      }
    }
    return out;
  }

 private:
  std::filesystem::path const& file_;
  std::string name_;
  toml::table const& table_;
};

}  // namespace chepiao::upstream
