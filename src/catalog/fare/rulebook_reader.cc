#include "catalog/fare/rulebook_reader.h"

#include <algorithm>
#include <iterator>
#include <limits>
#include <utility>

#include <fmt/format.h>

#include "catalog/fare/after_sale_reader.h"
#include "catalog/fare/builtin_rules.toml.h"
#include "catalog/fare/toml_values.h"
#include "catalog/feed/catalog_toml.h"
#include "catalog/feed/import_report.h"
#include "platform/text/settings_text.h"

namespace chepiao {
namespace {

constexpr auto kSetsMax = std::size_t{10'000};

}  // namespace

// Newer texts add to older ones: their sets are tried first, their festivals replace those of the
// same name.
void rulebook_reader::add(std::string_view text) {
  auto const file = catalog_toml(name_, "bad_rules");
  auto const table = file.parse(text);
  auto const whole = toml_reader{file, table, "file"};
  whole.allow_keys({"extends", "festival", "set", "end"});
  for (auto const& e : whole.subtables("festival")) {
    e.allow_keys({"name", "periods"});
    made_.festivals.insert_or_assign(e.required_text("name"), read_periods(e, "periods"));
  }
  auto sets = std::vector<after_sale_rules>{};
  for (auto const& e : whole.subtables("set")) {
    sets.push_back(read_after_sale_rules(e));
    auto const& made = sets.back();
    auto const same_id = [&](auto const& other) { return other.id == made.id; };
    if (std::ranges::any_of(made_.sets, same_id) || std::ranges::count_if(sets, same_id) > 1) {
      e.fail(fmt::format("id {} comes twice", std::to_underlying(made.id)));
    }
    if (!made.change.festival.empty() && !made_.festivals.contains(made.change.festival)) {
      e.fail(fmt::format("festival {} is not defined", made.change.festival));
    }
  }
  std::ranges::move(sets, std::inserter(made_.sets, made_.sets.begin()));
  for (auto const& e : whole.subtables("end")) {
    e.allow_keys({"id", "valid_until"});
    auto const id = e.required_number("id", 1, std::numeric_limits<std::uint16_t>::max());
    auto const at = std::ranges::find(made_.sets, rule_set_id{static_cast<std::uint16_t>(id)},
                                      &after_sale_rules::id);
    auto const until = read_day(e, "valid_until");
    if (at == made_.sets.end() || !until || *until < at->sold.from) {
      e.fail("an end names the id of a set and a day of its time");
    }
    at->sold.until = *until;
  }
  // Stored as UTF-8, so that opening the catalog never depends on detecting an encoding.
  made_.sources.push_back(settings_text(text, name_));
}

void rulebook_reader::finish() const {
  auto const serves = std::ranges::any_of(made_.sets, [](after_sale_rules const& set) {
    return set.selector.fits_all() && set.sold.until == kNoLastDay;
  });
  if (!serves || made_.sets.size() > kSetsMax) {
    throw unusable_feed{"bad_rules",
                        name_ + (serves ? ": more than 10,000 sets"
                                        : ": one set must be for all sales, without an end")};
  }
}

rulebook rulebook_reader::read(std::string_view text) {
  auto const file = catalog_toml(name_, "bad_rules");
  auto const table = file.parse(text);
  auto const whole = toml_reader{file, table, "file"};
  if (auto const base = whole.text("extends"); base == "built-in") {
    add(kBuiltinRules);
  } else if (!base.empty()) {
    whole.fail("extends knows only \"built-in\"");
  }
  add(text);
  finish();
  return std::move(made_);
}

rulebook rulebook_reader::read_again(std::span<std::string_view const> texts) {
  for (auto const text : texts) {
    add(text);
  }
  finish();
  return std::move(made_);
}

}  // namespace chepiao
