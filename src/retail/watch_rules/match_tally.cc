#include "retail/watch_rules/match_tally.h"

#include <algorithm>
#include <utility>

namespace chepiao {

match_tally::match_tally(std::vector<std::string> wanted_trains)
    : typed_{std::move(wanted_trains)}, wanted_{typed_}, is_matched_(typed_.size()) {}

void match_tally::add_result(watch_criterion first_failed) {
  obstacle_ = std::max(obstacle_, first_failed);
}

void match_tally::add_numbers(std::span<std::string const> run_numbers) {
  if (!wanted_.contains(run_numbers)) {
    return;
  }
  for (auto i = std::size_t{0}; i < typed_.size(); ++i) {
    is_matched_[i] = is_matched_[i] || wanted_.matches(i, run_numbers);
  }
}

std::vector<std::string> match_tally::unmatched_trains() const {
  auto out = std::vector<std::string>{};
  for (auto i = std::size_t{0}; i < typed_.size(); ++i) {
    if (!is_matched_[i]) {
      out.push_back(typed_[i]);
    }
  }
  return out;
}

}  // namespace chepiao
