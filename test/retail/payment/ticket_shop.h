#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sales/event/money_source.h"
#include "test/retail/payment/engine_till.h"
#include "test/retail/payment/pay_world.h"
#include "test/sales/engine/desk.h"

namespace chepiao::test {

// Follows the money by what is durable, without the engine's help.
class money_trail {
 public:
  struct payment {
    minor_units amount{};
    payment_method method{};
    order_id begun_for;
    bool is_received = false;
    bool is_ended = false;
    std::optional<order_id> pays_for{};
    minor_units given_back{};
    minor_units paid_by_hand{};  // the provider still has this
    std::map<std::string, reversal> reversals{};
  };

  void follow(record const& r) {
    for (auto const& one : r.events) {
      if (auto const* const begun = std::get_if<payment_begun>(&one)) {
        payments_[begun->payment] = {
            .amount = begun->amount, .method = begun->method, .begun_for = begun->order};
      } else if (auto const* const received = std::get_if<payment_received>(&one)) {
        auto& p = payments_.at(received->payment);
        twice_ += p.is_received ? 1 : 0;
        p.is_received = true;
        p.pays_for = received->pays_for;
      } else if (auto const* const ended = std::get_if<payment_ended>(&one)) {
        payments_.at(ended->payment).is_ended = true;
      } else if (auto const* const back = std::get_if<payout_settled>(&one)) {
        auto& p = payments_.at(back->payment);
        (back->outside_provider ? p.paid_by_hand : p.given_back) += back->amount - back->covered;
      } else if (auto const* const reversed = std::get_if<reversal_recorded>(&one)) {
        auto& p = payments_.at(reversed->payment);
        p.reversals[reversed->what.reference] = reversed->what;
        p.given_back = p.given_back - (reversed->reopens ? reversed->what.amount : minor_units{});
      } else if (auto const* const closed = std::get_if<day_closed>(&one)) {
        closed_ = *closed;
      } else if (auto const* const ticketed = std::get_if<order_ticketed>(&one)) {
        twice_ += ++ticketed_[ticketed->order] == 1 ? 0 : 1;
      } else if (auto const* const refunded = std::get_if<tickets_refunded>(&one)) {
        owed_[refunded->order] += refunded->amount;
      }
    }
  }

  std::map<payment_id, payment> const& payments() const { return payments_; }
  std::uint64_t twice() const { return twice_; }  // what must happen once, and happened again
  std::uint64_t tickets() const { return ticketed_.size(); }

  // The balance of a ledger account at the end of the last closed day.
  minor_units balance(ledger_account account) const {
    auto const line = std::ranges::find(closed_.balances, std::to_underlying(account),
                                        &day_closed::line::account);
    return line == closed_.balances.end() ? minor_units{} : line->balance;
  }

  // What the buyer has from disputes and external refunds.
  static minor_units reversed(payment const& p) {
    auto sum = minor_units{};
    for (auto const& [reference, each] : p.reversals) {
      sum += each.state == reversal_state::completed ? each.amount : minor_units{};
    }
    return sum;
  }

  // What the operator is to keep of it when all is over.
  minor_units earned(payment const& p) const {
    if (!p.is_received || !p.pays_for || !ticketed_.contains(*p.pays_for)) {
      return {};
    }
    auto const owed = owed_.find(*p.pays_for);
    return p.amount - std::max(reversed(p), owed == owed_.end() ? minor_units{} : owed->second);
  }

 private:
  std::map<payment_id, payment> payments_;
  std::map<order_id, int> ticketed_;
  std::map<order_id, minor_units> owed_;
  std::uint64_t twice_ = 0;
  day_closed closed_;
};

// Sells tickets with the real engine to buyers who pay with emulated providers, in virtual time.
class ticket_shop {
 public:
  struct purchase {
    payment::brand by{};
    payment::charge what;
    account_id account{};
    std::string number;  // what the provider calls it; empty: the buyer never got there
  };

  explicit ticket_shop(
      small_world lines,
      pay_world_of<engine_till>::keys const& keys = pay_world_of<engine_till>::good_keys(),
      std::uint64_t seed = 1)
      : railway{std::move(lines)}, world{keys, seed} {
    world.till.sell(railway);
    world.till.on_durable = [this](record const& r) { trail.follow(r); };
    world.till.on_waiting = [this] {
      world.future.after(milliseconds{3}, [this] { world.till.flush(); });
    };
  }

  // Nothing when there are no such seats.
  std::optional<order_id> hold(leg_request leg) {
    auto const n = ++orders_;
    auto const held =
        world.till.ask_durably(hold_of(n, {std::move(leg)}, 1, account_id{n}), key_of(n));
    return held ? std::optional{held->order} : std::nullopt;
  }
  purchase begin(order_id order, payment::brand by) {
    auto const id = payment_id{.high = ++payments_, .low = payments_ * 0x9E3779B97F4A7C15ULL};
    auto const account = account_id{order.low};
    auto const begun = world.till.ask_durably(begin_payment{
        .order = order, .account = account, .method = engine_till::method_of(by), .payment = id});
    (void)begun.value();  // an order that was held a moment ago
    auto const page = world.till.read(id);
    auto const what = page->open.at(0).what;
    return {.by = by, .what = what, .account = account, .number = world.show(what, by)};
  }
  bool pay(purchase const& p) { return !p.number.empty() && theirs(p).pay(p.number); }

  emulators::emulator& theirs(purchase const& p) { return world.provider_of(p.by); }
  minor_units kept(purchase const& p) { return theirs(p).kept(to_text(p.what.id)); }
  payment_view view(purchase const& p) {
    return world.till.view(p.what.id, p.account);
  }

  // Staff record a payout as paid in another way, as the console's route does.
  result<void> settle_by_hand(payment_id id, std::uint16_t number, bool is_checked = false) {
    auto& guard = world.cashier->guard();
    TRY(guard.begin_manual({id, number}, is_checked));
    auto const done = world.till.ask_durably(settle_payout{
        .payment = id, .number = number, .reference = "transfer", .staff = account_id{1}});
    guard.end_manual({id, number});
    return done ? result<void>{} : std::unexpected{done.error()};
  }

  // The process dies between what it decided and what it told, and is there again at once.
  void crash() {
    world.till.crash();
    world.open_desk();
  }

  // After everything is over: every payment has ended as a ticket or with its buyer, and the
  // providers' books say the same. Tells those that did not.
  std::vector<std::string> unsettled() {
    auto out = std::vector<std::string>{};
    if (trail.twice() > 0) {
      out.push_back(std::to_string(trail.twice()) + " things happened twice");
    }
    for (auto const& [id, p] : trail.payments()) {
      auto const has = world.provider_of(engine_till::brand_of(p.method)).kept(to_text(id));
      auto const left =
          p.is_received ? p.amount - p.given_back - money_trail::reversed(p) : minor_units{};
      if ((!p.is_received && !p.is_ended) ||
          has != in_units_of(p.method, trail.earned(p) + p.paid_by_hand) ||
          has != in_units_of(p.method, left)) {
        out.push_back(to_text(id) +
                      (p.is_received ? " received"
                       : p.is_ended  ? " ended"
                                     : " open") +
                      ", the provider has " + std::to_string(count(has)) + ", earned " +
                      std::to_string(count(trail.earned(p))) + ", left " +
                      std::to_string(count(left)));
      }
    }
    return out;
  }

  // After the last day with a payment was closed: the providers whose ledger account differs from
  // what they hold, and whether anything is still owed to buyers.
  std::vector<std::string> ledger_differences() {
    world.till.flush();
    auto out = std::vector<std::string>{};
    for (auto const method :
         {payment_method::alipay, payment_method::wechat_pay, payment_method::stripe}) {
      auto const by = engine_till::brand_of(method);
      auto difference = in_units_of(method, trail.balance(source_of(method)));
      for (auto const& [number, trade] : world.provider_of(by).trades()) {
        difference += world.provider_of(by).kept(number);
      }
      if (difference != minor_units{}) {
        out.push_back(std::string{name_of(by)} + " differs from the ledger by " +
                      std::to_string(count(difference)));
      }
    }
    auto by_hand = minor_units{};
    for (auto const& [id, p] : trail.payments()) {
      by_hand += p.paid_by_hand;
    }
    if (trail.balance(ledger_account::counter) != by_hand) {
      out.emplace_back("the ledger differs from the refunds paid by hand");
    }
    if (auto const owed = trail.balance(ledger_account::payouts); owed != minor_units{}) {
      out.push_back(std::to_string(count(owed)) + " is still owed to buyers");
    }
    return out;
  }

  minor_units in_units_of(payment_method method, minor_units amount) const {
    return minor_units{count(amount) * (method == payment_method::stripe ? stripe_units : 1)};
  }

  std::int64_t stripe_units = 1;  // of Stripe's API in a minor unit of the railway's currency
  small_world railway;
  money_trail trail;
  pay_world_of<engine_till> world;

 private:
  // An order is remembered for as long as its key: a day.
  static command_identity key_of(std::uint64_t n) {
    auto out = command_identity{};
    for (auto i = std::size_t{0}; i < 8; ++i) {
      out.id.value[i] = static_cast<std::byte>(n >> (8 * i));
    }
    return out;
  }

  std::uint64_t orders_ = 0;
  std::uint64_t payments_ = 0;
};

}  // namespace chepiao::test
