#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "test/sales/engine/desk.h"
#include "test/support/small_world.h"

namespace chepiao::test {

// A story that a conductor can read, and the engine that has to agree with it. One step a line;
// what follows the arrow is what must happen. The day begins at 06:00, Sunday 2026-11-22.
//
//   departure G1 seats=4 stops=A,B,C at=08:00   the railway; also second=4 first=2 instead of
//   seats=; standing=50%             so many of the second class may stand
//   limit unpaid=1 open=100 people=5 legs=4 hold=10min presale=15 keys=24h cancellations=3
//   limit documents=any children=alone student-trips=4 standing=20
//
//   rules 12306                                      what refunds and changes cost; else nothing
//   rate first 1.60                                  yuan a kilometre; a stop is 10 km further on
//
//   alice hold G1 A-C                → held 01A
//   alice hold G1 A-C for 3          → held 01A 01B 01C          herself and two others
//   alice hold G1 A-C with bob,tim:child seats 01A,01B           named people, named seats
//   alice hold G1 A-C with bob,eva:lap                           a small child on a lap
//   alice hold G1 A-C with tim:child along                       as in her latest order
//   alice hold G1 A-C for 2 as-agency                            an office sells to others
//   alice hold G1 A-C wish window,aisle for 2                    seats she would like
//   alice hold G1 A-C or-standing    → held 01A standing         for whom there is no seat
//   alice hold G1 A-C changing 2     → held 01A > 01B            in at most two parts
//   alice hold G1+3 A-C first        three days on (G1-3: ago); another class
//   alice hold G1 A-B , G2 B-C       two legs, all or nothing   → held 01A + 01A
//   crowd of 100 hold G1 A-C         → 90 held, 10 sold_out     a hundred accounts
//   alice pay | cancel               → ticketed | cancelled      her latest order
//   alice refund 1 2 | refund all    → returned 20.00, ticketed
//   alice change to G3 A-C           → changed to 01B, fee 2.00, back 3.00      or pay 12.00
//   alice change 2 to G3 A-C first   → held 02-01A, fee 0.00, pay 6.00       and then: alice pay
//                                    → changed to 02-01A, fee 0.00, paid 6.00
//   alice enter                      → aboard                  a gate, with her first ticket
//   alice enter 2 seen 07:50         → aboard                  told later by a gate without network
//   alice enter 2 undone             → unused                  staff take the check-in back
//   alice hold G1 A-C on-board       → held 01A                sold by the crew
//   alice quote refund 1             → fee 2.00, back 8.00                      also quote change
//   alice refund old | order old                                       her order before the latest
//   bob pay alice's                  → unknown_order
//   alice order                      → ticketed
//   ... key k1                       under an idempotency key    → held 01A again
//   free G1 A-C                      → 3
//   after 10min        time 07:59        time +1 08:00
class story {
 public:
  explicit story(std::string_view text);

  // What did not happen as told, one line each.
  std::vector<std::string> run();
  // Everything that happened.
  std::vector<record> const& history() const { return desk_->history; }
  engine const& machine() const { return desk_->machine; }
  small_world const& world() const { return world_; }

 private:
  struct words;  // one step, read from left to right

  void add_departure(words&);
  void set_limits(words&);
  std::string step(words&);
  std::string act(std::string const& who, words&);
  std::string crowd(words&);
  std::string hold(std::string const& who, words&);
  std::string refund(std::string const& who, words&);
  std::string change(std::string const& who, words&);
  std::string enter(std::string const& who, words&);
  std::string quote(std::string const& who, words&);
  refund_tickets wanted_refund(std::string const& who, words&);
  change_tickets wanted_change(std::string const& who, words&);
  std::vector<std::uint8_t> tickets(words&);
  void set_rate(words&);
  std::string free(words&);
  void set_time(words&);
  std::vector<leg_request> legs(words&);
  leg_request leg(words&);
  static void set_places(words&, leg_request&);
  std::vector<passenger_ref> people(std::string const& who, words&);
  order_id order_of(std::string const& who, words&);
  result<order_view> ask(command_body, words&);
  std::string told(result<order_view> const&) const;

  std::vector<std::string> lines_;
  small_world world_;
  std::unique_ptr<desk> desk_;
  std::map<std::string, order_id> latest_;
  std::map<std::string, order_id> before_;
  std::uint64_t orders_ = 0;
};

}  // namespace chepiao::test
