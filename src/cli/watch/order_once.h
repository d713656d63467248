#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "cli/watch/best_seat.h"
#include "cli/watch/blocked_accounts.h"
#include "cli/watch/job_means.h"
#include "cli/watch/job_party.h"
#include "cli/watch/wire_order.h"
#include "cli/watch/wire_waiting.h"

namespace chepiao::upstream {

// Seats that a job has found, and how the host calls the stations.
struct found_seats {
  service_day day;
  seat_chance what;
  std::string from;
  std::string to;
  std::string rides = {};  // where one gets on and off, when the ticket is for more
};

// Sees to it that each passenger gets one ticket, also where another machine looks for it. The
// accounts' orders are read before anything is asked for, and what is asked for is written down; a
// host that said nothing of an order may still be busy with it for minutes. Two machines may ask at
// the same moment, by two accounts: of their orders one is given back. A journey with a change is
// one order; where it holds only some of the trains, it is given back, too. One thread.
class order_once {
 public:
  explicit order_once(job_means const& with) : with_{with}, troubles_{with} {}

  // False: everybody has an order, or one may still come of what was asked for. `names`: of the
  // stations as the files call them.
  bool may_ask(std::map<std::string, std::string> const& names);
  // False: no account that is signed in can order for the job's people. The job is stopped once all
  // accounts are signed in and none can.
  bool check_passengers();
  // Whether the host refuses these passengers on every train of that day.
  bool is_ruled_out(service_day day) const { return ruled_out_.contains(day); }
  // Reads the accounts' orders, so that ask() need not within the next seconds.
  void get_ready();
  // A train that goes the wanted way, and between which stations, as the host calls them.
  void know_way(std::string const& train, std::string const& from, std::string const& to);
  enum class outcome : std::uint8_t { done, refused };
  outcome ask(found_seats const&);
  // Where nothing is left: a place in the host's waitlist.
  void wait_in_line(found_seats const&);
  // Has this host always sold both trains of a journey with a change, or none?
  bool may_change_trains() const { return !has_sold_a_part_; }
  // After the job has ended: what was asked for is found out about, and its place given back.
  void tidy_up();

 private:
  // Ever longer between two readings that told nothing.
  struct patient_time {
    instant next{};
    int times = 0;
    void put_off(instant now);
  };

  bool orders_nothing() const { return with_.wish.only_tell || with_.wish.is_dry; }
  bool is_still_wanted();
  or_trouble<account_orders> orders_of(signed_account&) const;
  bool read_orders(job_record const&);
  bool is_settled(job_record const&, bool is_told);
  std::optional<own_order> wanted_of(account_orders const&,
                                     std::string const& asked,
                                     bool is_asked) const;
  bool is_on_a_wanted_day(own_ride const&) const;
  bool is_wanted(own_order const&) const;
  std::optional<own_order> another_than(own_order const&) const;
  bool is_one_too_many(signed_account&, own_order const&);
  bool take_all_found(signed_account&, account_orders const&);
  void take_found(signed_account&, own_order const&, std::string const& asked, bool is_one_queued);
  void give_back(signed_account&, own_order const&, std::string const& asked);
  void look_after_place(job_record const&);
  void leave_line(job_record const&);
  or_trouble<std::vector<waitlist_request>> places_of(signed_account&) const;
  signed_account* named(std::string const& account) const;
  struct buyer {
    signed_account* account = nullptr;
    std::vector<listed_person> passengers;  // those who have no ticket
  };
  std::optional<buyer> find_buyer();
  order_wish wish_by(buyer const&, found_seats const&) const;
  void take_lasting_refusal(order_wish const&, std::string const& said);
  or_trouble<std::string> place(signed_account&, order_wish const&);
  outcome take_refusal(signed_account&, order_wish const&, trouble const&);
  own_order details_of(signed_account&, std::string const& number, order_wish const&) const;

  // order_party.cc
  job_party party() const { return {with_.wish, with_.records}; }
  bool may_be_holder(std::size_t position, own_passenger const&) const;
  std::vector<std::size_t> served_by(own_order const&) const;
  bool is_for_them(own_order const&) const;
  void follow_own(std::vector<own_order> const& listed, bool is_complete);
  bool follow_others(std::vector<own_order> const& listed, bool is_complete);
  bool has_outdated_place(job_record const&) const;
  void store_party(job_party const&, bool ends_asking);
  void take_order(own_order const&, bool is_own, order_wish const* placed = nullptr);
  void notify_to_pay(own_order const&, std::map<std::string, std::string> facts);
  void owned(own_order const&);

  // other_waitlists.cc
  struct listed_requests {
    std::vector<waitlist_request> wanted;
    bool is_complete = true;
  };
  listed_requests other_requests(job_record const&) const;
  void follow_requests(listed_requests const&);

  job_means const& with_;
  complaints troubles_;
  blocked_accounts blocked_{with_};
  bool was_denied_ = false;  // the records did not allow the last attempt
  std::map<std::string, std::string> names_;
  std::set<std::string> ways_;  // of the trains that go there: "G1 北京南 深圳北", and "G1"
  std::map<std::string, instant> busy_until_;  // after a conflict or a failed check
  std::optional<instant> read_at_ = {};        // when an account's orders were
  instant all_read_at_{};                      // those of all that are signed in
  std::vector<own_order> theirs_;              // of that reading
  std::set<std::string> missing_;              // others' orders that the last reading did not list
  std::set<std::size_t> unlisted_;             // likewise the passengers of the job's own
  std::set<service_day> ruled_out_;
  bool has_sold_a_part_ = false;
  bool is_part_told_ = false;  // that it could not be given back
  bool is_line_read_ = false;  // also those of the account that waits in line
  patient_time reading_;
  patient_time tidying_;
  instant line_rests_until_{};
  std::optional<instant> missing_since_ = {};  // its place in line
};

}  // namespace chepiao::upstream
