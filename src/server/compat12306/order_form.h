#pragma once

#include <expected>
#include <string>
#include <vector>

#include "server/compat12306/desk.h"
#include "server/compat12306/party.h"
#include "server/compat12306/tokens.h"
#include "server/compat12306/wanted_places.h"

namespace chepiao::api::wire12306 {

struct ordered_leg {
  ticket_stretch way;
  wanted_places places;
};

// What a form orders: one train, or several with changes between them.
struct order_form {
  account_id account{};
  std::vector<ordered_leg> legs;
  std::vector<party_member> party;
};

// What getQueueCount says. Orders are decided as they come, so nobody is ahead of anybody.
http::response told_queue(wanted_places const&);

// Sends it on as one order, or tells why the form could not be read.
void send_order(desk const&, asked const&, std::expected<order_form, std::string>, reply_to);

}  // namespace chepiao::api::wire12306
