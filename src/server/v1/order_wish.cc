#include "server/v1/order_wish.h"

#include <utility>

#include "platform/text/json_text.h"
#include "server/common/caller.h"

namespace chepiao::api::v1 {

result<order_wish> read_order_wish(timetable const& schedule,
                                   sale_limits const& limits,
                                   identity const& people,
                                   http::request const& request) {
  auto const account = TRY(account_of(people, request));
  return order_wish{.account = account,
                    .order = TRY(read_new_order(schedule, limits, people, request))};
}

// Passengers stand in the digest by their ids, so that the journal learns nothing about people.
std::string meaning_of(new_order const& order, std::vector<known_traveller> const& known) {
  constexpr auto kPassengerSize = std::size_t{36};
  auto text = std::string{};
  text.reserve(order.legs_meaning.size() + known.size() * kPassengerSize);
  text += order.legs_meaning;
  for (auto i = std::size_t{0}; i < known.size(); ++i) {
    text += '\n';
    append_hex(text, std::to_underlying(known[i].passenger));
    text += ' ';
    append_hex(text, std::to_underlying(known[i].document_key));
    text += ' ';
    append_number(text, std::to_underlying(order.travellers[i].type));
    text += order.on_lap[i] ? " lap" : "";
  }
  if (order.accompanies) {
    text += "\nalong ";
    append_text(text, *order.accompanies);
  }
  return text;
}

std::string subject_of(order_wish const& wish, std::string const& meaning) {
  auto out = std::string{"order "};
  append_hex(out, std::to_underlying(wish.account));
  out += ' ';
  out += meaning;
  return out;
}

hold_seats hold_of(order_wish const& wish, std::vector<known_traveller> const& known, order_id id) {
  auto asked = hold_seats{.order = id,
                          .account = wish.account,
                          .legs = wish.order.legs,
                          .passengers = {},
                          .channel = sales_channel::web,
                          .accompanies = wish.order.accompanies};
  for (auto i = std::size_t{0}; i < known.size(); ++i) {
    asked.passengers.push_back({.passenger = known[i].passenger,
                                .document = known[i].document_key,
                                .type = wish.order.travellers[i].type,
                                .on_lap = wish.order.on_lap[i]});
  }
  return asked;
}

}  // namespace chepiao::api::v1
