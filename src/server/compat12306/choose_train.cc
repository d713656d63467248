#include <algorithm>
#include <string>
#include <utility>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "server/common/caller.h"
#include "server/compat12306/endpoints.h"
#include "server/compat12306/order_form.h"
#include "server/compat12306/pass_code.h"
#include "server/compat12306/seat_codes.h"
#include "server/compat12306/told.h"

// From a row of left tickets to the form that orders it. Nothing is kept here: what was chosen
// travels in a cookie and in the form.

namespace chepiao::api::wire12306 {
namespace {

namespace json = boost::json;

constexpr auto kExpired = std::string_view{"车票信息已过期，请重新查询最新车票信息"};
constexpr auto kNotReadable = std::string_view{"乘客信息不正确，请重新选择乘客"};

std::string random_hex(rng& chance) {
  auto out = std::string{};
  append_hex(out, chance.next_u64());
  append_hex(out, chance.next_u64());
  return out;
}

// Clients make JSON of it by other quotes, and find its end by the first "'}".
std::string script_object(json::object const& what) {
  auto text = json::serialize(what);
  std::ranges::replace(text, '"', '\'');
  return text;
}

// What would end a text of the script stands in no name that clients need.
std::string plain(std::string_view name) {
  auto out = std::string{name};
  std::erase_if(out, [](char c) { return std::string_view{"'\"\\{}<>"}.contains(c); });
  return out;
}

struct named_stretch {
  service const& run;
  station const& from;
  station const& to;
};

named_stretch named(timetable const& schedule, ticket_stretch const& way) {
  auto const& run = *schedule.find(way.departure.service);
  auto const at = [&](stop_index stop) -> station const& {
    return *schedule.find(run.calls[std::to_underlying(stop)].at);
  };
  return {.run = run, .from = at(way.from), .to = at(way.to)};
}

json::object form_of(desk const& d, ticket_stretch const& way, std::string_view token) {
  auto const names = named(d.c.schedule, way);
  auto const query = json::object{{"train_no", train_no_of(names.run.id)},
                                  {"station_train_code", plain(names.run.numbers.front())},
                                  {"from_station", names.from.code},
                                  {"to_station", names.to.code},
                                  {"from_station_name", plain(names.from.name)},
                                  {"to_station_name", plain(names.to.name)},
                                  {"train_date", to_compact_text(way.departure.day)},
                                  {"purpose_codes", "00"},
                                  {"useMasterPool", true},
                                  {"ypInfoDetail", ""}};
  return {{"purpose_codes", "00"},
          {"key_check_isChange", random_hex(d.c.random)},
          {"leftTicketStr", token},
          {"isAsync", "1"},
          {"tour_flag", "dc"},
          {"maxTicketNum", std::to_string(d.c.limits.passengers_per_order_max)},
          {"queryLeftTicketRequestDTO", query},
          {"orderRequestDTO", nullptr},
          {"train_location", kTrainLocation}};  // the last one: some clients look for its end
}

json::object request_of(desk const& d, ticket_stretch const& way) {
  auto const names = named(d.c.schedule, way);
  auto const day = d.c.schedule.day_start(way.departure.day).time_since_epoch().count();
  return {{"train_no", train_no_of(names.run.id)},
          {"station_train_code", plain(names.run.numbers.front())},
          {"train_date", json::object{{"time", day}}},
          {"from_station_telecode", names.from.code},
          {"to_station_telecode", names.to.code}};
}

std::optional<ticket_stretch> stretch_of(desk const& d, std::string_view token) {
  return stretch_in(d.c.accounts.signature(), d.c.schedule, token);
}

// What somebody may choose of a class: seats by their letters, berths by how high they are.
struct place_choice {
  std::string seats = {};  // the class's own letter, where its seats have some
  bool has_berths = false;
  bool has_middle = false;
};

place_choice choice_of(desk const& d, ticket_stretch const& way, char letter) {
  auto out = place_choice{};
  auto const places = places_lettered(d.c, way, letter);
  if (!places || places->gets_stand()) {
    return out;
  }
  for (auto const& each : places->all->seats) {
    auto const is_middle = each.position == seat_position::middle_berth;
    auto const is_berth = is_middle || each.position == seat_position::lower_berth ||
                          each.position == seat_position::upper_berth;
    auto const last = each.label.empty() ? char{0} : each.label.back();
    out.has_middle = out.has_middle || is_middle;
    out.has_berths = out.has_berths || is_berth;
    if (!is_berth && last >= 'A' && last <= 'Z') {
      out.seats = letter;
    }
  }
  return out;
}

json::object checked(place_choice const& choice, std::string_view wait_ms, bool has_pass_code) {
  return {{"canChooseBeds", choice.has_berths ? "Y" : "N"},
          {"canChooseSeats", choice.seats.empty() ? "N" : "Y"},
          {"choose_Seats", choice.seats},
          {"isCanChooseMid", choice.has_middle ? "Y" : "N"},
          {"ifShowPassCodeTime", wait_ms},
          {"submitStatus", true},
          {"smokeStr", ""},
          {"ifShowPassCode", has_pass_code ? "Y" : "N"}};
}

http::response not_checked() {
  return told(
      json::object{{"submitStatus", false}, {"errMsg", kNotReadable}, {"checkSeatNum", true}});
}

// Answers with tell(train, seat letter) where who asks knows all these people, and the train was
// offered here.
template <typename Tell>
void check_form(desk const& d, asked const& a, std::string_view train, reply_to reply, Tell tell) {
  auto const account = account_of(d.c.accounts, a.request());
  if (!account) {
    return reply->respond(refused(account.error()));
  }
  auto const way = stretch_of(d, train);
  if (!way) {
    return reply->respond(failed(kExpired));
  }
  auto party = party_in(a["passengerTicketStr"]);
  if (!party) {
    return reply->respond(not_checked());
  }
  on_reader(d, std::move(reply),
            [&d, account = *account, way = *way, party = *std::move(party),
             tell = std::move(tell)](reply_to const& to) {
              auto const seat = party.front().seat;  // none for a journey with a change
              if (!passengers_of(d.c.accounts, account, party)) {
                to->respond(not_checked());
              } else if (seat != 0 && !places_lettered(d.c, way, seat)) {
                to->respond(told(json::object{{"submitStatus", false}, {"errMsg", kNoSuchClass}}));
              } else {
                to->respond(tell(way, seat));
              }
            });
}

}  // namespace

void choose_train(desk const& d, asked const& a, reply_to reply) {
  if (auto const account = account_of(d.c.accounts, a.request()); !account) {
    return reply->respond(refused(account.error()));
  }
  if (!stretch_of(d, a["secretStr"])) {
    return reply->respond(failed(kExpired));
  }
  auto answer = told(speaks_old_dialect(d, a) ? "N" : "0");
  set_cookie(answer, "chosen", a["secretStr"], "/otn");
  reply->respond(std::move(answer));
}

void order_page(desk const& d, asked const& a, reply_to reply) {
  auto const chosen = a.cookie("chosen");
  auto const token = chosen.substr(0, chosen.find('.'));  // the first one, where there is a change
  auto const way = stretch_of(d, token);
  if (!way) {
    return reply->respond(html("<html><body>系统忙，请稍后重试</body></html>"));
  }
  reply->respond(
      html(fmt::format("<!DOCTYPE html>\n<html><head><meta charset=\"utf-8\"><script>\n"
                       "var globalRepeatSubmitToken = '{}';\n"
                       "var if_check_slide_passcode='0';\n"
                       "var ticketInfoForPassengerForm={};\n"
                       "var orderRequestDTO={};\n"
                       "</script></head><body></body></html>\n",
                       random_hex(d.c.random), script_object(form_of(d, *way, token)),
                       script_object(request_of(d, *way)))));
}

void check_order(desk const& d, asked const& a, reply_to reply) {
  auto const chosen = a.cookie("chosen");
  auto const first = chosen.substr(0, chosen.find('.'));
  // With a change of trains nobody chooses: see send_order.
  auto const may_choose = first.size() == chosen.size();
  check_form(
      d, a, first, std::move(reply),
      [&d, may_choose, has_code = wants_pass_code(d, a)](ticket_stretch const& way, char seat) {
        return told(checked(may_choose ? choice_of(d, way, seat) : place_choice{}, "1", has_code));
      });
}

void choose_and_check(desk const& d, asked const& a, reply_to reply) {
  auto const train = std::string{a["secretStr"]};
  check_form(d, a, train, std::move(reply), [&d, train](ticket_stretch const&, char) {
    auto data = checked({}, "100", false);
    data["result"] = fmt::format("{}#{}#{}#1", kTrainLocation, random_hex(d.c.random), train);
    auto answer = told(std::move(data));
    set_cookie(answer, "chosen", train, "/otn");
    return answer;
  });
}

void count_queue(desk const& d, asked const& a, reply_to reply) {
  auto const way = stretch_of(d, a["leftTicket"]);
  auto const letter = a["seatType"];
  auto const left =
      way && letter.size() == 1 ? places_lettered(d.c, *way, letter[0]) : std::nullopt;
  if (!left) {
    return reply->respond(failed(way ? kNoSuchClass : kExpired));
  }
  reply->respond(told_queue(*left));
}

http::response told_queue(wanted_places const& left) {
  return told(json::object{{"count", "0"},
                           {"ticket", fmt::format("{},{}", left.seats, left.standing)},
                           {"op_2", "false"},
                           {"countT", "0"},
                           {"op_1", "false"}});
}

}  // namespace chepiao::api::wire12306
