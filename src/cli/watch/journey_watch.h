#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>

#include "cli/watch/disruption_report.h"
#include "cli/watch/job_means.h"
#include "cli/watch/longer_way.h"
#include "cli/watch/order_once.h"
#include "cli/watch/ticket_search.h"
#include "cli/watch/transfer_search.h"
#include "cli/watch/upgrade_watch.h"

namespace chepiao::upstream {

// Looks for one journey until all its passengers have it. One thread.
class journey_watch {
 public:
  explicit journey_watch(job_means with)
      : with_{std::move(with)},
        search_{with_.line},
        transfers_{with_.line},
        troubles_{with_},
        mismatches_{with_},
        exclusions_{with_},
        orders_{with_},
        tally_{with_.wish.trains, with_.wish.not_trains} {
    with_.records.take_up(with_.wish.name, with_.wish.group);
  }
  journey_watch(journey_watch const&) = delete;
  journey_watch& operator=(journey_watch const&) = delete;

  // Until everything stops: a job that has ended may be told to look again.
  void run();
  // One round over all days and ways. False: the job has ended.
  bool look();

 private:
  void leave_alone(std::string const& what, seconds first);
  bool is_left_alone(std::string const& what) const;

  bool goes_on();
  bool wait_for_begin();
  bool wait_until(instant there);
  bool is_opening() const;
  milliseconds pause();
  bool are_students() const;
  std::optional<wanted_way> codes_of(wanted_way const&);
  void look_at(service_day, wanted_way const&);
  std::optional<seat_chance> best_for(job_party const&,
                                      service_day,
                                      wanted_way const& codes,
                                      std::vector<train_row> const&) const;
  void finish_round();
  void note_trouble(service_day, trouble const&);
  bool take_longer(service_day, wanted_way const& codes, std::vector<train_row> const&);
  bool take_with_change(service_day, wanted_way const& codes);
  void take(found_seats const&);
  is_resting resting_seats(service_day) const;
  found_seats named(service_day, seat_chance const&) const;
  void finish(job_state, log_line::step, std::string const& text);

  job_means const with_;
  ticket_search search_;
  longer_way longer_{search_};
  transfer_search transfers_;
  complaints troubles_;
  complaints mismatches_;
  complaints exclusions_;
  order_once orders_;
  disruption_report disruptions_{with_};
  wanted_journey left_;  // the job for those who have no ticket, as of the latest search
  upgrade_watch upgrades_{with_, search_};
  match_tally tally_;  // of all searches so far
  bool has_searched_changes_ = false;
  bool has_failed_search_ = false;            // in this round
  bool has_good_search_ = false;              // likewise
  std::map<std::string, std::string> names_;  // of the stations as the files call them
  std::size_t turn_ = 0;
  std::size_t round_ = 0;
  bool is_for_students_ = false;  // this round
};

}  // namespace chepiao::upstream
