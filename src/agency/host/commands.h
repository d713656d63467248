#pragma once

#include <string_view>

#include "agency/host/turn.h"

// What each verb does (verbs.h). `argument` is in capitals, without blanks at its ends.

namespace chepiao::host {

// signing_in.cc
answer sign_in(turn const&, std::string_view argument);
answer sign_out(turn const&, std::string_view argument);
answer change_office(turn const&, std::string_view argument);
answer show_areas(turn const&, std::string_view argument);

// searching.cc
answer show_availability(turn const&, std::string_view argument);
answer show_first_free(turn const&, std::string_view argument);
answer show_timetable(turn const&, std::string_view argument);
answer show_stops(turn const&, std::string_view argument);
answer show_segment(turn const&, std::string_view argument);
answer show_fares(turn const&, std::string_view argument);
answer show_stations(turn const&, std::string_view argument);

// selling.cc
answer sell_line(turn const&, std::string_view argument);
answer sell_train(turn const&, std::string_view argument);

// elements.cc
answer add_names(turn const&, std::string_view argument);
answer add_infant(turn const&, std::string_view argument);
answer add_contact(turn const&, std::string_view argument);
answer add_service(turn const&, std::string_view argument);
answer add_note(turn const&, std::string_view argument);
answer add_remark(turn const&, std::string_view argument);
answer set_time_limit(turn const&, std::string_view argument);
answer remove_elements(turn const&, std::string_view argument);
answer remove_people(turn const&, std::string_view argument);
answer split_people(turn const&, std::string_view argument);
answer reconfirm(turn const&, std::string_view argument);

// products.cc
answer choose_product(turn const&, std::string_view argument);
answer choose_passenger_type(turn const&, std::string_view argument);
answer add_extra(turn const&, std::string_view argument);
answer set_promo_code(turn const&, std::string_view argument);

// changing.cc
// Whether trains and extras can be entered: into a new booking, or as a change of the office's own.
asked<void> check_changeable(turn const&);
answer choose_tickets(turn const&, std::string_view argument);
answer reissue(turn const&, std::string_view argument);

// ending.cc
answer end_transaction(turn const&, std::string_view argument);
answer ignore(turn const&, std::string_view argument);

// retrieving.cc
answer retrieve(turn const&, std::string_view argument);
answer find_by_remark(turn const&, std::string_view argument);
answer show_ticket(turn const&, std::string_view argument);

// ticketing.cc
answer price(turn const&, std::string_view argument);
answer choose_fare(turn const&, std::string_view argument);
answer issue_tickets(turn const&, std::string_view argument);
answer cancel_booking(turn const&, std::string_view argument);
answer refund(turn const&, std::string_view argument);
answer void_tickets(turn const&, std::string_view argument);

// queues.cc
answer count_queues(turn const&, std::string_view argument);
answer begin_queue(turn const&, std::string_view argument);
answer show_queued(turn const&, std::string_view argument);
answer put_back(turn const&, std::string_view argument);
answer take_next(turn const&, std::string_view argument);
answer send_to_queue(turn const&, std::string_view argument);

// tools.cc
answer show_balance(turn const&, std::string_view argument);
answer show_sales(turn const&, std::string_view argument);
answer show_date(turn const&, std::string_view argument);
answer show_time(turn const&, std::string_view argument);
answer calculate(turn const&, std::string_view argument);
answer help(turn const&, std::string_view argument);
answer set_key(turn const&, std::string_view argument);

}  // namespace chepiao::host
