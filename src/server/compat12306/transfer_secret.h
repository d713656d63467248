#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "server/compat12306/ticket_row.h"

namespace chepiao::api::wire12306 {

// One train of a journey with a change.
struct transfer_train {
  ticket_fields fields;
  std::string date;  // on which one gets on
  std::string from;  // names of the stations
  std::string to;
};

// What orders such a journey. Clients take it apart: base64 of 15 texts a train, apart by '#', with
// "#:::" between the trains. Percent-encoded, as they expect it.
std::string transfer_secret(std::vector<transfer_train> const&);

// The token of each train, see tokens.h; nothing for another form.
std::vector<std::string> tokens_in_secret(std::string_view secret);

}  // namespace chepiao::api::wire12306
