#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "catalog/timetable/timetable.h"
#include "platform/base/ids.h"
#include "sales/event/event.h"

namespace chepiao::api {

// What of the timetable stands in nearly every answer, as ready-made pieces of JSON. Immutable.
class wire_names {
 public:
  explicit wire_names(timetable const&);

  // {"code":"BJP","name":"北京","name_en":"Beijing"}
  std::string_view station(station_id) const;
  // "class":"second","name":"二等座","name_en":"Second class"
  std::string_view place_class(place_class_id) const;
  // "service":"D48/D49","numbers":["D48","D49"],"kind":"D","mode":"rail"
  std::string_view service(service_id) const;
  // The number as shown, quoted: "D48/D49". A withdrawn service shows its key.
  std::string_view service_title(service_id) const;
  // Appends ,"mode":"bus", and its title, line and carrier if it has them. Also for a withdrawn
  // service.
  void append_mode_and_line(std::string&, service_id) const;
  // ,"address":"…","directions":"…", as far as it has them.
  std::string_view station_details(station_id) const;

 private:
  std::vector<std::string> stations_;
  std::vector<std::string> station_details_;
  std::vector<std::string> lines_;  // by service
  std::vector<std::string> classes_;
  std::vector<std::string> services_;
  std::vector<std::string> titles_;
  std::vector<transport_mode> modes_;  // by service, and a last one for unknown ids
};

constexpr std::string_view text_of(seat_position position) {
  switch (position) {
    case seat_position::window:
      return "window";
    case seat_position::middle:
      return "middle";
    case seat_position::aisle:
      return "aisle";
    case seat_position::lower_berth:
      return "lower_berth";
    case seat_position::middle_berth:
      return "middle_berth";
    case seat_position::upper_berth:
      return "upper_berth";
    case seat_position::other:
      return "other";
  }
  return "other";
}

constexpr std::string_view text_of(passenger_type type) {
  switch (type) {
    case passenger_type::adult:
      return "adult";
    case passenger_type::child:
      return "child";
    case passenger_type::student:
      return "student";
    case passenger_type::disabled:
      return "disabled";
  }
  return "adult";
}

constexpr std::string_view text_of(ticket_place place) {
  switch (place) {
    case ticket_place::seat:
    case ticket_place::vacated:
      return "seat";
    case ticket_place::standing:
      return "standing";
    case ticket_place::lap:
      return "lap";
    case ticket_place::none:
      return "none";
  }
  return "none";
}

}  // namespace chepiao::api
