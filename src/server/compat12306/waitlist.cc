#include <algorithm>
#include <array>
#include <charconv>
#include <expected>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "platform/text/ascii.h"
#include "server/common/caller.h"
#include "server/compat12306/endpoints.h"
#include "server/compat12306/party.h"
#include "server/compat12306/pass_code.h"
#include "server/compat12306/told.h"
#include "server/compat12306/waiting_choice.h"
#include "server/compat12306/wanted_places.h"

// Waiting for seats that are sold out, as clients of 2019 and of 2025 ask for it.

namespace chepiao::api::wire12306 {
namespace {

namespace json = boost::json;

constexpr auto kNothingChosen = std::string_view{"请重新选择候补车次"};
constexpr auto kWrongPassengers = std::string_view{"乘客信息不正确，请重新选择乘客"};

// Minutes before getting on until which one may wait: those of POST /api/v1/waitlist.
constexpr auto kCutOffs =
    std::to_array<int>({20, 60, 120, 180, 360, 720, 1440, 2880, 4320, 5760, 7200, 8640, 10'080});
constexpr auto kUsualCutOff = seconds{6 * 3600};

std::string cut_off_text(int minutes) {
  constexpr auto kHour = 60;
  constexpr auto kDay = 24 * kHour;
  return minutes < kHour  ? fmt::format("{}min", minutes)
         : minutes < kDay ? fmt::format("{}h", minutes / kHour)
                          : fmt::format("{}d", minutes / kDay);
}

http::response not_waiting(std::string_view why) {
  return failed(why, json::object{{"flag", false}, {"isAsync", false}, {"msg", why}});
}

// "2026-11-30T09:00:00+08:00", by the clock of the station where one gets on; so much earlier.
std::string boarding_text(timetable const& schedule,
                          ticket_stretch const& way,
                          seconds earlier = seconds{0}) {
  auto const& run = *schedule.find(way.departure.service);
  auto const at = schedule.departs_at(run, way.departure.day, way.from) - earlier;
  return to_rfc3339(at, schedule.utc_offset(run.calls[std::to_underlying(way.from)].at, at));
}
constexpr auto kDateChars = std::size_t{10};  // 2026-11-30
constexpr auto kClockAt = std::size_t{11};    // 09:00
constexpr auto kOffsetAt = std::size_t{19};   // +08:00

// "2026-11-30#06#00", by the clock where the best liked train is boarded.
std::optional<std::string> end_in(desk const& d, std::string_view text, chosen_train const& best) {
  constexpr auto kPattern = std::string_view{"dddd-dd-dd#dd#dd"};
  auto const fits = std::ranges::equal(text, kPattern, [](char c, char wanted) {
    return wanted == 'd' ? is_digit(c) : c == wanted;
  });
  return fits ? std::optional{fmt::format("{}T{}:{}:00{}", text.substr(0, kDateChars),
                                          text.substr(11, 2), text.substr(14, 2),
                                          boarding_text(d.c.schedule, best.way).substr(kOffsetAt))}
              : std::nullopt;
}

// A number of minutes before getting on, or a moment.
void put_end(json::object& body, desk const& d, asked const& a, chosen_train const& best) {
  auto minutes = 0;
  auto const text = a["realize_limit_time_diff"];
  std::from_chars(text.data(), text.data() + text.size(), minutes);
  if (std::ranges::find(kCutOffs, minutes) != kCutOffs.end()) {
    body["cut_off"] = cut_off_text(minutes);
  } else if (auto end = end_in(d, a["jzParam"], best)) {
    body["ends_at"] = *std::move(end);
  }
}

json::array wishes_of(desk const& d, asked const& a, std::vector<chosen_train> const& trains) {
  auto out = json::array{};
  for (auto const& each : trains) {
    auto const places = places_lettered(d.c, each.way, each.seat);
    if (!places) {
      continue;
    }
    auto const& run = *d.c.schedule.find(each.way.departure.service);
    auto const code = [&](stop_index at) {
      return d.c.schedule.find(run.calls[std::to_underlying(at)].at)->code;
    };
    auto const stands = places->wants_stand || (places->may_stand && a["if_receive_wseat"] == "Y");
    out.push_back(json::object{{"departure_id", to_text(each.way.departure)},
                               {"from", code(each.way.from)},
                               {"to", code(each.way.to)},
                               {"class", places->place_class},
                               {"standing", stands}});
  }
  return out;
}

struct waiting_form {
  account_id account{};
  std::string number;
  std::vector<chosen_train> trains;
  std::vector<party_member> party;
};

std::expected<waiting_form, std::string> read_waiting_form(desk const& d, asked const& a) {
  auto const account = account_of(d.c.accounts, a.request());
  if (!account) {
    return std::unexpected{message_of(account.error().code)};
  }
  auto chosen = choice_of(d, a);
  if (!chosen) {
    return std::unexpected{std::string{kNothingChosen}};
  }
  auto party = waiting_party_in(a["passengerInfo"]);
  if (!party) {
    return std::unexpected{std::string{kWrongPassengers}};
  }
  auto& trains = chosen->trains;
  for (auto const& more : trains_in(d, a["plans"])) {
    if (trains.size() < kChosenMax && std::ranges::find(trains, more) == trains.end()) {
      trains.push_back(more);
    }
  }
  return waiting_form{.account = *account,
                      .number = std::move(chosen->number),
                      .trains = std::move(trains),
                      .party = *std::move(party)};
}

void tell_waiting(reply_to const& reply, inner_answer const& got) {
  if (!got.is_good()) {
    return reply->respond(not_waiting(message_of(got.text("code"), got.text("detail_zh"))));
  }
  auto answer = told(json::object{{"flag", true}, {"isAsync", true}});
  set_cookie(answer, "awaited", got.text("order_id"), "/otn");
  reply->respond(std::move(answer));
}

std::string info_of(int waiting) {
  return fmt::format("当前{}个订单在候补", waiting);
}

// "1": few wait, "2", "3": many.
std::string_view level_of(int waiting) {
  constexpr auto kFew = 10;
  constexpr auto kMany = 100;
  return waiting < kFew ? "1" : waiting < kMany ? "2" : "3";
}

// Tells of the first of the chosen trains and how many orders wait for such seats of it.
template <typename Tell>
void count_waiting(desk const& d,
                   asked const& a,
                   std::vector<chosen_train> const& trains,
                   reply_to reply,
                   Tell tell) {
  auto const places =
      trains.empty() ? std::nullopt : places_lettered(d.c, trains.front().way, trains.front().seat);
  if (!places) {
    return reply->respond(not_waiting(kNothingChosen));
  }
  d.v1(a.request(),
       {.operation = "GET /api/v1/departures/{id}/seats",
        .captures = {to_text(trains.front().way.departure)},
        .query = {{"class", std::string{places->place_class}}}},
       [&d, reply, first = trains.front(), tell](inner_answer const& got) {
         if (!got.is_good()) {
           return reply->respond(got.raw);
         }
         auto const waiting = got.body.at("waiting").to_number<int>();
         auto const& run = *d.c.schedule.find(first.way.departure.service);
         reply->respond(tell(first, run, waiting));
       });
}

}  // namespace

// Nobody shows a face here.
void check_face(desk const& d, asked const& a, reply_to reply) {
  if (auto const account = account_of(d.c.accounts, a.request()); !account) {
    return reply->respond(refused(account.error()));
  }
  reply->respond(told(json::object{{"login_flag", true},
                                   {"face_flag", true},
                                   {"face_check_code", "0"},
                                   {"is_show_qrcode", false}}));
}

void choose_waiting(desk const& d, asked const& a, reply_to reply) {
  if (auto const account = account_of(d.c.accounts, a.request()); !account) {
    return reply->respond(refused(account.error()));
  }
  auto trains = trains_in(d, a["secretList"]);
  if (trains.empty()) {
    return reply->respond(not_waiting(kNothingChosen));
  }
  auto answer = told(json::object{{"flag", true}});
  set_choice(answer, d, std::move(trains));
  reply->respond(std::move(answer));
}

void waiting_times(desk const& d, asked const& a, reply_to reply) {
  auto const chosen = choice_of(d, a);
  if (!chosen) {
    return reply->respond(not_waiting(kNothingChosen));
  }
  auto last = std::string{};
  for (auto const& each : chosen->trains) {
    last = std::max(last, boarding_text(d.c.schedule, each.way, kUsualCutOff));
  }
  reply->respond(
      told(json::object{{"jzdhDateS", to_text(d.c.schedule.today(d.c.time.now()))},
                        {"jzdhDateE", last.substr(0, kDateChars)},
                        {"jzdhHourE", last.substr(kClockAt, 5)},
                        {"jzdhDiffSelect", json::array(kCutOffs.begin(), kCutOffs.end())},
                        {"result_code", "0"}}));
}

void confirm_waiting(desk const& d, asked const& a, reply_to reply) {
  auto form = read_waiting_form(d, a);
  if (!form) {
    return reply->respond(not_waiting(form.error()));
  }
  on_reader(d, std::move(reply), [&d, a, form = *std::move(form)](reply_to const& to) {
    auto people = passengers_of(d.c.accounts, form.account, form.party);
    if (!people) {
      return to->respond(not_waiting(kWrongPassengers));
    }
    auto body = json::object{{"wishes", wishes_of(d, a, form.trains)},
                             {"passengers", *std::move(people)},
                             {"added_trains", a["add_train_flag"] == "Y"}};
    put_end(body, d, a, form.trains.front());
    d.v1(a.request(),
         {.operation = "POST /api/v1/waitlist",
          .body = std::move(body),
          .key = form.number,
          .proof = proof_in(d, a)},
         [to](inner_answer const& got) { tell_waiting(to, got); });
  });
}

void ask_waiting(desk const& d, asked const& a, reply_to reply) {
  auto const id = std::string{a.cookie("awaited")};
  if (!parse_order_id(id)) {
    return reply->respond(not_waiting("没有候补订单"));
  }
  d.v1(a.request(), {.operation = "GET /api/v1/orders/{id}", .captures = {id}},
       [reply](inner_answer const& got) {
         reply->respond(got.is_good() ? told(json::object{{"flag", true},
                                                          {"status", 1},
                                                          {"isAsync", true},
                                                          {"waitTime", 0},
                                                          {"reserve_no", got.text("order_id")}})
                                      : got.raw);
       });
}

void waiting_chance(desk const& d, asked const& a, reply_to reply) {
  count_waiting(d, a, trains_in(d, a["successSecret"]), std::move(reply),
                [](chosen_train const&, service const& run, int waiting) {
                  return told(json::object{
                      {"flag", json::array{json::object{{"train_no", train_no_of(run.id)},
                                                        {"info", info_of(waiting)},
                                                        {"level", level_of(waiting)}}}}});
                });
}

void waiting_queue(desk const& d, asked const& a, reply_to reply) {
  auto const chosen = choice_of(d, a);
  count_waiting(
      d, a, chosen ? chosen->trains : std::vector<chosen_train>{}, std::move(reply),
      [](chosen_train const& of, service const& run, int waiting) {
        return told(json::object{
            {"queueNum", json::array{json::object{{"station_train_code", run.numbers.front()},
                                                  {"train_date", to_text(of.way.departure.day)},
                                                  {"seat_type_code", std::string(1, of.seat)},
                                                  {"queue_info", info_of(waiting)}}}}});
      });
}

}  // namespace chepiao::api::wire12306
