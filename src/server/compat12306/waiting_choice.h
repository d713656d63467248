#pragma once

#include <optional>
#include <string>
#include <vector>

#include "server/compat12306/chosen_trains.h"
#include "server/compat12306/desk.h"

namespace chepiao::api::wire12306 {

// The trains that somebody chose to wait for. Nothing is kept of it here: it travels in a cookie,
// with a number of its own, so that the same choice confirmed twice is one order.
struct waiting_choice {
  std::string number;
  std::vector<chosen_train> trains;  // at least one
};

// Those in the text: secretList or plans.
std::vector<chosen_train> trains_in(desk const&, std::string_view text);

// What the cookie says; nothing where it says nothing that still holds.
std::optional<waiting_choice> choice_of(desk const&, asked const&);
// A new one. A cookie has room for the first 20 trains; clients name further ones when they
// confirm. Requires one.
void set_choice(http::response&, desk const&, std::vector<chosen_train>);

}  // namespace chepiao::api::wire12306
