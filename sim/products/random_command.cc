#include "sim/products/random_command.h"

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include <fmt/ranges.h>

#include "sim/demand.h"
#include "sim/railway.h"

namespace chepiao::sim::products {
namespace {

using maybe_command = std::optional<drawn_command>;

constexpr auto kBuyer = account_id{1};
constexpr auto kClerk = account_id{2};
constexpr auto kFares = std::array{"", "", "flex", "flex", "saver", "saver", "semi"};

auto const& pick(auto const& from, dice& random) {
  return from[random.below(from.size())];
}

payment_id draw_payment_id(dice& random) {
  auto const id = random.next_order();
  return {id.high, id.low};
}

std::optional<voucher_id> pick_voucher(model const& sales, dice& random) {
  auto ids = std::vector<voucher_id>{};
  for (auto const& [id, balance] : sales.vouchers()) {
    ids.insert(ids.end(), balance > 0 ? 5 : 1, id);
  }
  return ids.empty() ? std::nullopt : std::optional{pick(ids, random)};
}

std::string leg_text(leg_request const& leg) {
  return fmt::format(" {} {}-{} class {} '{}'{}", leg.departure, std::to_underlying(leg.from),
                     std::to_underlying(leg.to), std::to_underlying(leg.place_class), leg.product,
                     leg.seats.empty() ? "" : " named seats");
}

std::string extras_text(std::vector<extra_request> const& extras) {
  auto out = std::string{};
  for (auto const& each : extras) {
    out += fmt::format(" +{} {}", each.quantity, each.code);
  }
  return out;
}

class command_source {
 public:
  command_source(model const& sales, instant now, dice& random)
      : sales_{sales}, today_{day_of(now)}, random_{random} {}

  maybe_command any() {
    auto const roll = random_.below(104);
    return roll < 23    ? hold()
           : roll < 27  ? buy_card()
           : roll < 32  ? join()
           : roll < 42  ? pay()
           : roll < 47  ? notify_payment()
           : roll < 49  ? cancel()
           : roll < 64  ? refund()
           : roll < 67  ? refund_card()
           : roll < 83  ? change()
           : roll < 95  ? change_of_extras()
           : roll < 98  ? adjust_voucher()
           : roll < 100 ? disrupt()
           : roll < 102 ? void_any()
                        : return_any_fee();
  }

 private:
  std::optional<order_id> pick_order(auto const& fits) {
    auto ids = std::vector<order_id>{};
    for (auto const& [id, o] : sales_.orders()) {
      if (fits(o)) {
        ids.push_back(id);
      }
    }
    return ids.empty() ? std::nullopt : std::optional{pick(ids, random_)};
  }

  // Often of a booking that has been changed or has discounts, so that histories get long.
  std::optional<order_id> pick_ticketed() {
    auto const wants_history = random_.percent(50);
    return pick_order([&](sold_order const& o) {
      auto const is_wanted = [&](sold_ticket const& t) {
        return t.is_live && t.held.departure.day >= today_ &&
               (!wants_history || o.replaces || discounts_of(t.held) > 0);
      };
      return o.status == order_status::ticketed && std::ranges::any_of(o.tickets, is_wanted);
    });
  }

  // One live ticket, and perhaps others.
  std::vector<std::uint8_t> pick_tickets(sold_order const& o, bool of_one_leg) {
    auto live = std::vector<std::uint8_t>{};
    for (auto i = std::size_t{0}; i < o.tickets.size(); ++i) {
      if (o.tickets[i].is_live) {
        live.push_back(static_cast<std::uint8_t>(i));
      }
    }
    auto const first = pick(live, random_);
    auto const chance = 50 * random_.below(3);
    std::erase_if(live, [&](std::uint8_t i) {
      return i != first && (!random_.percent(chance) ||
                            (of_one_leg && o.tickets[i].held.leg != o.tickets[first].held.leg));
    });
    return live;
  }

  service_day draw_day() {
    auto const last = catalog::first_day() + (catalog::kDays - 1);
    return std::min(today_ + (random_.percent(75) ? 1 : 0) + (random_.percent(15) ? 1 : 0), last);
  }

  leg_request draw_leg() {
    auto const from = random_.below(kSegments);
    return {
        .departure = {service_id{static_cast<std::uint32_t>(random_.below(kServices))}, draw_day()},
        .from = static_cast<stop_index>(from),
        .to = static_cast<stop_index>(random_.between(from + 1, kSegments)),
        .place_class = static_cast<place_class_id>(random_.percent(80) ? 0 : 1),
        .seats = {},
        .product = pick(kFares, random_)};
  }

  leg_request way_back(leg_request const& out) {
    auto back = draw_leg();
    auto const goes_out = std::to_underlying(out.departure.service) < kServices / 2;
    back.departure.service =
        service_id{static_cast<std::uint32_t>(random_.below(2)) + (goes_out ? kServices / 2 : 0)};
    back.departure.day = std::max(back.departure.day, out.departure.day);
    back.from = static_cast<stop_index>(kSegments - std::to_underlying(out.to));
    back.to = static_cast<stop_index>(kSegments - std::to_underlying(out.from));
    back.product = random_.percent(70) ? out.product : back.product;
    return back;
  }

  // On the next train, from where the leg ends.
  leg_request onward_from(leg_request const& first) {
    auto next = first;
    next.departure.service = service_id{std::to_underlying(first.departure.service) + 1};
    next.from = first.to;
    next.to = stop_index{kSegments};
    next.product = pick(kFares, random_);
    return next;
  }

  void maybe_name_seats(leg_request& leg, std::size_t seated, std::uint64_t chance = 20) {
    auto const free = sales_.free_seats(leg.departure, leg.place_class, leg.from, leg.to);
    if (random_.percent(chance) && free.size() >= seated) {
      for (auto const& label : std::span{free}.last(seated)) {
        leg.seats.push_back({sales_.coach_of(leg.departure, leg.place_class).number, label});
      }
    }
  }

  std::vector<extra_request> draw_extras(std::uint64_t chance) {
    auto out = std::vector<extra_request>{};
    for (auto const* const code : {"bicycle", "luggage"}) {
      if (random_.percent(sales_.in_force().find(code) != nullptr ? chance : 3)) {
        out.push_back({.code = code,
                       .quantity = static_cast<std::uint8_t>(random_.percent(85) ? 1 : 2),
                       .legs = random_.percent(85) ? 3U : 1U});
      }
    }
    return out;
  }

  passenger_ref draw_person(bool may_be_child) {
    auto who = passenger_ref{.passenger = passenger_id{random_.next()},
                             .document = document_hash{random_.next()}};
    if (may_be_child && random_.percent(20)) {
      who.type = passenger_type::child;
    } else if (random_.percent(25)) {
      who.category = "senior";
    }
    return who;
  }

  std::vector<passenger_ref> draw_party() {
    auto party = std::vector{draw_person(false)};
    for (auto left = random_.percent(50) ? 0 : random_.between(1, kPassengersMax - 1); left > 0;
         --left) {
      party.push_back(draw_person(true));
    }
    return party;
  }

  std::optional<promo_claim> draw_promo() {
    return random_.percent(20) ? std::optional{promo_claim{pick(kPromos, random_).code}}
                               : std::nullopt;
  }

  void maybe_use_pass(passenger_ref& who) {
    auto const takes_refunded = random_.percent(10);
    auto const pass = pick_order([&](sold_order const& o) {
      return o.card && o.card->kind == product_kind::pass &&
             (takes_refunded || o.status == order_status::ticketed);
    });
    if (pass && random_.percent(30)) {
      who.passenger = sales_.order(*pass).card.value().holder;
      who.document = sales_.order(*pass).card.value().document;
      who.pass = pass;
    }
  }

  // Gives the party passes, laps and extras, and returns its description.
  std::string equip(std::vector<passenger_ref>& party) {
    maybe_use_pass(party.front());
    party.back().on_lap = party.back().type == passenger_type::child && random_.percent(40);
    auto text = std::string{};
    for (auto& who : party) {
      who.extras = draw_extras(18);
      text += fmt::format("; {}{}{}{}", who.type == passenger_type::child ? "child" : "adult",
                          who.on_lap ? " on a lap" : "", who.pass ? " with a pass" : "",
                          extras_text(who.extras));
    }
    return text;
  }

  maybe_command hold() {
    auto asked = hold_seats{.order = random_.next_order(),
                            .account = kBuyer,
                            .legs = {draw_leg()},
                            .passengers = draw_party(),
                            .promo = draw_promo(),
                            .is_dry_run = true};
    auto const first = asked.legs.front();
    if (random_.percent(35)) {
      asked.legs.push_back(way_back(first));
    } else if (std::to_underlying(first.departure.service) % 2 == 0 &&
               first.to < stop_index{kSegments} && random_.percent(60)) {
      asked.legs.push_back(onward_from(first));
    }
    auto const party = equip(asked.passengers);
    auto text = fmt::format("hold {} {}", asked.order, asked.promo ? asked.promo->code : "");
    for (auto& leg : asked.legs) {
      maybe_name_seats(leg, asked.passengers.size() - (asked.passengers.back().on_lap ? 1 : 0));
      text += leg_text(leg);
    }
    return drawn_command{std::move(asked), text + party};
  }

  maybe_command buy_card() {
    auto asked = order_card{.order = random_.next_order(), .account = kBuyer, .product = kGiftCard};
    if (random_.percent(65)) {
      asked.product = random_.percent(65) ? "rides" : "period";
      asked.holder = draw_person(false);
      asked.first_day = today_ + static_cast<int>(random_.below(2));
    }
    return drawn_command{asked, fmt::format("buy {} as {}", asked.product, asked.order)};
  }

  maybe_command join() {
    auto party = draw_party();
    auto const party_text = equip(party);
    for (auto& who : party) {
      for (auto& extra : who.extras) extra.legs = 1;
    }
    for (auto tries = 0; tries < 8; ++tries) {
      auto const leg = draw_leg();
      if (sales_.free_seats(leg.departure, leg.place_class, leg.from, leg.to).size() <
              party.size() ||
          random_.percent(3)) {
        auto const id = random_.next_order();
        return drawn_command{
            join_waitlist{.order = id,
                          .account = kBuyer,
                          .wishes = {{leg.departure, leg.from, leg.to, leg.place_class}},
                          .passengers = party,
                          .until = {.before = seconds{3600}},
                          .product = leg.product,
                          .promo = draw_promo()},
            fmt::format("waitlist {}{}{}", id, leg_text(leg), party_text)};
      }
    }
    return std::nullopt;
  }

  maybe_command pay() {
    auto const id = pick_order([](sold_order const& o) { return o.is_unpaid(); });
    return id ? maybe_command{draw_payment(sales_, *id, random_)} : std::nullopt;
  }

  // Often after the hold has expired.
  maybe_command notify_payment() {
    auto const id = pick_order([](sold_order const& o) { return o.open_payment.has_value(); });
    if (!id) return std::nullopt;
    auto const& begun = sales_.order(*id).open_payment.value();
    return drawn_command{
        take_payment{begun.payment, begun.amount, begun.money, chepiao::to_text(begun.payment)},
        fmt::format("the provider has the money for {}", *id)};
  }

  maybe_command cancel() {
    auto const id = pick_order(
        [](sold_order const& o) { return o.is_unpaid() || o.status == order_status::paid; });
    if (!id) return std::nullopt;
    return drawn_command{cancel_order{*id, kBuyer}, fmt::format("cancel {}", *id)};
  }

  drawn_command refund_of(order_id id, std::vector<std::uint8_t> const& tickets) {
    auto asked = refund_tickets{
        .order = id, .account = kBuyer, .tickets = tickets, .as_credit = random_.percent(25)};
    if (random_.percent(8)) {
      asked.waived = fee_waiver{.staff = kClerk};
    }
    return {asked, fmt::format("refund {} {}{}{}", id, tickets, asked.as_credit ? " as credit" : "",
                               asked.waived ? " waived" : "")};
  }

  maybe_command refund() {
    auto const id = pick_ticketed();
    return id ? maybe_command{refund_of(*id, pick_tickets(sales_.order(*id), false))}
              : std::nullopt;
  }

  maybe_command refund_card() {
    auto const id = pick_order([](sold_order const& o) { return o.card.has_value(); });
    return id ? maybe_command{refund_of(*id, {})} : std::nullopt;
  }

  maybe_command change() {
    auto const id = pick_ticketed();
    if (!id) return std::nullopt;
    auto asked = change_tickets{.order = *id,
                                .account = kBuyer,
                                .tickets = pick_tickets(sales_.order(*id), true),
                                .new_order = random_.next_order(),
                                .leg = draw_leg()};
    asked.channel = random_.percent(25) ? sales_channel::counter : sales_channel::web;
    auto const& old = sales_.order(*id).tickets[asked.tickets.front()].held;
    auto const wants_other_seats = random_.percent(12);
    if (wants_other_seats) {
      asked.leg = {old.departure, old.from, old.to, old.place_class, {}};
    } else if (random_.percent(75)) {
      auto const sibling = static_cast<std::uint32_t>(random_.below(2));
      asked.leg.departure.service = service_id{std::to_underlying(old.departure.service) ^ sibling};
      asked.leg.departure.day = random_.percent(60) ? old.departure.day : asked.leg.departure.day;
      asked.leg.from = old.from;
      asked.leg.to = old.to;
    }
    maybe_name_seats(asked.leg, asked.tickets.size(), wants_other_seats ? 90 : 20);
    return drawn_command{
        asked, fmt::format("change {} {} as {} to{}{}", *id, asked.tickets, asked.new_order,
                           leg_text(asked.leg),
                           asked.channel == sales_channel::counter ? " at the counter" : "")};
  }

  maybe_command change_of_extras() {
    auto const id = pick_ticketed();
    if (!id) return std::nullopt;
    auto asked = change_extras{
        .order = *id, .account = kBuyer, .new_order = random_.next_order(), .tickets = {}};
    asked.part_of_journey = random_.percent(30);
    auto text = fmt::format("extras of {} as {}{}", *id, asked.new_order,
                            asked.part_of_journey ? " for a part" : "");
    for (auto const index : pick_tickets(sales_.order(*id), false)) {
      asked.tickets.push_back({index, draw_extras(45)});
      text += fmt::format("; ticket {}{}", index, extras_text(asked.tickets.back().extras));
    }
    return drawn_command{std::move(asked), std::move(text)};
  }

  maybe_command void_any() {
    auto const id =
        pick_order([](sold_order const& o) { return o.status == order_status::ticketed; });
    if (!id) return std::nullopt;
    return drawn_command{void_sale{*id, kClerk, instant::max()}, fmt::format("void {}", *id)};
  }

  maybe_command return_any_fee() {
    auto const id = pick_order([](sold_order const& o) { return o.fees > 0; });
    if (!id) return std::nullopt;
    auto const kept = sales_.order(*id).fees;
    auto const amount = random_.percent(30) ? kept + 1 : random_.percent(50) ? kept : kept / 2;
    return drawn_command{return_fee{*id, minor_units{amount}, {kClerk}},
                         fmt::format("return {} of the fees of {}", amount, *id)};
  }

  maybe_command adjust_voucher() {
    if (auto const id = pick_voucher(sales_, random_); id && random_.percent(25)) {
      return drawn_command{void_voucher{*id, kClerk},
                           fmt::format("void voucher {}", std::to_underlying(*id))};
    }
    auto const id = voucher_from(random_.next(), false);
    auto const amount = static_cast<cents>(random_.between(100, 4000));
    return drawn_command{issue_voucher{id, minor_units{amount}, kClerk},
                         fmt::format("issue voucher {} of {}", std::to_underlying(id), amount)};
  }

  // Mostly under a change of extras that awaits payment.
  maybe_command disrupt() {
    auto const pending = pick_order([](sold_order const& o) { return o.borrows_seats(); });
    auto const id = pending && random_.percent(80)
                        ? sales_.order(*pending).tickets.front().held.departure
                        : draw_leg().departure;
    auto const others = std::vector<departure_id>(
        random_.percent(75) ? 1 : 0, {service_id{std::to_underlying(id.service) ^ 1U}, id.day});
    if (random_.percent(30)) {
      return drawn_command{cancel_departure{id, others},
                           fmt::format("cancel {} with {} replacements", id, others.size())};
    }
    auto const& name = pick(sales_.in_force().railway.formations, random_).name;
    return drawn_command{
        restock_departure{id, name, others},
        fmt::format("restock {} as {} with {} replacements", id, name, others.size())};
  }

  model const& sales_;
  service_day today_;
  dice& random_;
};

}  // namespace

std::optional<drawn_command> draw_command(model const& sales, instant now, dice& random) {
  return command_source{sales, now, random}.any();
}

drawn_command draw_payment(model const& sales, order_id id, dice& random) {
  auto const payment = draw_payment_id(random);
  if (auto const voucher = pick_voucher(sales, random); voucher && random.percent(30)) {
    return {redeem_voucher{id, kBuyer, *voucher, payment},
            fmt::format("redeem voucher {} for {}", std::to_underlying(*voucher), id)};
  }
  if (random.percent(20)) {
    return {begin_payment{id, kBuyer, payment_method::stripe, payment},
            fmt::format("begin to pay {}", id)};
  }
  if (random.percent(50)) {
    auto asked = pay_order{id, kBuyer, payment_method::counter, payment, kClerk};
    auto const due = sales.order(id).price - sales.order(id).redeemed;
    auto const by_card = due * static_cast<cents>(random.below(3)) / 2;
    asked.tenders = {{{}, minor_units{due - by_card}}, {{"card"}, minor_units{by_card}}};
    return {std::move(asked), fmt::format("pay {} at the counter, {} by card", id, by_card)};
  }
  return {pay_order{id, kBuyer}, fmt::format("pay {}", id)};
}

}  // namespace chepiao::sim::products
