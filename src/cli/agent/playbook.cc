#include "cli/agent/playbook.h"

#include <algorithm>
#include <initializer_list>
#include <stdexcept>
#include <utility>

#include "platform/text/toml_reader.h"

namespace chepiao::agent {
namespace {

constexpr auto kPlaybookDialect = toml_dialect{.syntax_error = "{file}:{line}: {reason}",
                                               .error = "{file}:{line}: {reason}",
                                               .unknown_key = "'{key}' is not known",
                                               .wrong_type = "expected a string",
                                               .not_table = "expected a table",
                                               .not_list = "expected a list",
                                               .not_text_item = "expected a string"};

std::map<std::string, std::string> read_pairs(toml_reader const& from, std::string_view name) {
  auto out = std::map<std::string, std::string>{};
  if (auto const pairs = from.subtable(name)) {
    for (auto const& [key, value] : pairs->table()) {
      out.emplace(key.str(), pairs->text(key.str()));
    }
  }
  return out;
}

template <typename Read>
auto read_each(toml_reader const& from, std::string_view name, Read read) {
  auto out = std::vector<decltype(read(from))>{};
  for (auto const* const item : from.list(name)) {
    out.push_back(read(from.nested(*item, name)));
  }
  return out;
}

condition::ride_test read_ride_test(toml_reader const& from) {
  auto const test = from.text("ride");
  if (test == "held") return condition::ride_test::held;
  if (test == "missing") return condition::ride_test::missing;
  if (!test.empty()) {
    from.fail("ride must be held or missing");
  }
  return condition::ride_test::none;
}

condition read_condition(toml_reader const& from) {
  using enum condition::compared;
  from.allow_keys({"code", "shows", "field", "is", "above", "passengers", "ride", "why"});
  auto out = condition{.code = from.text("code"),
                       .shows = from.text("shows"),
                       .field = from.text("field"),
                       .is = from.texts("is"),
                       .above = from.text("above"),
                       .ride = read_ride_test(from),
                       .why = from.text("why")};
  auto const compared = from.text("passengers");
  out.passengers = compared == "has_all"       ? has_all
                   : compared == "has_none"    ? has_none
                   : compared == "misses_some" ? misses_some
                                               : none;
  if (!compared.empty() && out.passengers == none) {
    from.fail("passengers must be has_all, has_none or misses_some");
  }
  auto const asks = !out.is.empty() || !out.above.empty() || out.passengers != none ||
                    out.ride != condition::ride_test::none;
  if (out.field.empty() == asks || (out.code.empty() && out.shows.empty() && !asks)) {
    from.fail("empty condition: give code, shows, or field with is, above or passengers");
  }
  return out;
}

step read_step(toml_reader const& from) {
  from.allow_keys({"type", "each", "when", "unless", "stop", "learn", "only", "done", "not_done"});
  auto out = step{.type = from.text("type"),
                  .each = from.text("each"),
                  .when = from.texts("when"),
                  .unless = from.texts("unless"),
                  .stop = read_each(from, "stop", read_condition),
                  .learn = read_pairs(from, "learn"),
                  .only = from.text("only"),
                  .done = read_each(from, "done", read_condition),
                  .not_done = read_each(from, "not_done", read_condition)};
  if (out.type.empty()) {
    from.fail("a step needs a command to type");
  }
  if (std::ranges::any_of(out.stop, [](condition const& c) { return c.why.empty(); })) {
    from.fail("each 'stop' needs a reason");
  }
  return out;
}

play read_play(toml_reader const& from) {
  from.allow_keys({"steps", "change", "look", "bills", "surcharge", "tell"});
  auto out = play{.steps = read_each(from, "steps", read_step),
                  .look = read_each(from, "look", read_step),
                  .bills = from.table()["bills"].value_or(false),
                  .surcharge = from.text("surcharge"),
                  .tell = read_pairs(from, "tell")};
  if (auto change = from.text("change"); !change.empty()) {
    out.change = std::move(change);
  }
  if (out.change.has_value() == out.look.empty()) {
    from.fail("a task that changes something needs a 'look' step to verify it");
  }
  if (!out.change && out.steps.empty()) {
    from.fail("this does nothing");
  }
  return out;
}

}  // namespace

playbook read_playbook(std::string_view toml, std::string const& file) {
  auto const source = toml_file{.name = file, .dialect = kPlaybookDialect};
  auto const table = source.parse(toml);
  auto const all = toml_reader{source, table};
  auto const again = all.texts("again");
  auto out = playbook{.begin = all.texts("begin"),
                      .again = {again.begin(), again.end()},
                      .codes = read_pairs(all, "codes"),
                      .plays = {},
                      .features = all.texts("features")};
  for (auto const& [key, value] : table) {
    if (key != "begin" && key != "again" && key != "codes" && key != "features") {
      out.plays.emplace(std::string{key.str()}, read_play(all.nested(value, key.str())));
    }
  }
  return out;
}

}  // namespace chepiao::agent
