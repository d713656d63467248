#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <unordered_map>
#include <vector>

#include "sales/event/event.h"
#include "sales/verify/compensation_check.h"
#include "sales/verify/findings.h"
#include "sales/verify/seat_uses.h"

namespace chepiao {

// No seat is held or sold twice on any segment of a departure, and nothing outside what was opened.
class seat_check {
 public:
  // A departure may open again while no ticket of it is live; the newest opening bounds its seats.
  void open(departure_opened const&, findings&);
  // Its run is over: nothing is taken there any more.
  void close(departure_closed const&, instant at, findings&);
  bool is_closed(departure_id) const;
  // Whether the ticket has a place on the part that is run.
  bool carries(held_ticket const&) const;
  // Whether the ticket's train is yet to leave by its schedule. True if it has no route.
  bool is_ahead(held_ticket const&, instant now) const;
  // Only this part of it is run: nothing is sold beyond it any more.
  void run_only(departure_id, stop_index from, stop_index to, findings&);
  // Nothing of it is run any more.
  void cancel(departure_cancelled const&, findings&);
  // Other coaches: whoever still sits or stands there must do so in them, too.
  void restock(departure_restocked const&, findings&);
  void describe(departure_described const&);
  // Other stops, coaches or id. Requires that the listed tickets were given back: any that is still
  // there was not listed.
  void revise(departure_revised const&, findings&);
  // Whether the update is for the ticket's two stations. True if the departure has no route.
  bool keeps_stations(held_ticket const&,
                      departure_revised::ticket_update const&,
                      itinerary const& new_route) const;
  void set_status(departure_status_set const&, findings&);
  void block(seats_blocked const&, findings&);
  // Nobody is left who travels beyond what is run, or without a place.
  void served(disruption_served const&, compensation_check const&, findings&);
  // The ticket may stay although it cannot be travelled, until its departure closes.
  void keep(ticket_id id) { kept_.insert(id); }
  void forget_kept(ticket_id id) { kept_.erase(id); }
  // Requires nothing; what does not fit is a finding and is not taken.
  void take(held_ticket const&, ticket_id, findings&);
  // As take, also for who travels where it is not run any more and was not moved yet.
  void reseat(held_ticket const&, ticket_id, findings&);
  void give(held_ticket const&, ticket_id, findings&);
  // Forgets departures that closed long ago and have no ticket left.
  void sweep(instant now);

  std::size_t departures() const { return departures_.size() + forgotten_.count; }
  std::size_t taken() const { return taken_; }

  static auto members(auto& self) {
    auto& [departures, taken, forgotten, kept] = self;
    return std::tie(departures, taken, forgotten, kept);
  }

 private:
  struct seatless_ticket {
    stop_index from{};
    stop_index to{};
    ticket_place place{};
  };
  struct opened {
    std::uint16_t stops = 0;
    instant closes_at{};
    bool closed = false;
    stop_index runs_from{};
    stop_index runs_to{};
    std::map<place_class_id, departure_opened::class_stock> classes;
    // How many stand, by segment.
    std::map<place_class_id, std::vector<std::uint16_t>> standing;
    std::map<ticket_id, seatless_ticket> seatless;
    seat_uses uses;
    std::vector<station_id> stations{};  // by stop; empty: unknown
    std::vector<instant> departs_at{};   // likewise
    seat_uses blocks{};
    bool withdrawn = false;  // cancelled by a catalog version, which a later one may undo
    bool sales_closed = false;
    instant closed_at{};
  };
  struct forgotten_departures {
    std::size_t count = 0;
    std::optional<service_day> last_day;
    instant last_closes_at{};

    bool may_include(departure_id id) const { return last_day && id.day <= *last_day; }
  };
  opened* find_open(departure_id, findings&);
  static void set_route(opened&, dated_itinerary const&);
  static void set_blocks(opened&, departure_id, std::vector<seat_block> const&, findings&);
  static void set_status(opened&, departure_id, departure_status const&, findings&);
  opened* fitting(held_ticket const&, ticket_id, findings&);
  void put(opened&, held_ticket const&, ticket_id, findings&);
  static void stand(opened&, held_ticket const&, ticket_id, findings&);
  bool leave(opened&, held_ticket const&, ticket_id);

  std::unordered_map<departure_id, opened> departures_;
  std::size_t taken_ = 0;
  forgotten_departures forgotten_;
  std::set<ticket_id> kept_;
};

}  // namespace chepiao
