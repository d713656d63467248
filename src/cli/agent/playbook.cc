#include "cli/agent/playbook.h"

#include <algorithm>
#include <initializer_list>
#include <sstream>
#include <stdexcept>
#include <utility>

#include <toml++/toml.h>

namespace chepiao::agent {
namespace {

// One table of the file. A name that is not known is an error: a slip of the pen must not change
// what is booked.
class table_reader {
 public:
  table_reader(std::string const& file, toml::table const& table) : file_{file}, table_{table} {}

  void knows(std::initializer_list<std::string_view> names) const {
    for (auto const& [key, value] : table_) {
      if (std::ranges::find(names, key.str()) == names.end()) {
        fail(value, "'" + std::string{key.str()} + "' is not known");
      }
    }
  }
  std::string text(std::string_view name) const {
    auto const* const node = table_.get(name);
    return node == nullptr ? std::string{} : text_of(*node);
  }
  std::vector<std::string> texts(std::string_view name) const {
    auto out = std::vector<std::string>{};
    each(name, [&](toml::node const& node) { out.push_back(text_of(node)); });
    return out;
  }
  std::map<std::string, std::string> pairs(std::string_view name) const {
    auto out = std::map<std::string, std::string>{};
    if (auto const* const node = table_.get(name)) {
      for (auto const& [key, value] : as_table(*node)) {
        out.emplace(std::string{key.str()}, text_of(value));
      }
    }
    return out;
  }
  template <typename Read>
  auto tables(std::string_view name, Read read) const {
    auto out = std::vector<decltype(read(*this))>{};
    each(name, [&](toml::node const& node) { out.push_back(read({file_, as_table(node)})); });
    return out;
  }
  toml::table const& as_table(toml::node const& node) const {
    auto const* const found = node.as_table();
    if (found == nullptr) fail(node, "this is to be a table");
    return *found;
  }
  toml::table const& all() const { return table_; }
  [[noreturn]] void fail(toml::node const& at, std::string const& why) const {
    auto out = std::ostringstream{};
    out << file_ << ":" << at.source().begin.line << ": " << why;
    throw std::runtime_error{out.str()};
  }

 private:
  std::string text_of(toml::node const& node) const {
    auto const found = node.value_exact<std::string>();
    if (!found) fail(node, "this is to be a text");
    return *found;
  }
  template <typename Take>
  void each(std::string_view name, Take take) const {
    auto const* const node = table_.get(name);
    if (node == nullptr) {
      return;
    }
    auto const* const list = node->as_array();
    if (list == nullptr) fail(*node, "this is to be a list");
    for (auto const& one : *list) {
      take(one);
    }
  }

  std::string const& file_;
  toml::table const& table_;
};

condition read_condition(table_reader const& from) {
  using enum condition::compared;
  from.knows({"code", "shows", "field", "is", "above", "passengers", "why"});
  auto out = condition{.code = from.text("code"),
                       .shows = from.text("shows"),
                       .field = from.text("field"),
                       .is = from.texts("is"),
                       .above = from.text("above"),
                       .why = from.text("why")};
  auto const compared = from.text("passengers");
  out.passengers = compared == "has_all"       ? has_all
                   : compared == "has_none"    ? has_none
                   : compared == "misses_some" ? misses_some
                                               : none;
  if (!compared.empty() && out.passengers == none) {
    from.fail(from.all(), "passengers is has_all, has_none or misses_some");
  }
  auto const asks = !out.is.empty() || !out.above.empty() || out.passengers != none;
  if (out.field.empty() == asks || (out.code.empty() && out.shows.empty() && !asks)) {
    from.fail(from.all(), "this says nothing: code, shows, or field with is, above or passengers");
  }
  return out;
}

step read_step(table_reader const& from) {
  from.knows({"type", "each", "stop", "learn", "only", "done", "not_done"});
  auto out = step{.type = from.text("type"),
                  .each = from.text("each"),
                  .stop = from.tables("stop", read_condition),
                  .learn = from.pairs("learn"),
                  .only = from.text("only"),
                  .done = from.tables("done", read_condition),
                  .not_done = from.tables("not_done", read_condition)};
  if (out.type.empty()) {
    from.fail(from.all(), "a step types something");
  }
  if (std::ranges::any_of(out.stop, [](condition const& c) { return c.why.empty(); })) {
    from.fail(from.all(), "each 'stop' says why");
  }
  return out;
}

play read_play(table_reader const& from) {
  from.knows({"steps", "change", "look", "bills", "tell"});
  auto out = play{.steps = from.tables("steps", read_step),
                  .look = from.tables("look", read_step),
                  .bills = from.all()["bills"].value_or(false),
                  .tell = from.pairs("tell")};
  if (auto change = from.text("change"); !change.empty()) {
    out.change = std::move(change);
  }
  if (out.change.has_value() == out.look.empty()) {
    from.fail(from.all(), "whoever changes something has to 'look' whether it was done");
  }
  if (!out.change && out.steps.empty()) {
    from.fail(from.all(), "this does nothing");
  }
  return out;
}

toml::table parsed(std::string_view text, std::string const& file) {
  try {
    return toml::parse(text, file);
  } catch (toml::parse_error const& e) {
    auto out = std::ostringstream{};
    out << file << ":" << e.source().begin.line << ": " << e.description();
    throw std::runtime_error{out.str()};
  }
}

}  // namespace

playbook read_playbook(std::string_view toml, std::string const& file) {
  auto const table = parsed(toml, file);
  auto const all = table_reader{file, table};
  auto const again = all.texts("again");
  auto out = playbook{.begin = all.texts("begin"),
                      .again = {again.begin(), again.end()},
                      .codes = all.pairs("codes"),
                      .plays = {}};
  for (auto const& [key, value] : table) {
    if (key != "begin" && key != "again" && key != "codes") {
      out.plays.emplace(std::string{key.str()}, read_play({file, all.as_table(value)}));
    }
  }
  return out;
}

}  // namespace chepiao::agent
