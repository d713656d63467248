#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "test/agency/dispatch/desk.h"

namespace chepiao::test {

// A story that a dispatcher at an agency can read, and the engine that has to agree with it. One
// step a line; what follows the arrow is what must happen. Users have names, terminals are called
// P1, P2 ..., tasks T1, T2 ... in the order in which they are accepted.
//
//   terminal P1 BJP001 slots=1 queue=2 weight=10 group=3 types=query_av,book_pnr mode=quiet
//   terminal P2 BJP001 simple=yes features=11   a feature_set in binary; of a task: needs 01
//   alice pays 10.00 | alice credit 5.00      → ok
//   alice wants query_av                      → T1 at P1          or: T1 waits
//   alice wants issue_ticket fee 0.50 fare 553.00
//   ... at BJP001,SHH001   on P1,P2   each of P1,P2   group 3   priority 1   share 2   within 10min
//   ... attempts 2   by least_tasks   request r1   pnr KQ7F3M   charged always
//   P1 asks | P1 asks for 3                   → T1    also: nothing; verify T1; T1 T2
//   P1 says T1 done | P1 says T1 done 500.00  → counted           or: repeated, late
//   P1 says T1 failed | try_later | not_done | cannot_tell        with its latest lease of the task
//   P1 says T1 done without lease
//   alice cancels T1                          → ok
//   staff settles T1 was_done 500.00 | was_not_done | try_again   → ok
//   staff moves T1 to P2                      → ok
//   staff ranks T1 1                          → ok
//   after 30s | after 30s while P1,P2 live    those are heard all the time
//   restart                                   everything is folded again from what was written down
//   restart after 4min                        nobody was there for so long, or the clock was wrong
//   T1                                        → running at P1
//   alice                                     → 9.50 free, 0.50 held
//   P1                                        → T1 T2 wait, T3 runs            or: offline
//   stops at P1                               → T1
class agency_story {
 public:
  explicit agency_story(std::string_view text);

  // What did not happen as told, and what became wrong inside; one line each.
  std::vector<std::string> run();
  agency_desk const& desk() const { return desk_; }

 private:
  struct words;  // one step, read from left to right

  std::string step(words&);
  std::string put_terminal(words&);
  std::string act(std::string const& who, words&);
  std::string wants(std::string const& who, words&);
  std::string asks(agency::terminal_id, words&);
  std::string says(agency::terminal_id, words&);
  std::string by_staff(words&);
  std::string pass(words&);
  std::string restart(words&);
  std::string told(agency::task_id) const;
  std::string told(agency::terminal_id) const;
  std::string told_funds(std::string const& who) const;
  std::string told(result<agency::reply> const&) const;

  std::vector<std::string> lines_;
  agency_desk desk_;
  std::set<agency::office_no> offices_;
  std::map<std::pair<agency::terminal_id, agency::task_id>, agency::lease_id> leases_;
  std::uint64_t requests_ = 0;
};

}  // namespace chepiao::test
