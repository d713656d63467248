#include "server/v1/order_wish.h"

#include <utility>

#include "server/common/caller.h"
#include "server/common/guest_caller.h"
#include "server/v1/new_party.h"
#include "server/v1/promo_guesses.h"

namespace chepiao::api::v1 {
namespace {

passenger_ref passenger_at(new_order const& order,
                           std::vector<known_traveller> const& known,
                           std::size_t i) {
  return {.passenger = known[i].passenger,
          .document = known[i].document_key,
          .type = order.travellers[i].type,
          .on_lap = order.on_lap[i]};
}

}  // namespace

result<order_wish> read_order_wish(timetable const& schedule,
                                   sale_limits const& limits,
                                   identity const& people,
                                   http::request const& request) {
  auto const account = TRY(account_of(people, request));
  auto wish = order_wish{.account = account,
                         .order = TRY(read_new_order(schedule, limits, people, request)),
                         .by_guest = is_guest_caller(request.caller)};
  if (wish.order.promo_code) {
    wish.guesser = promo_guesses::guesser_of(account, request);
  }
  return wish;
}

std::string meaning_of(new_order const& order, std::vector<known_traveller> const& known) {
  auto text = std::string{};
  text.reserve(order.legs_meaning.size() + known.size() * kPassengerTextSize);
  text += order.legs_meaning;
  for (auto i = std::size_t{0}; i < known.size(); ++i) {
    append_digest_line(text, passenger_at(order, known, i));
  }
  if (order.accompanies) {
    text += "\nalong ";
    append_text(text, *order.accompanies);
  }
  if (order.promo_code) {
    text += "\npromo ";
    text += *order.promo_code;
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

sales::order_request order_request_of(order_wish&& wish,
                                      std::vector<known_traveller> const& known,
                                      order_id id) {
  auto request = sales::order_request{.order = id,
                                      .account = wish.account,
                                      .legs = std::move(wish.order.legs),
                                      .passengers = {},
                                      .accompanies = wish.order.accompanies};
  if (wish.order.promo_code) {
    request.promo = promo_claim{.code = *wish.order.promo_code, .by_guest = wish.by_guest};
  }
  request.passengers.reserve(known.size());
  for (auto i = std::size_t{0}; i < known.size(); ++i) {
    request.passengers.push_back(passenger_at(wish.order, known, i));
  }
  return request;
}

}  // namespace chepiao::api::v1
