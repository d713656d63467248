#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "cli/watch/train_row.h"
#include "cli/watch/watch_file.h"
#include "retail/watch_rules/match_tally.h"

namespace chepiao::upstream {

struct seat_chance {
  train_row train;
  seat_kind const* seat = nullptr;
  std::size_t people = 0;  // so many of them, from the first on
};

// Whether a train's class is left alone for now: it was shown, and then it was not there.
using is_resting = std::function<bool(train_row const&, seat_kind const&)>;

bool is_affordable(wanted_journey const&, seats_left const&);

// The best liked seats with room for all, or else for the fewest that will do: by `trains` where
// they are named, then by `classes`, then whatever leaves first; with a change, what arrives first.
std::optional<seat_chance> best_seat(wanted_journey const&,
                                     service_day,
                                     wanted_way const& codes,
                                     std::vector<train_row> const&,
                                     is_resting const&);

// Those that will do but for their seats.
std::vector<train_row> trains_liked(wanted_journey const&,
                                    service_day,
                                    wanted_way const& codes,
                                    std::vector<train_row> const&);

// Those, and the ones that would do if they were on time.
std::vector<train_row> trains_watched(wanted_journey const&,
                                      service_day,
                                      wanted_way const& codes,
                                      std::vector<train_row> const&);

// Records how far each train gets through the job's criteria, whether or not it has seats left.
void tally_trains(match_tally&,
                  wanted_journey const&,
                  service_day,
                  wanted_way const& codes,
                  std::vector<train_row> const&);

// The best liked train that is sold out and has a waitlist.
std::optional<seat_chance> best_to_wait_for(wanted_journey const&,
                                            service_day,
                                            wanted_way const& codes,
                                            std::vector<train_row> const&);

}  // namespace chepiao::upstream
