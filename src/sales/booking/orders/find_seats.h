#pragma once

#include <bitset>
#include <cstddef>

#include <boost/container/small_vector.hpp>
#include <boost/container/static_vector.hpp>

#include "platform/base/ids.h"
#include "platform/base/result.h"
#include "sales/booking/orders/check_leg.h"
#include "sales/booking/sale.h"
#include "sales/command/command.h"
#include "sales/inventory/relay.h"
#include "sales/offer/extra_seats.h"
#include "sales/offer/quota_question.h"

namespace chepiao {

// Who needs a place on a leg, in order.
struct place_seekers {
  std::size_t people = 1;
  std::bitset<kPartyMax> children{};
  quota_question quota{};
  boost::container::small_vector<product const*, 8> extras{};  // see seat_chooser::holders
};

// A part of a leg on which nobody changes seats. The n-th seat is for the n-th of those who need a
// place; for whom there is none stands.
struct leg_part {
  stretch stops;
  chosen_seats seats;
};
using leg_parts = boost::container::static_vector<leg_part, kRelayPartsMax>;

// Places on the leg: the seats that are named, or as the sale's policy chooses, with regard to the
// wish, and together when possible. Where there are none all the way: seats that are changed on the
// way, then places to stand, as far as that is asked for. Refusals: invalid_field (not one name for
// each), unknown_seat, seat_taken, seat_kept_for_extra, sold_out, wish_not_met, not_admitted.
result<leg_parts> find_seats(
    sale const&, leg_place const&, leg_request const&, place_seekers const&, leg_field);

}  // namespace chepiao
