#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "catalog/timetable/timetable.h"
#include "platform/base/ids.h"
#include "platform/crypto/keyed_hash.h"

// What this wire's clients carry from one step to the next. Digits and letters a to f only: some
// clients decode them twice, some cut them at bars, commas and underscores.

namespace chepiao::api::wire12306 {

// A departure between two of its stops: secretStr, leftTicketStr.
struct ticket_stretch {
  departure_id departure;
  stop_index from{};
  stop_index to{};
  friend bool operator==(ticket_stretch const&, ticket_stretch const&) = default;
};
// Requires stops of the departure.
std::string token_of(keyed_hash const&, timetable const&, ticket_stretch const&);
// Nothing for what was not made here, or if the departure no longer calls at both stations.
std::optional<ticket_stretch> stretch_in(keyed_hash const&,
                                         timetable const&,
                                         std::string_view token);

// Somebody whom an account knows: allEncStr. Of no use to another account.
std::string token_of(keyed_hash const&, account_id, passenger_id);
std::optional<passenger_id> passenger_in(keyed_hash const&, account_id, std::string_view token);

// The number of a train that its passengers do not see: train_no, of 12 digits.
std::string train_no_of(service_id);
// Null: no such service.
service const* service_numbered(timetable const&, std::string_view train_no);

}  // namespace chepiao::api::wire12306
