#include <algorithm>
#include <array>
#include <chrono>
#include <cstdio>
#include <ctime>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "sales/booking/state/book.h"
#include "sales/pipeline/writer.h"
#include "test/support/manual_clock.h"
#include "test/support/seeded_rng.h"
#include "test/support/small_world.h"

// 10,000 wait for one departure, 1,000 tickets come back one by one. A plain model beside the
// writer says who must get what.

namespace chepiao {
namespace {

constexpr auto kRequests = std::uint64_t{10'000};
constexpr auto kRefunds = 1'000;
constexpr auto kStops = std::uint16_t{10};
constexpr auto kSeats = std::array<std::uint16_t, 2>{400, 100};
constexpr auto kTrain = departure_id{service_id{0}, test::kToday + 5};
constexpr auto kWalkIn = account_id{7};

test::small_world long_train() {
  auto world = test::small_world{};
  world.add({.number = "G1",
             .stops = {"A", "B", "C", "D", "E", "F", "G", "H", "I", "J"},
             .classes = {{"second", kSeats[0]}, {"first", kSeats[1]}}});
  auto& limits = world.limits;
  limits.unpaid_orders_per_account_max = limits.open_orders_per_account_max = 1'000'000;
  limits.waitlist.requests_per_account_max = 1'000'000;
  limits.hold_time = std::chrono::hours{24 * 30};
  limits.waitlist.pay_within = std::chrono::hours{24};
  limits.key_lifetime = std::chrono::hours{24 * 30};
  world.finish();
  return world;
}

struct stretch_of_class {
  std::uint8_t place_class = 0;
  std::uint16_t from = 0;
  std::uint16_t to = 0;
  friend auto operator<=>(stretch_of_class const&, stretch_of_class const&) = default;
};

// Every seat on every segment, and everybody who waits, in the order in which they paid.
class plain_model {
 public:
  struct request {
    order_id order;
    std::size_t people = 0;
    std::vector<stretch_of_class> wishes;
    std::int64_t deposit = 0;
    bool waits = true;
  };
  struct expected {
    request* who = nullptr;
    stretch_of_class what;
  };

  plain_model() {
    for (auto c = std::size_t{0}; c < kSeats.size(); ++c) {
      taken_[c].assign(kSeats[c], std::vector<bool>(kStops - 1U));
    }
  }

  // The first who fits, and the wish of theirs that they like best.
  std::optional<expected> next() {
    auto free = std::map<stretch_of_class, std::size_t>{};
    for (auto& one : queue) {
      for (auto const& wish : one.waits ? one.wishes : none_) {
        auto const [at, fresh] = free.try_emplace(wish);
        if (fresh) {
          at->second = count_free(wish);
        }
        if (at->second >= one.people) {
          return expected{.who = &one, .what = wish};
        }
      }
    }
    return std::nullopt;
  }

  std::size_t count_free(stretch_of_class const& s) const {
    return static_cast<std::size_t>(
        std::ranges::count_if(taken_[s.place_class], [&](auto const& seat) {
          return std::none_of(seat.begin() + s.from, seat.begin() + s.to,
                              [](bool taken) { return taken; });
        }));
  }
  // False when it was so already.
  bool set(held_ticket const& t, bool taken) {
    auto& seat = taken_[std::to_underlying(t.place_class)][std::to_underlying(t.seat)];
    for (auto i = std::to_underlying(t.from); i < std::to_underlying(t.to); ++i) {
      if (seat[i] == taken) {
        return false;
      }
      seat[i] = taken;
    }
    return true;
  }

  std::vector<request> queue;

 private:
  std::array<std::vector<std::vector<bool>>, 2> taken_;
  std::vector<stretch_of_class> none_;
};

class crowd : public testing::Test {
 protected:
  // Decides, and gives what happened.
  std::vector<record> ask(command_body body) {
    answer.reset();
    w.decide(command_request{.asked = {.identity = {}, .body = std::move(body)},
                             .tell = [this](result<reply> r) { answer = std::move(r); }});
    return sealed();
  }
  std::vector<record> sealed() {
    auto b = w.seal();
    w.durable_up_to(b.records_so_far);
    std::ranges::for_each(b.answers, [](auto& one) { release(one); });
    for (auto const& r : b.records) {
      for (auto const& one : r.events) {
        std::visit([&](auto const& e) { fold(e, r.at); }, one);
      }
    }
    return std::move(b.records);
  }

  template <typename Event>
  void fold(Event const& e, instant at) {
    if constexpr (requires { folded.apply(e, at); }) {
      folded.apply(e, at);
    }
  }

  stretch_of_class any_stretch(std::uint16_t longest = kStops) {
    auto const from = static_cast<std::uint16_t>(chance.below(kStops - 1U));
    auto const room = std::min<std::uint64_t>(longest, kStops - 1U - from);
    return {.place_class = static_cast<std::uint8_t>(chance.below(4) == 0 ? 1 : 0),
            .from = from,
            .to = static_cast<std::uint16_t>(from + 1 + chance.below(room))};
  }
  std::vector<passenger_ref> party(std::size_t people) {
    auto out = std::vector<passenger_ref>{};
    for (; people > 0; --people) {
      ++persons;
      out.push_back({passenger_id{persons}, document_hash{persons}, passenger_type::adult});
    }
    return out;
  }
  std::vector<record> hold(stretch_of_class const& s, std::size_t people) {
    return ask(hold_seats{.order = {1, ++orders},
                          .account = kWalkIn,
                          .legs = {{.departure = kTrain,
                                    .from = stop_index{s.from},
                                    .to = stop_index{s.to},
                                    .place_class = place_class_id{s.place_class},
                                    .seats = {}}},
                          .passengers = party(people)});
  }
  // Buys if there are seats for all.
  bool buy(stretch_of_class const& s, std::size_t people) {
    note_sold(hold(s, people));
    if (!answer->has_value()) {
      return false;
    }
    ask(pay_order{(*answer)->order.order, kWalkIn, {}});
    paid += count((*answer)->order.total);
    return true;
  }
  void note_sold(std::vector<record> const& happened) {
    for (auto const& r : happened) {
      for (auto const& one : r.events) {
        if (auto const* const made = std::get_if<order_reserved>(&one)) {
          for (auto i = std::size_t{0}; i < made->tickets.size(); ++i) {
            ASSERT_TRUE(model.set(made->tickets[i], true));
            sold.push_back({made->order, kWalkIn, i, made->tickets[i]});
          }
        }
      }
    }
  }
  void sell_out() {
    for (auto misses = 0; misses < 50;) {
      misses = buy(any_stretch(4), 1 + chance.below(3)) ? 0 : misses + 1;
    }
    for (auto from = std::uint16_t{0}; from + 1 < kStops; ++from) {
      for (auto c = std::uint8_t{0}; c < 2; ++c) {
        while (buy({c, from, static_cast<std::uint16_t>(from + 1)}, 1)) {
        }
      }
    }
  }
  void join(std::uint64_t n) {
    auto one = plain_model::request{.order = {2, n}, .people = 1 + chance.below(5), .wishes = {}};
    auto asked = join_waitlist{.order = one.order,
                               .account = account_id{100 + n},
                               .wishes = {},
                               .passengers = party(one.people)};
    for (auto left = 1 + chance.below(3); left > 0; --left) {
      auto const wish = any_stretch();
      if (std::ranges::find(one.wishes, wish) != one.wishes.end()) {
        continue;
      }
      one.wishes.push_back(wish);
      auto const price = 1'000 * (wish.to - wish.from) * static_cast<std::int64_t>(one.people);
      one.deposit = std::max(one.deposit, price);
      asked.wishes.push_back({.departure = kTrain,
                              .from = stop_index{wish.from},
                              .to = stop_index{wish.to},
                              .place_class = place_class_id{wish.place_class}});
    }
    asked.until.before = world.limits.waitlist.cut_offs[chance.below(6)];
    ask(std::move(asked));
    ASSERT_TRUE(answer->has_value());
    ASSERT_EQ(count((*answer)->order.due), one.deposit);
    model.queue.push_back(std::move(one));
  }
  void pay_deposits() {
    for (auto i = model.queue.size(); i > 1; --i) {  // not in the order in which they asked
      std::swap(model.queue[i - 1], model.queue[chance.below(i)]);
    }
    for (auto const& one : model.queue) {
      ask(pay_order{one.order, account_id{100 + one.order.low}, {}});
      ASSERT_TRUE(answer->has_value());
      paid += one.deposit;
    }
  }

  // What happened after seats came back: nothing but grants, each to whoever is next.
  void follow(std::vector<record> const& happened) {
    for (auto const& r : happened) {
      for (auto const& one : r.events) {
        auto const next = model.next();
        if (auto const* const given = std::get_if<order_granted>(&one)) {
          ASSERT_TRUE(next.has_value());
          follow(*given, *next);
        } else {
          ASSERT_TRUE(std::holds_alternative<waitlist_served>(one));
          ASSERT_FALSE(next.has_value());
        }
      }
    }
    ASSERT_FALSE(model.next().has_value()) << "a seat is idle that somebody who waits could use";
  }
  void follow(order_granted const& given, plain_model::expected const& next) {
    ASSERT_EQ(given.order, next.who->order);
    ASSERT_EQ(given.tickets.size(), next.who->people);
    auto price = std::int64_t{0};
    for (auto i = std::size_t{0}; i < given.tickets.size(); ++i) {
      auto const& t = given.tickets[i];
      auto const what = stretch_of_class{std::to_underlying(t.place_class),
                                         std::to_underlying(t.from), std::to_underlying(t.to)};
      ASSERT_EQ(what, next.what);
      ASSERT_TRUE(model.set(t, true));
      price += count(t.price);
      sold.push_back({given.order, account_id{100 + given.order.low}, i, t});
    }
    ASSERT_EQ(price + count(given.returned), next.who->deposit);
    returned += count(given.returned);
    next.who->waits = false;
    ++granted;
  }

  void give_one_back() {
    auto const at = chance.below(sold.size());
    std::swap(sold[at], sold.back());
    auto const t = sold.back();
    sold.pop_back();
    auto const began = std::clock();
    auto happened = ask(refund_tickets{t.order, t.account, {static_cast<std::uint8_t>(t.index)}});
    auto const took = std::clock() - began;
    slowest = std::max(slowest, took);
    spent += took;
    ASSERT_TRUE(answer->has_value());
    ASSERT_TRUE(model.set(t.ticket, false));
    returned += count(t.ticket.price);
    happened.erase(happened.begin());
    follow(happened);
  }
  // Somebody at the counter, at once: what is left is only what nobody who waits can use.
  void walk_in() {
    auto const wanted = any_stretch(3);
    auto const free = model.count_free(wanted);
    auto const happened = hold(wanted, 1);
    ASSERT_EQ(answer->has_value(), free > 0);
    walk_ins_served += free > 0 ? 1 : 0;
    note_sold(happened);
    if (answer->has_value()) {
      ask(pay_order{(*answer)->order.order, kWalkIn, {}});
      paid += count((*answer)->order.total);
    }
  }
  void give_up() {
    auto& one = model.queue[chance.below(model.queue.size())];
    if (one.waits) {
      ask(cancel_order{one.order, account_id{100 + one.order.low}});
      ASSERT_TRUE(answer->has_value());
      ASSERT_EQ(count((*answer)->order.returned), one.deposit);
      returned += one.deposit;
      one.waits = false;
    }
  }

  struct sold_ticket {
    order_id order;
    account_id account{};
    std::size_t index = 0;
    held_ticket ticket;
  };

  test::small_world world = long_train();
  availability published{1};
  engine machine{world.rules(), &published};
  instant start = test::manual_clock{}.now();
  writer w{machine, start, {.batch_records_max = 100'000, .batch_bytes_max = 1 << 30}};
  test::seeded_rng chance{4};
  plain_model model;
  book folded;
  std::optional<result<reply>> answer;
  std::vector<sold_ticket> sold;
  std::uint64_t persons = 0;
  std::uint64_t orders = 0;
  std::int64_t paid = 0;
  std::int64_t returned = 0;
  int granted = 0;
  int walk_ins_served = 0;
  std::clock_t slowest = 0;  // of the processor
  std::clock_t spent = 0;
};

TEST_F(crowd, of_ten_thousand_is_served_strictly_by_the_rule) {
  sell_out();
  for (auto n = std::uint64_t{1}; n <= kRequests; ++n) {
    ASSERT_NO_FATAL_FAILURE(join(n));
  }
  ASSERT_NO_FATAL_FAILURE(pay_deposits());
  for (auto n = 0; n < kRefunds; ++n) {
    ASSERT_NO_FATAL_FAILURE(give_one_back());
    ASSERT_NO_FATAL_FAILURE(walk_in());
    if (n % 4 == 0) {
      ASSERT_NO_FATAL_FAILURE(give_up());
    }
  }
  w.advance_to(start + std::chrono::hours{24 * 5 + 12});  // the train is in J
  w.run_due_timers();
  auto ended = std::set<order_id>{};
  for (auto const& r : sealed()) {
    for (auto const& one : r.events) {
      ASSERT_FALSE(std::holds_alternative<order_granted>(one));
      if (auto const* const over = std::get_if<order_expired>(&one)) {
        ended.insert(over->order);
      }
    }
  }
  for (auto const& one : model.queue) {
    ASSERT_EQ(ended.contains(one.order), one.waits);
    returned += one.waits ? one.deposit : 0;
  }
  auto earned = std::int64_t{0};
  for (auto const& t : sold) {
    earned += count(t.ticket.price);
  }
  auto const has = [&](ledger_account a) {
    return count(folded.money_ledger().balance(world.schedule.money, a));
  };
  EXPECT_EQ(has(ledger_account::customer_funds), 0);
  EXPECT_EQ(has(ledger_account::revenue), earned);
  EXPECT_EQ(has(ledger_account::sandbox), returned - paid);
  EXPECT_GT(granted, kRefunds / 2);
  auto const us = [](std::clock_t t) { return static_cast<double>(t) * 1e6 / CLOCKS_PER_SEC; };
  std::printf(
      "%d of %d waiting got seats, %d walk-ins got what was left; a refund with all its grants "
      "took "
      "%.0f us of the processor on average, %.0f us at most\n",
      granted, static_cast<int>(kRequests), walk_ins_served, us(spent) / kRefunds, us(slowest));
}

}  // namespace
}  // namespace chepiao
