#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "retail/watch_rules/train_numbers.h"

namespace chepiao {

// The criteria of a watch job, in the order in which a train is tested against them.
enum class watch_criterion : std::uint8_t {
  route,
  date,  // the train has left
  trains,
  excluded_trains,
  window,
  arrival,
  duration,
  classes,
  price,
  none,  // the train meets them all
};

// A record of how far a job's trains got through its criteria. It explains why nothing matches.
class match_tally {
 public:
  match_tally() = default;
  match_tally(std::vector<std::string> const& wanted, std::vector<std::string> const& excluded);

  void add_result(watch_criterion first_failed);
  void add_numbers(std::span<std::string const> run_numbers);

  // The criterion that stopped the train that got furthest; `route` when there was no train.
  watch_criterion obstacle() const { return obstacle_; }
  // The wanted trains, as typed, that none of the added numbers matches.
  std::vector<std::string> const& unmatched_trains() const { return trains_; }
  // Likewise the exclusions that do not read as train numbers. They are probably mistyped, whereas
  // excluding a number that does not run there is harmless.
  std::vector<std::string> const& unmatched_exclusions() const { return exclusions_; }

 private:
  void parse_pending();

  std::vector<std::string> trains_;
  std::vector<std::string> exclusions_;
  train_numbers pending_;  // both lists, parsed
  watch_criterion obstacle_ = watch_criterion::route;
};

}  // namespace chepiao
