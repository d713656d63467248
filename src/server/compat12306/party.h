#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <boost/json/array.hpp>

#include "identity/accounts/identity.h"
#include "platform/base/ids.h"
#include "sales/event/event.h"

namespace chepiao::api::wire12306 {

// One entry of passengerTicketStr.
struct party_member {
  char seat = 0;  // letter; none for a journey with a change
  passenger_type type{};
  std::string token;  // allEncStr: who it is; names and numbers beside it are not looked at
};

// "O,0,1,name,1,1101***,138****,N,<allEncStr>", entries apart by '_'. Nothing for another shape, or
// more than anybody may take along.
std::optional<std::vector<party_member>> party_in(std::string_view passenger_ticket_str);

// The same of passengerInfo: "1#name#1#1101***#<allEncStr>;", entries apart by ';', without seats.
std::optional<std::vector<party_member>> waiting_party_in(std::string_view passenger_info);

// "1" adult, "2" child, "3" student, "4" disabled.
std::string_view digit_of(passenger_type);
std::optional<passenger_type> type_numbered(std::string_view digit);
// "1" resident's card, "B" passport, "C" and "G" permits, "H" residence.
std::string_view letter_of(document_type);
std::optional<document_type> document_lettered(std::string_view letter);

// The "passengers" of an order of /api/v1. Nothing when somebody is not known to the account. Reads
// identity's database: throws sql::error, corrupt_bytes.
std::optional<boost::json::array> passengers_of(identity const&,
                                                account_id,
                                                std::vector<party_member> const&);

}  // namespace chepiao::api::wire12306
