#include "bench/sale_start.h"

#include <algorithm>
#include <functional>
#include <memory>
#include <optional>
#include <queue>
#include <sstream>
#include <utility>

#include "bench/load/random.h"
#include "retail/waiting_room/fairness.h"
#include "retail/waiting_room/waiting_hall.h"
#include "sales/engine/engine.h"
#include "sales/inventory/availability.h"
#include "server/middleware/doorkeeper.h"
#include "test/retail/waiting_room/memory_records.h"
#include "test/support/manual_clock.h"
#include "test/support/seeded_rng.h"
#include "test/support/small_world.h"

// The hall, the doorkeeper of the API and the engine are the product's; clock, disk and people are
// not.

namespace chepiao::bench {
namespace {

constexpr auto kGathering = std::chrono::minutes{30};  // from the doors to the opening
constexpr auto kBeat = milliseconds{100};              // in which the hall's thread looks
constexpr auto kSaleEnds = std::chrono::hours{2};

test::small_world one_train(std::uint32_t seats) {
  auto world = test::small_world{};
  world.add({.number = "G1",
             .stops = {"Aton", "Bton"},
             .classes = {{.code = "second", .seats = static_cast<std::uint16_t>(seats)}}});
  world.limits.unpaid_orders_per_account_max = 1'000;
  world.limits.open_orders_per_account_max = 1'000;
  world.limits.hold_time = seconds{7'200};
  world.limits.documents = sale_limits::document_rule::any_journeys;
  world.finish();
  return world;
}

enum class kind : std::uint8_t { person, old_program, new_program };

class sale_day {
 public:
  explicit sale_day(sale_start_run const& run)
      : run_{run},
        chance_{run.seed},
        secrets_{run.seed},
        world_{one_train(run.seats)},
        free_{1},
        engine_{world_.rules(), &free_},
        hall_{records_, time_, secrets_, digest256{}},
        seal_{digest256{}} {
    announce();
  }

  sale_start_outcome play() {
    auto const accounts = run_.people + run_.old_accounts + run_.new_accounts;
    for (auto who = std::uint32_t{0}; who < accounts; ++who) {
      at(arrival_of(who), [this, who] { come(who); });
    }
    plan_tricks();
    auto beat = time_.now();
    while (!things_.empty() && !sold_out_at_) {
      for (; beat <= things_.top().at; beat += kBeat) {
        time_.set(beat);
        hall_.work();
      }
      auto const next = std::move(const_cast<thing&>(things_.top()).what);
      time_.set(things_.top().at);
      things_.pop();
      next();
    }
    return result_of_day();
  }

 private:
  struct thing {
    instant at{};
    std::uint64_t order = 0;  // of those at the same time
    std::function<void()> what;
    friend bool operator<(thing const& a, thing const& b) {
      return std::pair{b.at, b.order} < std::pair{a.at, a.order};
    }
  };

  void at(instant when, std::function<void()> what) {
    things_.push({std::max(when, time_.now()), ++things_planned_, std::move(what)});
  }
  void after(milliseconds wait, std::function<void()> what) {
    at(time_.now() + wait, std::move(what));
  }
  milliseconds some(milliseconds least, milliseconds most) {
    auto const width = static_cast<std::size_t>((most - least).count()) + 1;
    return least + milliseconds{static_cast<std::int64_t>(chance_.below(width))};
  }

  void announce() {
    auto plan = sale_plan{};
    plan.name = "The first day of the holidays";
    plan.first_day = plan.last_day = train_.day;
    plan.doors_at = time_.now() + seconds{1};
    plan.opens_at = plan.doors_at + kGathering;
    plan.ends_at = plan.opens_at + kSaleEnds;
    plan.at_once = run_.at_once;
    plan.per_minute = run_.per_minute;
    plan.account_age_min = std::chrono::hours{72};
    hall_.announce(plan, [this](result<sale_id> made) { sale_ = made.value(); });
    hall_.work();
    opens_at_ = plan.opens_at;
    doors_at_ = plan.doors_at;
    auto const closed = engine_.decide({.identity = {},
                                        .body = open_hall{.sale = std::to_underlying(sale_),
                                                          .first_day = plan.first_day,
                                                          .last_day = plan.last_day,
                                                          .services = {},
                                                          .ends_at = plan.ends_at}},
                                       time_.now());
    engine_.apply(*closed.value().happened);
  }

  kind kind_of(std::uint32_t who) const {
    return who < run_.people                       ? kind::person
           : who < run_.people + run_.old_accounts ? kind::old_program
                                                   : kind::new_program;
  }

  // People come all the time, most of them late; a fifth after the opening. Programs are there in
  // the first second.
  instant arrival_of(std::uint32_t who) {
    if (kind_of(who) != kind::person) {
      return doors_at_ + some(milliseconds{0}, milliseconds{1'000});
    }
    if (chance_.below(5) == 0) {
      return opens_at_ + some(milliseconds{0}, std::chrono::minutes{5});
    }
    auto const early = std::max(chance_.fraction(), chance_.fraction());
    return doors_at_ + milliseconds{static_cast<std::int64_t>(
                           early * static_cast<double>(milliseconds{kGathering}.count()))};
  }

  // A few in a thousand people have registered for this sale only.
  bool is_too_young(std::uint32_t who) const {
    return kind_of(who) == kind::new_program || (kind_of(who) == kind::person && who % 250 == 0);
  }

  void count_request(std::uint32_t who) {
    ++(kind_of(who) == kind::person ? out_.requests_of_people : out_.requests_of_programs);
  }

  void come(std::uint32_t who) {
    count_request(who);
    if (is_too_young(who)) {  // as the API decides before it asks the hall
      return slow(who);
    }
    hall_.enter(sale_, account_of(who),
                [this, who](result<my_place> told) { told ? look(who, *told) : slow(who); });
  }

  void slow(std::uint32_t who) { out_.people_slowed += kind_of(who) == kind::person ? 1 : 0; }

  // People ask when they are told to; programs every second.
  void look(std::uint32_t who, my_place const& told) {
    if (told.let_in_at) {
      auto const token = seal_.token_of(
          account_of(who), {.sale = sale_, .place = told.place, .good_until = *told.good_until});
      auto const thinks = kind_of(who) == kind::person ? some(seconds{10}, seconds{60})
                                                       : some(milliseconds{20}, milliseconds{100});
      return after(thinks, [this, who, token] { buy(who, token); });
    }
    auto const is_program = kind_of(who) != kind::person;
    after(is_program && time_.now() >= opens_at_ ? seconds{1} : told.ask_after, [this, who] {
      count_request(who);
      look(who, hall_.find(sale_, account_of(who)).value());
    });
  }

  void buy(std::uint32_t who, std::string const& token) {
    count_request(who);
    auto const held = hold(who, token);
    if (!held && held.error().code == refusal_code::sold_out) {
      sold_out_at_ = time_.now();
    } else if (!held) {
      slow(who);
    } else if (kind_of(who) == kind::person) {
      ++out_.sold_to_people;
    } else {
      ++out_.sold_to_programs;
      used_.push_back(token);
      // Once more, and for a friend.
      trick(who, token);
      trick(who + 1, token);
    }
  }

  // What POST /orders does: first the door, then the engine.
  result<void> hold(std::uint32_t who, std::string const& token) {
    auto request = http::request{};
    if (!token.empty()) {
      request.headers.emplace_back("admission", token);
    }
    auto const shown = TRY(door_.check(account_of(who), request, {train_}));
    auto const n = ++orders_;
    auto wish = hold_seats{
        .order = {1, n},
        .account = account_of(who),
        .legs = {{.departure = train_, .to = stop_index{1}, .place_class = {}, .seats = {}}},
        .passengers = {{passenger_id{n}, document_hash{n}, passenger_type::adult}}};
    wish.admitted = shown;
    auto decided = TRY(engine_.decide({.identity = {}, .body = std::move(wish)}, time_.now()));
    engine_.apply(*decided.happened);
    uses_.push_back({.number = shown ? shown->number : 0, .at = time_.now(), .seq = n});
    return {};
  }

  void trick(std::uint32_t who, std::string const& token) {
    ++out_.tricks;
    ++out_.requests_of_programs;
    out_.tricks_that_worked += hold(who, token) ? 1 : 0;
  }

  // The rest of the programs' requests: coming again and again, ordering past the page with
  // nothing, or with what was used before.
  void plan_tricks() {
    auto const all = std::uint64_t{run_.people} * run_.requests_per_person;
    auto const programs = run_.old_accounts + run_.new_accounts;
    for (auto i = std::uint64_t{0}; programs > 0 && i < all; ++i) {
      auto const who = run_.people + static_cast<std::uint32_t>(chance_.below(programs));
      auto const when = i % 2 == 0 ? opens_at_ + some(milliseconds{-2'000}, seconds{30})
                                   : doors_at_ + some(milliseconds{0}, kGathering);
      if (i % 4 < 2) {
        at(when, [this, who] { come_again(who); });
      } else {
        at(when,
           [this, who] { trick(who, used_.empty() ? "" : used_[chance_.below(used_.size())]); });
      }
    }
  }

  void come_again(std::uint32_t who) {
    count_request(who);
    if (!is_too_young(who)) {
      hall_.enter(sale_, account_of(who), [](result<my_place> const&) {});
    }
  }

  sale_start_outcome result_of_day() {
    hall_.stop();
    out_.seconds_to_sell =
        static_cast<double>((sold_out_at_.value_or(time_.now()) - opens_at_).count()) / 1'000;
    out_.record = records_.whole(sale_);
    auto in = std::istringstream{out_.record};
    for (auto const& found : check_fairness(in, uses_).findings) {
      out_.findings.push_back(found.code + " " + found.detail);
    }
    return std::move(out_);
  }

  static account_id account_of(std::uint32_t who) { return account_id{std::uint64_t{who} + 1}; }

  sale_start_run const run_;
  load::random chance_;
  test::manual_clock time_;
  test::seeded_rng secrets_;
  test::small_world world_;
  availability free_;
  engine engine_;
  test::memory_records records_;
  waiting_hall hall_;
  api::admission_seal seal_;
  api::doorkeeper door_{world_.schedule, hall_, seal_, time_};
  departure_id train_{.service = service_id{0}, .day = test::kToday + 1};
  sale_id sale_{};
  instant doors_at_{};
  instant opens_at_{};
  std::optional<instant> sold_out_at_;

  std::priority_queue<thing> things_;
  std::uint64_t things_planned_ = 0;
  std::uint64_t orders_ = 0;
  std::vector<std::string> used_;
  std::vector<admission_use> uses_;
  sale_start_outcome out_;
};

}  // namespace

double sale_start_outcome::share_of_fair(sale_start_run const& run) const {
  auto const sold = static_cast<double>(sold_to_people + sold_to_programs);
  auto const fair = static_cast<double>(run.people) / (run.people + run.dealers);
  return sold == 0 ? 0 : sold_to_people / sold / fair;
}

sale_start_outcome play_sale_start(sale_start_run const& run) {
  return std::make_unique<sale_day>(run)->play();
}

figures sale_start(sale_start_run const& run) {
  auto const day = play_sale_start(run);
  auto const count = [](auto value) { return static_cast<double>(value); };
  return {{"people", count(run.people)},
          {"accounts_of_programs", count(run.old_accounts + run.new_accounts)},
          {"requests_of_people", count(day.requests_of_people)},
          {"requests_of_programs", count(day.requests_of_programs)},
          {"seats_sold_to_people", count(day.sold_to_people)},
          {"seats_sold_to_programs", count(day.sold_to_programs)},
          {"peoples_share_of_their_fair_share", day.share_of_fair(run)},
          {"people_slowed_share", count(day.people_slowed) / count(run.people)},
          {"tricks", count(day.tricks)},
          {"tricks_that_worked", count(day.tricks_that_worked)},
          {"seconds_to_sell", day.seconds_to_sell},
          {"findings_in_the_record", count(day.findings.size())}};
}

}  // namespace chepiao::bench
