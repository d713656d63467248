#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <boost/json.hpp>

#include "platform/text/scan.h"
#include "server/common/caller.h"
#include "server/compat12306/endpoints.h"
#include "server/compat12306/order_form.h"
#include "server/compat12306/told.h"
#include "server/compat12306/transfer_secret.h"

// A journey with a change of trains is one order: all its seats, or none.

namespace chepiao::api::wire12306 {
namespace {

namespace json = boost::json;

constexpr auto kNotThereNow = std::string_view{"车票信息已过期，请重新查询最新车票信息"};
constexpr auto kTrainsMin = std::size_t{2};

// The part at `at`, apart by `mark`; empty where there are fewer.
std::string_view part_at(std::string_view text, char mark, std::size_t at) {
  for (; at > 0; --at) {
    take_field(text, mark);
  }
  return take_field(text, mark);
}

std::optional<ordered_leg> leg_chosen(desk const& d,
                                      std::string_view token,
                                      std::string_view seat) {
  auto const way = stretch_in(d.c.accounts.signature(), d.c.schedule, token);
  auto const places = way && seat.size() == 1 ? places_lettered(d.c, *way, seat[0]) : std::nullopt;
  return places ? std::optional{ordered_leg{.way = *way, .places = *places}} : std::nullopt;
}

// The trains stand in the cookie, their seats in oldPassengerStr: "G1,O,二等座,20261130,BJP,WHN#".
std::expected<order_form, std::string> read_transfer(desk const& d, asked const& a) {
  auto const account = account_of(d.c.accounts, a.request());
  if (!account) {
    return std::unexpected{message_of(account.error().code)};
  }
  auto party = party_in(a["passengerTicketStr"]);
  if (!party) {
    return std::unexpected{std::string{"乘客信息不正确，请重新选择乘客"}};
  }
  auto out = order_form{.account = *account, .legs = {}, .party = *std::move(party)};
  auto tokens = a.cookie("chosen");
  auto seats = a["oldPassengerStr"];
  while (!tokens.empty()) {
    auto const leg =
        leg_chosen(d, take_field(tokens, '.'), part_at(take_field(seats, '#'), ',', 1));
    if (!leg) {
      return std::unexpected{std::string{kNotThereNow}};
    }
    out.legs.push_back(*leg);
  }
  return out.legs.size() < kTrainsMin
             ? std::expected<order_form, std::string>{std::unexpected{std::string{kNotThereNow}}}
             : out;
}

}  // namespace

void choose_transfer(desk const& d, asked const& a, reply_to reply) {
  if (auto const account = account_of(d.c.accounts, a.request()); !account) {
    return reply->respond(refused(account.error()));
  }
  auto const tokens = tokens_in_secret(a["secretStr"]);
  auto const is_known = [&](std::string const& token) {
    return stretch_in(d.c.accounts.signature(), d.c.schedule, token).has_value();
  };
  if (tokens.size() != kTrainsMin || !std::ranges::all_of(tokens, is_known)) {
    return reply->respond(failed(kNotThereNow));
  }
  auto answer = told("N");
  set_cookie(answer, "chosen", fmt::format("{}", fmt::join(tokens, ".")), "/otn");
  reply->respond(std::move(answer));
}

// dataStr has ten texts a train, apart by '|': the fourth is the seat's letter, the seventh the
// token. What the fullest train has left is told.
void count_transfer_queue(desk const& d, asked const& a, reply_to reply) {
  constexpr auto kSeatAt = std::size_t{3};
  constexpr auto kTokenAt = std::size_t{6};
  auto least = std::optional<wanted_places>{};
  for (auto rest = a["dataStr"]; !rest.empty();) {
    auto const train = take_field(rest, '#');
    auto const leg = leg_chosen(d, part_at(train, '|', kTokenAt), part_at(train, '|', kSeatAt));
    if (!leg) {
      return reply->respond(failed(kNotThereNow));
    }
    auto const& here = leg->places;
    if (!least || here.seats + here.standing < least->seats + least->standing) {
      least = here;
    }
  }
  reply->respond(least ? told_queue(*least) : failed(kNotThereNow));
}

void place_transfer(desk const& d, asked const& a, reply_to reply) {
  send_order(d, a, read_transfer(d, a), std::move(reply));
}

}  // namespace chepiao::api::wire12306
