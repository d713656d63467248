#pragma once

#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "catalog/fare/after_sale.h"
#include "catalog/timetable/timetable.h"
#include "platform/base/io.h"

namespace chepiao {

// All after-sale rules of an operator, of yesterday and today: the format of
// docs/reference/timetable-format.md, rules.toml.
struct rulebook {
  std::vector<after_sale_rules> sets;  // in the order in which they are tried
  std::map<std::string, std::vector<day_range>, std::less<>> festivals;
  // The texts it was read from, first to last; what a file of it holds.
  std::vector<std::string> sources;

  // Null when no set has the id.
  after_sale_rules const* find(rule_set_id) const;

  // The first set that is for this sale. Where none is valid that day: the one for all sales whose
  // time is the last to begin. A book has one of those. `channel`: who sells; sets that are for one
  // channel fit no other. Sets that name the product go before those that name none.
  after_sale_rules const& choose(service const&,
                                 station_id from,
                                 station_id to,
                                 service_day sale_day,
                                 timetable const&,
                                 std::string_view channel = {},
                                 std::string_view product = {}) const;

  // Fills in the ids of stations and the festivals. Codes that the timetable does not know fit no
  // journey.
  void bind(timetable const&);

  // 12306's rules, those before 2020 and those of the cross-border line. Not bound.
  static rulebook built_in();
  // `name` is what errors call the text. Throws unusable_feed "bad_rules" that says line and
  // reason.
  static rulebook parse(std::string_view toml, std::string const& name);
  // The file. Throws unusable_feed "bad_rules".
  static rulebook load(std::filesystem::path const&);
};

// Why `next` must not follow `previous`: a set that was in force before `today` is missing or
// differs in more than its end, or its end lies in the past and was not there before. One sentence
// for each; empty when it may.
std::vector<std::string> rulebook_conflicts(rulebook const& previous,
                                            rulebook const& next,
                                            service_day today);

// DIR/rules.bin; same rules as the timetable's file. What is loaded is not bound.
std::optional<rulebook> load_rulebook(io&, std::filesystem::path const& data_folder);
void save_rulebook(io&, std::filesystem::path const& data_folder, rulebook const&);

}  // namespace chepiao
