#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "cli/watch/assistant_records.h"
#include "cli/watch/watch_file.h"

namespace chepiao::upstream {

// What serves each passenger of a job. It is stored by a keyed hash of the passenger, so it holds
// no name and outlasts edits of the job, unless they leave none of its dates or none of its routes.
class job_party {
 public:
  enum class status : std::uint8_t {
    waiting,
    ordered,     // by this job, which orders once for each passenger whatever becomes of that order
    pending,     // by another order, which is unpaid
    ticketed,    // by another order
    waitlisted,  // by a request that the job did not make
  };
  struct seat {
    status has = status::waiting;
    std::string order = {};
    std::string train = {};   // its number, as the order lists it
    std::string leaves = {};  // 2026-12-24 09:00
    std::string place = {};   // the job's place on the waitlist then, which includes this passenger
    bool is_gone = false;     // the job's own order has lapsed or was refunded
  };

  job_party(wanted_journey const&, assistant_records const&);

  std::vector<seat>& seats() { return seats_; }  // by position in the job
  std::vector<seat> const& seats() const { return seats_; }
  // The positions of those who have nothing.
  std::vector<std::size_t> left() const;
  // Those, and the waitlisted.
  std::vector<std::size_t> unserved() const;
  // The positions of those whose order by this job is gone; it does not order for them again.
  std::vector<std::size_t> gone() const;
  // All of these.
  std::vector<std::size_t> without_ticket() const;
  bool has(status) const;
  // An unpaid order may lapse, so a job that has ordered for the others waits for its payment.
  bool is_served() const;
  // Their numbers, joined by " + ".
  std::string own_orders() const { return orders(true); }
  std::string all_orders() const { return orders(false); }
  std::string encode() const;

 private:
  std::string orders(bool only_own) const;

  std::vector<std::string> days_;
  std::vector<std::string> routes_;
  std::vector<std::string> keys_;
  std::vector<seat> seats_;
};

// The job with only those passengers who have nothing.
wanted_journey for_those_left(wanted_journey const&, job_party const&);
// "张三、李四"
std::string names_at(wanted_journey const&, std::vector<std::size_t> const& positions);
// A log message that names by position who has no ticket.
std::string those_left_message(job_party const&);
// Likewise, who is left out because of another waitlist request.
std::string waitlisted_message(job_party const&);

}  // namespace chepiao::upstream
