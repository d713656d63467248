#include "retail/watch_rules/match_tally.h"

#include <algorithm>

namespace chepiao {

match_tally::match_tally(std::vector<std::string> const& wanted,
                         std::vector<std::string> const& excluded)
    : trains_(wanted), exclusions_(excluded) {
  std::erase_if(exclusions_, is_train_number_entry);
  parse_pending();
}

void match_tally::add_result(watch_criterion first_failed) {
  obstacle_ = std::max(obstacle_, first_failed);
}

void match_tally::add_numbers(std::span<std::string const> run_numbers) {
  if (!pending_.contains(run_numbers)) {
    return;
  }
  auto const matches = [&](std::string const& typed) {
    return train_numbers{std::span{&typed, 1}}.contains(run_numbers);
  };
  std::erase_if(trains_, matches);
  std::erase_if(exclusions_, matches);
  parse_pending();
}

void match_tally::parse_pending() {
  auto all = trains_;
  all.insert(all.end(), exclusions_.begin(), exclusions_.end());
  pending_ = train_numbers{all};
}

}  // namespace chepiao
