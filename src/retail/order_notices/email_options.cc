#include <algorithm>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "retail/order_notices/email_draft.h"

namespace chepiao::booking_mail {
namespace {

// Empty if every train can be reached.
std::string unreachable_trains(draft const& d, party_journey const& journey) {
  auto trains = std::string{};
  for (auto const& leg : journey.legs) {
    if (leg.state == leg_state::missed || leg.state == leg_state::unreachable) {
      trains += (trains.empty() ? "" : d.say("、", ", ")) + d.train(leg.route.current());
    }
  }
  return trains;
}

std::string new_route_offer(draft const& d, std::span<journey_leg const> open) {
  auto refunded = minor_units{};
  for (auto const& leg : open) {
    for (auto const id : leg.tickets) {
      if (leg.state == leg_state::lost) {
        refunded += d.update.order(id.order).tickets.at(id.index).price;
      }
    }
  }
  return d.say("改乘{}至{}有余票的其他车次，席别不变，不收手续费。",
               "Take other trains from {} to {} in the same class, without a fee, while seats are "
               "available. ",
               d.station(open.front().route.current().from),
               d.station(open.back().route.current().to)) +
         (refunded == minor_units{} ? d.say("无需补差价。", "There is nothing more to pay.")
                                    : d.say("停运车次的 {0} 已退款，因此新行程最多需支付 {0}。",
                                            "We have refunded {0} for the cancelled train, so the "
                                            "new route costs at most {0}.",
                                            d.money(refunded)));
}

std::vector<passenger_id> party_of(party_journey const& journey) {
  auto out = std::vector<passenger_id>{};
  for (auto const& each : journey.passengers) {
    out.push_back(each.passenger);
  }
  return out;
}

std::string journey_name(draft const& d, party_journey const& journey) {
  return d.say("{}至{}", "{} to {}", d.station(journey.legs.front().route.current().from),
               d.station(journey.legs.back().route.current().to));
}

std::string broken_connection(draft const& d,
                              party_journey const& journey,
                              std::string const& trains) {
  auto const is_paid = d.update.first_order().status != order_status::reserved;
  if (auto const party = party_of(journey); d.has_others_than(party)) {
    return d.say("{}的换乘已无法衔接，将赶不上 {}。",
                 "The connection is broken for {}, who can no longer reach {}.", d.names(party),
                 trains) +
           (is_paid ? d.say("{}的这些车票尚未退票。",
                            " Those tickets for {} have not been refunded.", d.names(party))
                    : "");
  }
  return d.say("换乘已无法衔接，您将赶不上 {}。",
               "Your connection is broken: you can no longer reach {}.", trains) +
         (is_paid ? d.say("这些车票尚未退票。", " Those tickets have not been refunded.") : "");
}

// Why a journey that can still be made has offers. The email may be about something else.
std::string reasons_for_offers(draft const& d, party_journey const& journey) {
  auto out = std::string{};
  for (auto const& leg : journey.legs) {
    auto const& route = leg.route;
    auto const delay = std::max(route.status.departure_delay, route.status.arrival_delay);
    if (route.fee_free && delay > seconds{0}) {
      out += d.say("{} 预计晚点约{}。", "{} is expected to be about {} late. ",
                   d.train(route.current()), local_duration(delay, d.in));
    } else if (route.fee_free && route.changed) {
      out += d.say("{} 的运行时刻已调整。", "The schedule of {} has changed. ",
                   d.train(route.current()));
    }
  }
  return out;
}

std::string still_possible(draft const& d, party_journey const& journey) {
  if (auto const party = party_of(journey); d.has_others_than(party)) {
    return d.say("{0}仍可凭现有车票完成{1}的行程。如果该行程不再合适，也可以改乘或退票：",
                 "{0} can still travel from {1} with their current tickets. If that journey no "
                 "longer suits them:",
                 d.names(party), journey_name(d, journey));
  }
  return d.say("{}的行程仍可凭现有车票乘车。如果该行程不再合适，也可以改乘或退票：",
               "You can still travel from {} with your current tickets. If that journey no "
               "longer suits you:",
               journey_name(d, journey));
}

email_block options_card(draft const& d,
                         party_journey const& journey,
                         journey_remedies const& offers) {
  auto const open = std::span{journey.legs}.subspan(offers.first_open_leg);
  auto const& start = open.front().route.current().from;
  auto out = email_block{.style = block_style::card,
                         .text = d.say("{}的可选方案（{}）", "{}: options for {}",
                                       journey_name(d, journey), d.names(party_of(journey))),
                         .rows = {{d.say("改乘", "New route"), new_route_offer(d, open)}}};
  if (offers.refund_with_return && journey.first_broken_leg()) {
    out.rows.push_back({d.say("返程安排", "Your return"),
                        d.say("如果新路线赶不上返程，请先在订单页面免费改签返程。",
                              "If the new route arrives too late for it, move your return first, "
                              "free of charge, on your booking page.")});
  }
  // Beside a refund that is already made, an offer must not read as the sum of both.
  auto const is_extra =
      returned_by(d.update) > minor_units{} ||
      std::ranges::find(journey.legs, leg_state::lost, &journey_leg::state) != journey.legs.end();
  auto const proceeds = [&](refund_offer const& offer, std::string const& plain) {
    auto money =
        is_extra ? d.say("除已退款项外可另退 {}", "{} back on top of what we have already refunded",
                         d.money(offer.amount))
                 : plain;
    auto const rides = d.pass_rides_in(offer.tickets);
    if (rides == 0) {
      return money;
    }
    return d.say("乘车次数退回通票", "the {} back on your pass", rides == 1 ? "ride" : "rides") +
           (offer.amount == minor_units{} ? "" : d.say("，{}", " and {}", money));
  };
  if (auto const& offer = offers.refund) {
    auto const amount = proceeds(*offer, d.say("可退 {}", "{} back", d.money(offer->amount)));
    out.rows.push_back(
        {d.say("退票", "Refund"),
         d.say("退掉本段行程未使用的车票，{}，不收手续费。请在 {} 前办理。",
               "Give up the unused tickets of this journey and get {}, without a fee, until {}.",
               amount, d.time(start, offer->until))});
  }
  if (auto const& offer = offers.refund_with_return) {
    auto const amount = proceeds(*offer, d.say("共退 {}", "{} in all", d.money(offer->amount)));
    out.rows.push_back({d.say("不再出行", "Cancel the trip"),
                        d.say("连同返程及后续行程一并退票，{}，不收手续费。请在 {} 前办理。",
                              "Give up your return and later journeys as well and get {}, "
                              "without a fee, until {}.",
                              amount, d.time(start, offer->until))});
  }
  return out;
}

bool pays_money(std::optional<refund_offer> const& offer) {
  return offer && offer->amount > minor_units{};
}

}  // namespace

bool add_options(draft& d) {
  auto const has_just_chosen = d.update.kind() == letter_kind::order_ticketed ||
                               d.update.kind() == letter_kind::order_refunded;
  auto must_choose = false;
  auto has_refund = false;
  auto journeys = d.update.booking.journeys;
  std::ranges::stable_sort(journeys, {},
                           [](party_journey const& each) { return !each.first_broken_leg(); });
  for (auto const& journey : journeys) {
    if (auto const trains = unreachable_trains(d, journey); !trains.empty()) {
      d.add(broken_connection(d, journey, trains));
    }
    auto const& offers = journey.remedies;
    auto const is_broken = journey.first_broken_leg().has_value();
    if (!offers || offers->first_open_leg >= journey.legs.size() ||
        (has_just_chosen && (!is_broken || journey.is_lost()))) {
      continue;
    }
    if (!is_broken) {
      d.add(reasons_for_offers(d, journey) + still_possible(d, journey));
    }
    d.content.blocks.push_back(options_card(d, journey, *offers));
    must_choose = must_choose || is_broken;
    has_refund = has_refund || pays_money(offers->refund) || pays_money(offers->refund_with_return);
  }
  if (has_refund && returned_by(d.update) == minor_units{}) {
    d.add(refund_route(d), block_style::note);
  }
  return must_choose;
}

}  // namespace chepiao::booking_mail
