#include "catalog/fare/fare_rules_reader.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "catalog/fare/band_formula_reader.h"
#include "catalog/fare/fare_names.h"
#include "catalog/fare/toml_values.h"
#include "catalog/fare/whole_text.h"
#include "catalog/feed/catalog_toml.h"
#include "catalog/timetable/known_names.h"

namespace chepiao {
namespace {

constexpr auto kPercentMax = std::int64_t{1'000};
constexpr auto kEntriesMax = std::size_t{10'000};

std::int32_t small(std::int64_t value) {
  return static_cast<std::int32_t>(value);
}

class reader {
 public:
  reader(std::string name, timetable const& schedule, import_report& report, tariff& made)
      : file_{catalog_toml(std::move(name), "bad_fares")},
        schedule_{schedule},
        report_{report},
        made_{made} {}

  bool read(std::string_view text) {
    auto const table = file_.parse(text);
    auto const whole = toml_reader{file_, table, "file"};
    whole.allow_keys({"mirror", "executed", "band_table", "multiplier", "passenger_rule", "assumed",
                      "rounding_step"});
    if (whole.has("assumed") && !table["assumed"].is_boolean()) {
      whole.fail("assumed is true or false");
    }
    made_.assumed = whole.get("assumed", false);
    made_.rounding_step = small(whole.number("rounding_step", 1, 1'000'000, made_.rounding_step));
    for (auto const& e : whole.subtables("band_table")) {
      read_band_table(e);
    }
    for (auto const& e : whole.subtables("multiplier")) {
      read_multiplier(e);
    }
    for (auto const& e : whole.subtables("passenger_rule")) {
      read_passenger_rule(e);
    }
    if (auto const e = whole.subtable("executed")) {
      e->allow_keys({"rounding", "floor_percent", "cap_percent"});
      made_.executed = {
          .round = read_rounding(*e, "rounding", {}),
          .floor_percent = small(e->number("floor_percent", 0, kPercentMax, 0)),
          .cap_percent = small(e->number("cap_percent", 1, kPercentMax, kPercentMax))};
    }
    enum class direction : std::uint8_t { one_way, both_ways };
    auto const way = whole.one_of<direction>(
        "mirror", {{"no", direction::one_way}, {"missing", direction::both_ways}});
    if (way == direction::both_ways) {
      mirror_prices(made_);
    }
    auto groups = std::set<std::pair<fare_amount, std::string>>{};
    for (auto const& m : made_.multipliers) {
      groups.emplace(m.on, m.group);
    }
    if (groups.size() > kMultiplierGroupsMax || made_.multipliers.size() > kEntriesMax ||
        made_.rules.size() > kEntriesMax) {
      whole.fail("at most 4 groups of multipliers, and 10,000 entries of a kind");
    }
    return whole.has("assumed");
  }

 private:
  void left_out(toml_reader const& e, std::string const& code) {
    report_.reject(
        {file_.name, e.line(), "unknown_class", unknown_class_text(schedule_.place_classes, code)});
  }

  // Nothing: none of the classes named is in the timetable.
  std::optional<std::vector<place_class_id>> classes(toml_reader const& e) {
    auto made = std::vector<place_class_id>{};
    auto const codes = e.texts("classes");
    for (auto const& code : codes) {
      if (auto const id = schedule_.class_by_code(code)) {
        made.push_back(*id);
      } else {
        left_out(e, code);
      }
    }
    return codes.empty() || !made.empty() ? std::optional{std::move(made)} : std::nullopt;
  }

  void read_band_table(toml_reader const& e) {
    e.allow_keys({"kinds", "class", "berth", "minor_per_1000_km", "taper", "sections", "parts",
                  "minimum_km", "stock_percent", "fees", "rounding", "pin"});
    auto const code = e.required_text("class");
    auto const rows = read_band_formula(e);
    auto const id = schedule_.class_by_code(code);
    if (!id) {
      left_out(e, code);
      return;
    }
    auto const berth = berth_by_name(e.text("berth"));
    if (e.has("berth") && !berth) {
      e.fail("berth is lower, middle or upper");
    }
    auto kinds = e.texts("kinds");
    if (kinds.empty()) {
      kinds.emplace_back();
    }
    for (auto& kind : kinds) {
      made_.bands.push_back(
          {.kind = std::move(kind), .place_class = *id, .berth = berth, .rows = rows});
    }
  }

  static fare_multiplier::range range_of(toml_reader const& e, std::string_view key) {
    auto made = fare_multiplier::range{};
    if (auto const part = e.subtable(key)) {
      part->allow_keys({"from", "until"});
      constexpr auto kMax = std::int64_t{1'000'000};
      made.from = small(part->number("from", -kMax, kMax, made.from));
      made.until = small(part->number("until", -kMax, kMax, made.until));
    }
    return made;
  }

  static fare_multiplier::range hours_of(toml_reader const& e) {
    auto made = fare_multiplier::range{};
    if (auto const part = e.subtable("departs")) {
      part->allow_keys({"from", "until"});
      auto const seconds_of = [&](std::string_view key) {
        auto const at = clock_time(part->required_text(key));
        if (!at) {
          part->fail(fmt::format("{} is a time of the day: \"06:30\"", key));
        }
        return *at;
      };
      made = {.from = seconds_of("from"), .until = seconds_of("until")};
    }
    return made;
  }

  void read_multiplier(toml_reader const& e) {
    e.allow_keys({"group", "name", "on", "permille", "kinds", "numbers", "classes", "travel",
                  "weekdays", "departs", "days_ahead", "load_permille"});
    auto places = classes(e);
    auto made = fare_multiplier{
        .group = e.required_text("group"),
        .name = e.text("name"),
        .on = e.one_of<fare_amount>(
            "on", {{"executed", fare_amount::executed}, {"public", fare_amount::public_price}}),
        .permille = small(e.required_number("permille", 0, kMultiplierMax)),
        .kinds = e.texts("kinds"),
        .numbers = e.texts("numbers"),
        .classes = {},
        .travel = read_periods(e, "travel"),
        .weekdays = 0x7F,
        .departs_s = hours_of(e),
        .days_ahead = range_of(e, "days_ahead"),
        .load_permille = range_of(e, "load_permille")};
    if (e.has("weekdays")) {
      made.weekdays = 0;
      for (auto const c : e.text("weekdays")) {
        if (c < '1' || c > '7') {
          e.fail("weekdays are digits, 1 is Monday: \"67\"");
        }
        made.weekdays = static_cast<std::uint8_t>(made.weekdays | (1U << (c - '1')));
      }
    }
    if (places) {
      made.classes = *std::move(places);
      made_.multipliers.push_back(std::move(made));
    }
  }

  void read_passenger_rule(toml_reader const& e) {
    e.allow_keys({"type", "valid_from", "valid_until", "kinds", "classes", "base", "percent",
                  "parts", "rounding", "floor_percent", "cap_percent"});
    auto const type = passenger_by_name(e.required_text("type"));
    if (!type) {
      e.fail("type is adult, child, student or disabled");
    }
    auto places = classes(e);
    auto made = passenger_rule{};
    made.type = *type;
    made.kinds = e.texts("kinds");
    made.sold = {read_day(e, "valid_from").value_or(made.sold.from),
                 read_day(e, "valid_until").value_or(made.sold.until)};
    made.base = e.one_of<fare_amount>(
        "base", {{"public", fare_amount::public_price}, {"executed", fare_amount::executed}});
    made.percents = read_by_part(e, "parts", 100, small(e.number("percent", 0, 100, 100)));
    made.round = read_rounding(e, "rounding", {});
    made.floor_percent = small(e.number("floor_percent", 0, kPercentMax, 0));
    made.cap_percent = small(e.number("cap_percent", 0, kPercentMax, kPercentMax));
    if (places) {
      made.classes = *std::move(places);
      made_.rules.push_back(std::move(made));
    }
  }

  toml_file file_;
  timetable const& schedule_;
  import_report& report_;
  tariff& made_;
};

}  // namespace

bool read_fare_rules(std::filesystem::path const& file,
                     timetable const& schedule,
                     import_report& report,
                     tariff& made) {
  return reader{file.filename().string(), schedule, report, made}.read(
      whole_text(file, "bad_fares"));
}

bool parse_fare_rules(std::string_view text,
                      timetable const& schedule,
                      import_report& report,
                      tariff& made) {
  return reader{"fares.toml", schedule, report, made}.read(text);
}

}  // namespace chepiao
