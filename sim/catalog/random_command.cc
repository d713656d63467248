#include "sim/catalog/random_command.h"

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/demand.h"

namespace chepiao::sim::catalog {
namespace {

using maybe_command = std::optional<drawn_command>;

class command_source {
 public:
  command_source(sales_state const& sales, plan const& seen, dice& random)
      : sales_{sales}, seen_{seen}, random_{random} {
    for (auto n = std::uint32_t{0}; n < seen.services.size(); ++n) {
      for (auto day = 0; day < kDays; ++day) {
        auto const id = departure_id{.service = service_id{n}, .day = first_day() + day};
        // Most demand is for one day, so that its trains fill up.
        running_.insert(running_.end(), seen.running(id) == nullptr ? 0 : day == 1 ? 6 : 1, id);
      }
    }
  }

  maybe_command sale() {
    if (running_.empty()) {
      return std::nullopt;
    }
    auto const roll = random_.below(100);
    return roll < 42   ? hold()
           : roll < 50 ? join()
           : roll < 79 ? pay()
           : roll < 82 ? notify_payment()
           : roll < 85 ? cancel()
           : roll < 93 ? refund()
                       : change();
  }

  maybe_command payment() { return random_.percent(20) ? notify_payment() : pay(); }

  maybe_command operation() {
    if (running_.empty()) {
      return std::nullopt;
    }
    auto const leg = any_leg();
    auto const id = leg.departure;
    auto const from = stop_ref{.station = leg.stations->from, .index = leg.from};
    auto const to = stop_ref{.station = leg.stations->to, .index = leg.to};
    auto const roll = random_.below(100);
    if (roll < 25) {
      static constexpr auto kMinutes = std::array{0, 4, 5, 20, 59, 60, 180};
      auto const delay = seconds{60 * any_of(kMinutes)};
      return drawn_command{delay_departure{id, {{from, delay}}},
                           fmt::format("delay by {} s {}", delay.count(), text_of(leg))};
    }
    if (roll < 38) {
      auto const platform = std::to_string(random_.below(3));
      return drawn_command{set_platform{id, from, platform},
                           fmt::format("platform {} {}", platform, text_of(leg))};
    }
    if (roll < 63) {
      auto const& coach = seen_.formations[seen_.running(id)->formation].coaches.front();
      auto const seat = static_cast<std::uint16_t>(random_.below(coach.seats));
      auto const label = random_.percent(15) ? std::string{} : coach.label(seat);
      auto const blocks = random_.percent(75);
      return drawn_command{
          block_seats{id, {{coach.number, label}}, from, to, blocks},
          fmt::format("{} seat '{}' {}", blocks ? "block" : "release", label, text_of(leg))};
    }
    if (roll < 72) {
      auto const closes = random_.percent(40);
      return drawn_command{set_sales_closed{id, closes},
                           fmt::format("{} sales of {}", closes ? "close" : "open", id)};
    }
    auto others = std::vector<departure_id>{};
    auto moves = std::string{};
    if (random_.percent(60)) {
      others.push_back(any_of(running_));
      moves = fmt::format(", moving to {}", others.front());
    }
    if (roll < 78) {
      return drawn_command{cancel_departure{id, others}, fmt::format("cancel {}{}", id, moves)};
    }
    if (roll < 87) {
      return drawn_command{shorten_departure{id, leg.from, leg.to, others, leg.stations},
                           "shorten " + text_of(leg) + moves};
    }
    auto const& name = any_of(seen_.formations).name;
    return drawn_command{restock_departure{id, name, others},
                         fmt::format("restock {} with {}{}", id, name, moves)};
  }

 private:
  template <typename List>
  auto any_of(List const& list) -> decltype(list[0]) {
    return list[random_.below(list.size())];
  }

  leg_request leg_from(departure_id id, std::size_t from) {
    auto const& train = *seen_.running(id);
    auto leg = leg_request{
        .departure = id,
        .from = static_cast<stop_index>(from),
        .to = static_cast<stop_index>(random_.between(from + 1, train.stops.size() - 1)),
        .place_class = static_cast<place_class_id>(random_.percent(20) ? 1 : 0),
        .seats = {}};
    leg.stations = station_pair{.from = train.station(leg.from), .to = train.station(leg.to)};
    return leg;
  }

  leg_request any_leg() {
    auto const id = any_of(running_);
    return leg_from(id, random_.below(seen_.running(id)->stops.size() - 1));
  }

  // Another train that leaves from where the leg ends, later that day.
  std::optional<leg_request> onward_from(leg_request const& feeder) {
    auto const arrives_s =
        seen_.running(feeder.departure)->stops[std::to_underlying(feeder.to)].arrives_s;
    for (auto tries = 0; tries < 8; ++tries) {
      auto const id = any_of(running_);
      auto const& train = *seen_.running(id);
      auto const stop = std::size_t{
          std::to_underlying(train.stop_at(feeder.stations->to).value_or(stop_index{0xFFFF}))};
      if (id != feeder.departure && id.day == feeder.departure.day && train.boards(stop) &&
          train.stops[stop].departs_s > arrives_s) {
        return leg_from(id, stop);
      }
    }
    return std::nullopt;
  }

  account_id any_account() { return account_id{random_.between(1, 20)}; }

  static bool has_live_tickets(modelled_order const& o) {
    return std::ranges::any_of(o.tickets, &modelled_ticket::is_live);
  }
  static bool is_unpaid(modelled_order const& o) {
    return !o.is_paid && (has_live_tickets(o) || !o.wishes.empty());
  }
  static bool is_ticketed(modelled_order const& o) { return o.is_paid && has_live_tickets(o); }

  maybe_command hold() {
    auto asked = hold_seats{.order = random_.next_order(),
                            .account = any_account(),
                            .legs = {any_leg()},
                            .passengers = draw_party(random_)};
    auto text = fmt::format("hold {} for {}: {}", asked.order, asked.passengers.size(),
                            text_of(asked.legs.front()));
    if (auto onward = random_.percent(35) ? onward_from(asked.legs.front()) : std::nullopt) {
      text += ", " + text_of(*onward);
      asked.legs.push_back(*std::move(onward));
    }
    if (asked.passengers.size() > 1 && random_.percent(20)) {
      asked.passengers.back().type = passenger_type::child;
      asked.passengers.back().on_lap = random_.percent(50);
      text += ", with a child";
    }
    if (random_.percent(20)) {
      asked.legs.front().standing = standing_choice::if_no_seat;
      text += ", may stand";
    } else if (random_.percent(30)) {
      asked.legs.front().relay_parts_max = 2;
      text += ", may change seats";
    }
    return drawn_command{std::move(asked), std::move(text)};
  }

  maybe_command join() {
    auto asked = join_waitlist{.order = random_.next_order(),
                               .account = any_account(),
                               .wishes = {},
                               .passengers = draw_party(random_),
                               .until = {.before = seconds{3600}},
                               .added_trains = random_.percent(25)};
    auto text = fmt::format("waitlist {} for {}{}", asked.order, asked.passengers.size(),
                            asked.added_trains ? " with added trains" : "");
    for (auto left = random_.between(1, 2); left > 0; --left) {
      auto leg = any_leg();
      for (auto tries = 0; tries < 20 && has_room(leg, asked.passengers.size()); ++tries) {
        leg = any_leg();
      }
      asked.wishes.push_back(
          {leg.departure, leg.from, leg.to, leg.place_class, false, leg.stations});
      text += ", " + text_of(leg);
    }
    return drawn_command{std::move(asked), std::move(text)};
  }

  bool has_room(leg_request const& leg, std::size_t people) const {
    auto const* const run = sales_.find(leg.departure);
    return run == nullptr ||
           count_free(sales_.taken_segments(*run, leg.place_class), leg.from, leg.to) >= people;
  }

  maybe_command pay() {
    auto const* const o = pick_order(sales_, random_, is_unpaid);
    if (o == nullptr) {
      return std::nullopt;
    }
    auto const& [id, order] = *o;
    if (!order.open_payment && random_.percent(25)) {
      return drawn_command{
          begin_payment{id, order.account, payment_method::stripe, {id.high, id.low}},
          fmt::format("begin to pay {}", id)};
    }
    return order.open_payment
               ? maybe_command{}
               : drawn_command{pay_order{id, order.account}, fmt::format("pay {}", id)};
  }

  // Often after the hold has expired.
  maybe_command notify_payment() {
    auto const* const o = pick_order(
        sales_, random_, [](modelled_order const& one) { return one.open_payment.has_value(); });
    if (o == nullptr) {
      return std::nullopt;
    }
    auto const& begun = *o->second.open_payment;
    return drawn_command{
        take_payment{begun.payment, begun.amount, begun.money, to_text(begun.payment)},
        fmt::format("the provider has the money for {}", o->first)};
  }

  maybe_command cancel() {
    auto const* const o = pick_order(sales_, random_, [](modelled_order const& one) {
      return is_unpaid(one) || !one.wishes.empty();
    });
    return o == nullptr ? maybe_command{}
                        : drawn_command{cancel_order{o->first, o->second.account},
                                        fmt::format("cancel {}", o->first)};
  }

  maybe_command refund() {
    auto const* const o = pick_order(sales_, random_, is_ticketed);
    if (o == nullptr) {
      return std::nullopt;
    }
    auto tickets = std::vector<std::uint8_t>{};
    if (random_.percent(40)) {
      tickets.push_back(static_cast<std::uint8_t>(random_.below(o->second.tickets.size())));
    }
    auto text = fmt::format("refund {} [{}]", o->first, fmt::join(tickets, ","));
    return drawn_command{refund_tickets{o->first, o->second.account, std::move(tickets)},
                         std::move(text)};
  }

  maybe_command change() {
    auto const* const o = pick_order(sales_, random_, is_ticketed);
    if (o == nullptr) {
      return std::nullopt;
    }
    auto asked = change_tickets{.order = o->first,
                                .account = o->second.account,
                                .tickets = {},
                                .new_order = random_.next_order(),
                                .leg = any_leg()};
    auto const leg = any_of(o->second.tickets).held.leg;
    for (auto i = std::size_t{0}; i < o->second.tickets.size(); ++i) {
      if (auto const& t = o->second.tickets[i]; t.is_live && t.held.leg == leg) {
        asked.tickets.push_back(static_cast<std::uint8_t>(i));
      }
    }
    auto text = fmt::format("change {} [{}] to {}: {}", o->first, fmt::join(asked.tickets, ","),
                            asked.new_order, text_of(asked.leg));
    return drawn_command{std::move(asked), std::move(text)};
  }

  sales_state const& sales_;
  plan const& seen_;
  dice& random_;
  std::vector<departure_id> running_;
};

}  // namespace

std::optional<drawn_command> draw_sale(sales_state const& sales, plan const& seen, dice& random) {
  return command_source{sales, seen, random}.sale();
}

std::optional<drawn_command> draw_operation(sales_state const& sales,
                                            plan const& seen,
                                            dice& random) {
  return command_source{sales, seen, random}.operation();
}

std::optional<drawn_command> draw_payment(sales_state const& sales,
                                          plan const& seen,
                                          dice& random) {
  return command_source{sales, seen, random}.payment();
}

std::vector<passenger_ref> draw_party(dice& random) {
  auto out = std::vector<passenger_ref>(random.between(1, 3));
  for (auto& who : out) {
    who.passenger = passenger_id{random.next() >> 16U};
    who.document = document_hash{random.next() >> 16U};
  }
  return out;
}

order_entry const* pick_order(sales_state const& sales,
                              dice& random,
                              std::function<bool(modelled_order const&)> const& is_wanted) {
  auto wanted = std::vector<order_entry const*>{};
  for (auto const& entry : sales.orders) {
    if (is_wanted(entry.second)) {
      wanted.push_back(&entry);
    }
  }
  // The order nearest to a random id, so that a shortened story mostly picks the same one.
  auto const near = random.next_order();
  auto const found =
      std::ranges::find_if(wanted, [&](auto const* entry) { return entry->first >= near; });
  return wanted.empty() ? nullptr : found == wanted.end() ? wanted.front() : *found;
}

std::string text_of(leg_request const& leg) {
  return fmt::format("{} S{}-S{} class {}", leg.departure, std::to_underlying(leg.stations->from),
                     std::to_underlying(leg.stations->to), std::to_underlying(leg.place_class));
}

}  // namespace chepiao::sim::catalog
