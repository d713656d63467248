#include "cli/watch/wire_waiting.h"

#include <fmt/format.h>

#include "platform/text/json_members.h"

namespace chepiao::upstream {
namespace {

namespace json = boost::json;
using trouble_kind = trouble::kind;

constexpr auto kBetweenAnswers = milliseconds{2'000};
constexpr auto kAnswersMax = 30;

or_trouble<void> agreed(or_trouble<json::value> const& answer, char const* name) {
  if (!answer) {
    return std::unexpected{answer.error()};
  }
  return stringified_at(*answer, name) == "true"
             ? or_trouble<void>{}
             : in_trouble(trouble_kind::refused, stringified_at(*answer, "msg"));
}

std::string waiting_people(order_wish const& wish) {
  auto out = std::string{};
  for (auto const& p : wish.people) {
    out += fmt::format("{}#{}#{}#{}#{};", p.ticket, p.name, p.document_kind, p.document, p.secret);
  }
  return out;
}

// "2026-11-30" and "06:00": until when it is worth waiting.
std::string end_text(json::value const& told) {
  auto hour = stringified_at(told, "jzdhHourE");
  if (auto const colon = hour.find(':'); colon != std::string::npos) {
    hour[colon] = '#';
  }
  return stringified_at(told, "jzdhDateE") + '#' + hour;
}

or_trouble<std::string> number_given(wire_session& with, patience& waiting) {
  for (auto i = 0; i < kAnswersMax && waiting.wait(i == 0 ? milliseconds{0} : kBetweenAnswers);
       ++i) {
    auto const answer = with.step("afterNate/queryQueue", {}, waiting);
    if (!answer) {
      continue;
    }
    if (auto number = stringified_at(*answer, "reserve_no"); !number.empty()) {
      return number;
    }
    if (stringified_at(*answer, "status") == "-1") {
      return in_trouble(trouble_kind::refused, stringified_at(*answer, "msg"));
    }
  }
  return in_trouble(trouble_kind::not_known);
}

waitlist_request read_waitlist_request(json::value const& listed) {
  auto out = waitlist_request{stringified_at(listed, "reserve_no"), {}, {}};
  for (auto const& each : array_at(listed, "needs")) {
    out.choices.push_back(
        {.leaves = stringified_at(each, "train_date") + ' ' + stringified_at(each, "start_time"),
         .train = stringified_at(each, "board_train_code"),
         .from = stringified_at(each, "from_station_name"),
         .to = stringified_at(each, "to_station_name")});
  }
  for (auto const& each : array_at(listed, "passengers")) {
    out.passengers.push_back(
        {stringified_at(each, "passenger_name"), stringified_at(each, "passenger_id_no")});
  }
  return out;
}

}  // namespace

or_trouble<std::string> join_waitlist(wire_session& with,
                                      order_wish const& wish,
                                      patience& waiting) {
  auto const letter = letter_for(*wish.seat, wish.train.number);
  auto const choice = fmt::format("{}#{}|", wish.train.secret, letter);
  if (auto seen =
          agreed(with.step("afterNate/chechFace", {{"secretList", choice}}, waiting), "face_flag");
      !seen) {
    return std::unexpected{std::move(seen).error()};
  }
  if (auto chosen = agreed(
          with.step("afterNate/submitOrderRequest", {{"secretList", choice}}, waiting), "flag");
      !chosen) {
    return std::unexpected{std::move(chosen).error()};
  }
  auto const times = with.step("afterNate/passengerInitApi", {}, waiting);
  if (!times) {
    return std::unexpected{times.error()};
  }
  auto const asked = agreed(with.step("afterNate/confirmHB",
                                      {{"passengerInfo", waiting_people(wish)},
                                       {"jzParam", end_text(*times)},
                                       {"hbTrain", fmt::format("{},{}#", wish.train.id, letter)},
                                       {"lkParam", ""}},
                                      waiting),
                            "flag");
  if (!asked) {
    return std::unexpected{asked.error()};
  }
  return number_given(with, waiting);
}

// Servers apply the dates to the day of travel, or to the day on which the request was made.
or_trouble<std::vector<waitlist_request>> waitlist_requests(wire_session& with,
                                                            service_day today,
                                                            service_day last_day,
                                                            patience& waiting) {
  auto const answer = with.step("afterNateOrder/queryUnHonourHOrder",
                                {{"page_no", "0"},
                                 {"query_start_date", to_text(oldest_order_day(with, today))},
                                 {"query_end_date", to_text(last_day)}},
                                waiting);
  if (!answer) {
    return std::unexpected{answer.error()};
  }
  auto out = std::vector<waitlist_request>{};
  for (auto const& each : array_at(*answer, "list")) {
    out.push_back(read_waitlist_request(each));
  }
  return out;
}

// One that is not paid yet is cancelled, a paid one given back.
or_trouble<void> leave_waitlist(wire_session& with, std::string const& number, patience& waiting) {
  auto cancelled = agreed(
      with.step("afterNateOrder/cancelNotComplete", {{"reserve_no", number}}, waiting), "flag");
  return cancelled || cancelled.error().what != trouble_kind::refused
             ? cancelled
             : agreed(with.step("afterNateOrder/reserveReturn", {{"sequence_no", number}}, waiting),
                      "flag");
}

}  // namespace chepiao::upstream
