#include "catalog/timetable/formation_reader.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <ranges>
#include <set>
#include <stdexcept>
#include <utility>

#include <fmt/format.h>

#include "catalog/feed/catalog_toml.h"
#include "catalog/timetable/coach_drawing.h"
#include "catalog/timetable/formation_keys.h"
#include "platform/text/nearest_name.h"

namespace chepiao {
namespace {

constexpr auto kCoachesMax = std::size_t{99};
constexpr auto kSeatsMax = std::size_t{60'000};  // of one class: a seat index has 16 bits
constexpr auto kSeatsInCoachMax = std::size_t{400};

template <typename Enum>
Enum one_of(toml::table const& table,
            std::string_view key,
            std::initializer_list<std::pair<std::string_view, Enum>> choices) {
  auto const wanted = table[key].value_or(choices.begin()->first);
  for (auto const& [name, value] : choices) {
    if (name == wanted) {
      return value;
    }
  }
  throw std::invalid_argument{fmt::format("{} = \"{}\" is not known", key, wanted)};
}

int whole_number(toml::table const& table, std::string_view key, int otherwise) {
  auto const value = table[key].value_or(std::int64_t{otherwise});
  if (value < 0 || value > 1'000) {
    throw std::invalid_argument{fmt::format("{} is out of range", key)};
  }
  return static_cast<int>(value);
}

}  // namespace

void formation_reader::read_class(toml_reader const& e) {
  auto made = place_class{e.required_text("code"), e.required_text("zh"), e.required_text("en")};
  auto const percent = e.table()["standing_percent"].value_or(std::int64_t{0});
  if (percent < 0 || percent > 100) {
    e.fail("standing_percent is 0 to 100");
  }
  made.standing_percent = static_cast<std::uint8_t>(percent);
  auto const at = std::ranges::find(made_.classes_, made.code, &place_class::code);
  if (at == made_.classes_.end()) {
    made_.classes_.push_back(std::move(made));
  } else {
    *at = std::move(made);
  }
}

formation_catalog::block formation_reader::read_block(toml_reader const& e) const {
  auto out = formation_catalog::block{e.required_text("class"), {}};
  if (std::ranges::find(made_.classes_, out.place_class, &place_class::code) ==
      made_.classes_.end()) {
    e.fail(
        "class " + out.place_class + " is not defined" +
        did_you_mean(out.place_class, std::views::transform(made_.classes_, &place_class::code)));
  }
  try {
    if (e.has("seats") && !e.has("letters") && !e.has("berths")) {
      std::ranges::transform(e.texts("seats"), std::back_inserter(out.seats), parse_seat);
      if (out.seats.empty()) {
        e.fail("seats is empty");
      }
    } else if (e.table().contains("berths")) {
      using numbers = berth_bays::numbers;
      out.seats =
          drawn(berth_bays{e.required_text("berths"), whole_number(e.table(), "sides", 2),
                           whole_number(e.table(), "compartments", 0),
                           one_of<numbers>(e.table(), "numbering",
                                           {{"side", numbers::side}, {"berth", numbers::berth}})});
    } else {
      using labels = seat_rows::labels;
      out.seats = drawn(
          seat_rows{e.required_text("letters"), whole_number(e.table(), "first_row", 1),
                    whole_number(e.table(), "rows", 0), e.texts("missing"),
                    one_of<labels>(e.table(), "labels",
                                   {{"letter", labels::letter}, {"number", labels::number}})});
    }
  } catch (std::invalid_argument const& wrong) {
    e.fail(wrong.what());
  }
  return out;
}

void formation_reader::read_coach(toml_reader const& e) {
  auto const type = e.required_text("type");
  auto const* const blocks = e.table()["blocks"].as_array();
  if (blocks == nullptr) {
    e.fail("blocks is missing");
  }
  auto made = formation_catalog::coach_type{};
  auto labels = std::set<std::string>{};
  for (auto const& item : *blocks) {
    auto const* const table = item.as_table();
    if (table == nullptr) {
      e.fail("blocks is a list of tables");
    }
    made.blocks.push_back(read_block({e.file(), *table, "block of coach " + type}));
    for (auto const& s : made.blocks.back().seats) {
      if (!labels.insert(s.label).second) {
        e.fail(fmt::format("{}: seat {} comes twice", type, s.label));
      }
    }
  }
  if (labels.size() > kSeatsInCoachMax) {
    e.fail(type + ": more than 400 seats");
  }
  made_.types_.insert_or_assign(type, std::move(made));
}

void formation_reader::read_formation(toml_reader const& e) {
  auto const name = e.required_text("name");
  auto const types = e.texts("coaches");
  auto const numbers = e.texts("numbers");
  if (types.empty() || types.size() > kCoachesMax) {
    e.fail(name + ": 1 to 99 coaches");
  }
  if (!numbers.empty() && numbers.size() != types.size()) {
    e.fail(name + ": as many numbers as coaches");
  }
  if (std::set(numbers.begin(), numbers.end()).size() != numbers.size()) {
    e.fail(name + ": a coach number twice");
  }
  auto made = std::vector<formation_catalog::numbered_coach>{};
  auto seats = std::map<std::string, std::size_t>{};
  for (auto i = std::size_t{0}; i < types.size(); ++i) {
    auto const type = made_.types_.find(types[i]);
    if (type == made_.types_.end()) {
      e.fail(fmt::format("{}: coach type {} is not defined{}", name, types[i],
                         did_you_mean(types[i], std::views::keys(made_.types_))));
    }
    for (auto const& b : type->second.blocks) {
      seats[b.place_class] += b.seats.size();
    }
    made.push_back({numbers.empty() ? fmt::format("{:02}", i + 1) : numbers[i], types[i]});
  }
  if (seats.empty()) {
    e.fail(name + ": no seats");
  }
  for (auto const& [code, count] : seats) {
    if (count > kSeatsMax) {
      e.fail(fmt::format("{}: more than {} seats of class {}", name, kSeatsMax, code));
    }
  }
  made_.formations_.insert_or_assign(name, std::move(made));
}

void formation_reader::read_rule(toml_reader const& e) {
  made_.rules_.push_back({e.table()["kind"].value_or(std::string{}),
                          e.table()["number"].value_or(std::string{}),
                          e.required_text("formation")});
  if (auto const& name = made_.rules_.back().formation; !made_.has(name)) {
    e.fail("formation " + name + " is not defined" + did_you_mean(name, made_.names()));
  }
}

formation_catalog formation_reader::read(std::string_view text) {
  auto source = catalog_toml(name_, "bad_formations");
  source.dialect.wrong_type = "{key} is missing";
  source.dialect.allows_empty_items = true;
  auto const file = source.parse(text);
  auto const whole = toml_reader{source, file, "file"};
  auto notes = check_formation_keys(file, name_);
  auto replaceable = std::set<std::string>{};
  auto inherited = std::vector<formation_catalog::rule>{};
  if (auto const base = file["extends"].value<std::string>()) {
    if (*base != "built-in") {
      whole.fail("extends knows only \"built-in\"");
    }
    made_ = formation_catalog::built_in();
    inherited = std::exchange(made_.rules_, {});
    for (auto const& built_in : made_.classes_) {
      replaceable.insert(built_in.code);
    }
  }
  auto const each = [&](std::string_view key,
                        void (formation_reader::*read_one)(toml_reader const&)) {
    if (auto const* const list = file[key].as_array()) {
      for (auto const& item : *list) {
        if (auto const* const table = item.as_table()) {
          (this->*read_one)({source, *table, std::string{key}});
        }
      }
    }
  };
  each("class", &formation_reader::read_class);
  each("coach", &formation_reader::read_coach);
  each("formation", &formation_reader::read_formation);
  each("rule", &formation_reader::read_rule);
  made_.rules_.insert(made_.rules_.end(), inherited.begin(), inherited.end());
  made_.default_ = file["default"].value_or(made_.default_);
  if (!made_.has(made_.default_)) {
    whole.fail("default names no formation" + did_you_mean(made_.default_, made_.names()));
  }
  // A misspelt code defines a new class instead of replacing a built-in one.
  auto used = replaceable;
  for (auto const& type : std::views::values(made_.types_)) {
    for (auto const& block : type.blocks) {
      used.insert(block.place_class);
    }
  }
  for (auto const& e : whole.subtables("class")) {
    auto const code = e.required_text("code");
    if (auto const hint = used.contains(code) ? "" : did_you_mean(code, replaceable);
        !hint.empty()) {
      notes.push_back({name_, e.line(), "unknown_class",
                       fmt::format("no coach has the class {}{}", code, hint)});
    }
  }
  made_.notes_ = std::move(notes);
  return std::move(made_);
}

}  // namespace chepiao
