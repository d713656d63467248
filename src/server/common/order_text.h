#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "catalog/timetable/timetable.h"
#include "identity/accounts/identity.h"
#include "sales/command/reply.h"
#include "sales/read_model/order_view.h"
#include "server/common/wire_names.h"

namespace chepiao::api {

// An order as JSON: schema Order of openapi/chepiao.json. Throws sql::error.
struct order_text {
  timetable const& schedule;
  wire_names const& names;
  identity const& people;
  order_store& orders;
  bool names_are_masked = false;  // for who has no business with them

  std::string operator()(order_view const&) const;
  void append(std::string&, order_view const&) const;
  // The members of schema Passenger, without braces.
  void append_passenger_fields(std::string&, passenger_id, order_id booking, std::string_view type) const;
  // Whether the text can be made without reading a database.
  bool is_at_hand(order_view const&) const;
};

// How far an order is and what money it holds, without anybody's name.
std::string state_text(order_view const&);
std::string_view text_of(document_type);
// The first letter of each word: "M**** N****", "王*".
std::string masked_name(std::string_view);

// Nothing for somebody who was erased. One damaged row must not hide the order it belongs to: that
// is nothing, too. Throws sql::error.
std::optional<masked_traveller> readable(identity const&, passenger_id, order_id booking);

}  // namespace chepiao::api
