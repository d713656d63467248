#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cli/watch/train_row.h"
#include "cli/watch/wire_session.h"
#include "platform/base/service_day.h"

namespace chepiao::upstream {

struct order_wish {
  train_row train;
  seat_kind const* seat = nullptr;
  service_day day;  // on which one gets on
  std::string from;
  std::string to;                     // names of the stations
  std::string rides;                  // as in found_seats; the host need not know
  std::vector<listed_person> people;  // `ticket`: as what each travels
  std::vector<std::string> places;    // where they would like to sit or lie: liked_places_of
  bool is_dry = false;                // everything but the order itself
};

// Goes the way of a person through the pages, and waits in the host's queue for as long as five
// minutes; the order's number, nothing for a dry one. `not_known` when the host fell silent after
// it was asked: then the order may exist.
// `answers`: where the host shows a picture before an order. `may_submit` is called just before
// the one request that can create the order; false ends the attempt as `stopping`.
or_trouble<std::string> place_order(wire_session&,
                                    order_wish const&,
                                    answerer const&,
                                    std::function<bool()> const& may_submit,
                                    patience&);

// A train that somebody has a seat on.
struct own_ride {
  std::string leaves;  // 2026-12-24 09:00
  std::string train;
  std::string from;
  std::string to;
  std::string day() const { return leaves.substr(0, leaves.find(' ')); }
  friend bool operator==(own_ride const&, own_ride const&) = default;
};
// The holder of a ticket.
struct own_passenger {
  std::string name;
  std::string document;  // masked; empty where the host shows none
};
// An order that the account has, paid or not.
struct own_order {
  std::string number;
  std::vector<own_ride> rides;  // at least one; as they are travelled
  std::vector<std::string> people;
  bool is_paid = false;
  std::vector<own_passenger> passengers = {};  // one for each ticket
  seat_kind const* seat = nullptr;  // null if the tickets differ, or the class is unknown
  std::string booking = {};         // chepiao only: the first order, of which this may be a change
  std::string reference = {};       // what passengers call the order
  std::string price = {};           // "553.0": what is due if it is unpaid; may be empty
  std::string currency = {};
  std::optional<instant> pay_by = {};

  bool is_change() const { return !booking.empty() && booking != number; }
};
struct account_orders {
  std::vector<own_order> all;
  bool is_one_queued = false;  // the host is still busy with it
};
// The first day on which an order for a train that has not left can have been made.
service_day oldest_order_day(wire_session&, service_day today);
or_trouble<account_orders> own_orders(wire_session&, service_day today, patience&);
or_trouble<account_orders> unpaid_orders(wire_session&, patience&);
// chepiao only. Changes all tickets of a paid order, which stay valid until any surcharge is paid.
or_trouble<void> change_order(
    wire_session&, std::string const& number, train_row const&, seat_kind const&, patience&);
// One that is not paid for.
or_trouble<void> cancel_order(wire_session&, std::string const& number, patience&);

// How a seat is ordered on a train: places to stand go under the letter of a class.
std::string letter_for(seat_kind const&, std::string_view train);

}  // namespace chepiao::upstream
