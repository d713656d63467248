#include <algorithm>
#include <chrono>
#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include "retail/order_notices/email_draft.h"
#include "retail/order_notices/order_words.h"
#include "sales/command/expected_times.h"
#include "sales/event/tender_names.h"
#include "sales/journeys/leg_title.h"
#include "sales/live_catalog/offset_at.h"

// The text message about a booking. It is all that its reader may get, so it has the figures, and
// they come first in case a provider cuts it short.

namespace chepiao::booking_mail {
namespace {

constexpr auto kTextedSeatsMax = std::size_t{6};
constexpr auto kTextedTrainsMax = std::size_t{3};

bool has_news_of(draft const& d, letter_kind kind, ticket_route const& route) {
  return std::ranges::count(trains_in(d.update, kind), route.current(), &ticket_route::current) > 0;
}

// The text names the day of the scheduled departure, so only another day needs its date.
std::string time_in_text(draft const& d, leg_facts const& leg, leg_end const& end, instant at) {
  using std::chrono::days;
  auto const offset = at == end.at ? end.utc_offset : offset_at(d.schedule, end, at);
  return floor<days>(at + offset) == floor<days>(leg.from.at + leg.from.utc_offset)
             ? clock_time(at, offset)
             : short_time(at, offset, d.in);
}

std::string expected_time_text(draft const& d, ticket_route const& route) {
  auto const& leg = route.current();
  auto const shift = route.status.departure_shift();
  auto const values = [&](seconds by, leg_end const& end, instant at) {
    return text_map{{"delay", local_duration(std::chrono::abs(by), d.in)},
                    {"time", time_in_text(d, leg, end, at)}};
  };
  // Whoever is on board wants to know when it arrives.
  if (shift == seconds{0} || expected_departure(route) <= d.update.news.front().at) {
    auto const delay = route.status.arrival_delay;
    return delay > seconds{0}
               ? d.say("sms.arrives_late", values(delay, leg.to, expected_arrival(route)))
               : d.say("email.news.on_time");
  }
  return d.say(shift > seconds{0} ? "sms.leaves_late" : "sms.leaves_early",
               values(shift, leg.from, expected_departure(route)));
}

std::string new_times_text(draft const& d, leg_facts const& leg) {
  return d.say("sms.times", {{"departs", time_in_text(d, leg, leg.from, leg.from.at)},
                             {"arrives", time_in_text(d, leg, leg.to, leg.to.at)}});
}

// Empty if none has changed, or too many for a text.
std::string new_seats_text(draft const& d, leg_facts const& leg) {
  auto seats = std::vector<std::string>{};
  for (auto const& news : d.update.news) {
    auto const& order = d.update.order(news.order);
    for (auto const& each : news.former_seats) {
      auto const& ticket = order.tickets.at(each.ticket);
      if (ticket.place == ticket_place::seat && order.routes.at(each.ticket).current() == leg) {
        seats.push_back(seat_name(d, ticket, leg));
      }
    }
  }
  return seats.size() > kTextedSeatsMax ? "" : local_list(seats, d.in);
}

// What has changed about one train. `is_named` if it is the one that the headline is about.
std::vector<std::string> figures_of(draft const& d, ticket_route const& route, bool is_named) {
  auto const& first = d.update.news.front();
  auto const& leg = route.current();
  auto const& status = route.status;
  auto const is_to_board = is_named && (first.is_sale() || first.job || first.is_swap ||
                                        first.kind == letter_kind::departure_reminder ||
                                        first.kind == letter_kind::running_again);
  auto const is_retimed = !first.is_swap && has_news_of(d, letter_kind::schedule_changed, route);
  // A delay that is too small to be news itself can still break a connection.
  auto const is_late_feeder =
      first.kind == letter_kind::connection_missed && status.arrival_delay > seconds{0} &&
      (first.departure == leg.departure || expected_arrival(route) > first.at);
  auto const has_new_platform = has_news_of(d, letter_kind::platform_changed, route);
  auto const platform = [&](std::string const& name) {
    return d.on(leg)("email.itinerary.platform", {{"platform", name}});
  };
  auto out = std::vector<std::string>{};
  if (first.job && is_named) {
    auto const until = d.update.order(first.order).expires_at;
    out.push_back(
        d.say(d.can_pay_online() ? "sms.pay_by" : "sms.pay_at_counter_by",
              {{"time", short_time(until, offset_at(d.schedule, leg.from, until), d.in)}}));
  }
  // With a delay, the expected time follows instead.
  if (is_retimed && status.departure_shift() == seconds{0}) out.push_back(new_times_text(d, leg));
  out.push_back(new_seats_text(d, leg));
  if (has_news_of(d, letter_kind::train_delayed, route) || is_late_feeder ||
      ((is_to_board || is_retimed) && status.departure_shift() != seconds{0})) {
    out.push_back(expected_time_text(d, route));
  }
  if ((has_new_platform || is_to_board) && !status.departure_platform.empty()) {
    out.push_back(d.say("sms.leaves_from", {{"platform", platform(status.departure_platform)}}));
  }
  if (has_new_platform && !status.arrival_platform.empty()) {
    out.push_back(d.say("sms.arrives_at", {{"platform", platform(status.arrival_platform)}}));
  }
  std::erase(out, "");
  return out;
}

// What the reader can do, or gets back. Empty if the headline says it all.
std::string next_step_text(draft const& d) {
  auto const& first = d.update.news.front();
  if (first.kind == letter_kind::not_running && first.is_kept) return d.say("sms.choose");
  auto at_counter = minor_units{};
  for (auto const& each : d.update.split) {
    if (each.source.method == payment_method::counter &&
        !is_account_tender(each.source.tender.code)) {
      at_counter += each.amount;
    }
  }
  if (at_counter > minor_units{} && d.update.is_due_at_counter) {
    return d.say("sms.collect_refund", {{"amount", d.money(at_counter)}});
  }
  auto const amount = returned_by(d.update);
  if (first.kind != letter_kind::train_cancelled || amount == minor_units{}) return "";
  // After a reversal less is sent, which only the booking's page has room to explain.
  return d.update.reversed > minor_units{} ? d.say("sms.refunded_rest")
                                           : d.say("sms.refunded", {{"amount", d.money(amount)}});
}

std::string as_sentences(draft const& d, std::vector<std::string> const& parts) {
  return fmt::format("{}", fmt::join(parts, d.in == language::zh ? "，" : ". "));
}

// Such as the late train that is the cause of a missed connection.
void add_other_trains(draft const& d, leg_facts const& named, std::vector<std::string>& parts) {
  auto told = std::vector{named};
  for (auto const& journey : d.update.booking.journeys) {
    for (auto const& each : journey.legs) {
      auto const& leg = each.route.current();
      if (told.size() == kTextedTrainsMax || std::ranges::count(told, leg) > 0) continue;
      auto const figures = figures_of(d, each.route, false);
      if (figures.empty()) continue;
      told.push_back(leg);
      parts.push_back(d.say("sms.other_service", {{"service", leg_title(d.schedule, leg)},
                                                  {"news", as_sentences(d, figures)}}));
    }
  }
}

}  // namespace

void write_as_text(outbound::letter& message, draft const& d, std::string const& link) {
  auto const& first = d.update.news.front();
  auto const named = trains_in(d.update, first.kind);
  auto parts = named.empty() ? std::vector<std::string>{} : figures_of(d, named.front(), true);
  // The figures of a delay need no heading.
  if (parts.empty() || first.kind != letter_kind::train_delayed) {
    parts.insert(parts.begin(), headline_for(d, first).subject);
  }
  if (auto step = next_step_text(d); !step.empty()) parts.push_back(std::move(step));
  if (!named.empty()) add_other_trains(d, named.front().current(), parts);
  auto values = text_map{{"news", as_sentences(d, parts)}, {"reference", d.reference()}};
  message.facts[outbound::kHeadlineFact] = values["news"];
  if (!named.empty()) {
    auto const journey = short_journey(d.schedule, named.front().current(), d.in);
    message.facts[outbound::kJourneyFact] = values["journey"] =
        named.size() > 1 ? d.say("sms.and_more", {{"journey", journey}}) : journey;
  }
  message.content = {
      .subject = d.say(named.empty() ? "email.subject.plain" : "sms.journey", values),
      .blocks = {{.style = block_style::button, .text = {}, .detail = link}}};
}

}  // namespace chepiao::booking_mail
