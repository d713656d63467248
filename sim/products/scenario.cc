#include "sim/products/scenario.h"

#include <cstdio>
#include <functional>
#include <optional>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "sales/verify/audit.h"
#include "sim/catalog/server.h"
#include "sim/crash.h"
#include "sim/demand.h"
#include "sim/journal_fold.h"
#include "sim/products/decision_check.h"
#include "sim/products/random_command.h"
#include "sim/products/report_check.h"
#include "sim/products/view_check.h"
#include "sim/steps.h"
#include "test/sales/verify/resumed_audit.h"
#include "test/support/temporary_folder.h"

namespace chepiao::sim::products {
namespace {

constexpr auto kOrderStoreEvery = std::uint64_t{3};  // seeds

// What an event says about the coverage of a run; empty: nothing.
struct sight_of {
  std::string_view operator()(auto const&) const { return {}; }
  std::string_view operator()(order_reserved const& e) const {
    if (e.replaces && e.replaces->reclaimed > minor_units{})
      return "changes that reclaim a discount";
    if (e.replaces && kept_discount(e.tickets.front()) > 0) return "changes with a kept discount";
    if (auto const& t = e.tickets.front(); t.offer->pass && full_fare(t) > 0) {
      return "rides partly on a pass";
    }
    return !e.replaces ? "holds" : e.replaces->keeps_places ? "changes of extras" : "changes";
  }
  std::string_view operator()(tickets_changed const& e) const {
    return e.cause == refund_cause::disruption ? "orders moved" : "changes completed";
  }
  std::string_view operator()(tickets_refunded const& e) const {
    if (e.uncollected > minor_units{}) return "refunds too small for a lost discount";
    return e.reclaimed > minor_units{} ? "refunds that reclaim a discount" : "other refunds";
  }
  std::string_view operator()(discount_returned const&) const { return "discounts returned"; }
  std::string_view operator()(fee_returned const&) const { return "fees returned"; }
  std::string_view operator()(sale_voided const&) const { return "sales voided"; }
  std::string_view operator()(card_issued const&) const { return "cards issued"; }
  std::string_view operator()(card_refunded const&) const { return "cards refunded"; }
  std::string_view operator()(voucher_redeemed const&) const { return "vouchers redeemed"; }
  std::string_view operator()(order_granted const&) const { return "waitlist requests served"; }
  std::string_view operator()(departure_revised const&) const { return "departures revised"; }
  std::string_view operator()(day_closed const&) const { return "ledgers compared"; }
};

class scenario {
 public:
  scenario(std::uint64_t seed, bool prints) : seed_{seed}, prints_{prints}, random_{seed} {
    batch_records_max_ = random_.percent(50) ? random_.between(1, 4) : 64;
    takes_snapshots_ = random_.percent(70);
    lists_.push_back(first_price_list(random_));
    say(to_text(lists_.front()));
    start();
    activate();
    auto const money = timetable{}.money;
    for (auto const& each : kPromos) {
      ask({create_promo_code{each.code,
                             {.percent_off = each.percent,
                              .amount_off = minor_units{each.amount},
                              .money = money,
                              .minimum_total = minor_units{each.minimum_total}}},
           ""});
    }
    server_->flush();
    if (seed % kOrderStoreEvery == 0) {
      store_.emplace(folder_.emplace().path());
    }
  }

  void play_step(std::uint64_t number) {
    random_ = dice{seed_ * 1'000'003 + number};
    random_ = dice{random_.next()};
    surviving_crashes([&] { step(); });
  }

  history finish() {
    server_->spare();
    restart();
    for (auto const days : {catalog::kDays + 1, 15, 1}) {  // a gift card is refundable for 14 days
      clock_ += seconds{days * 86'400};
      settle();
    }
    check_journal();
    check_reports(server_->log(), lists_);
    return std::move(out_);
  }

 private:
  void say(std::string const& text) const {
    if (prints_ && !text.empty()) {
      fmt::print("{}{}", text, text.ends_with('\n') ? "" : "\n");
      std::fflush(stdout);
    }
  }
  void note(std::string_view what) { ++out_.seen[fmt::format("products: {}", what)]; }

  void surviving_crashes(std::function<void()> const& action) {
    try {
      action();
    } catch (crashed const& death) {
      say(fmt::format("  {}", death.how));
      ++out_.crashes;
      clock_ += seconds{1};
      start();
      surviving_crashes([&] { check_views(); });
    }
  }

  void start() {
    server_.reset();
    auto const load = [this](catalog_version version, digest256 const& digest) {
      return snapshot_of(lists_.at(catalog::serial_of(digest)), version,
                         catalog::serial_of(digest));
    };
    server_.emplace(data_,
                    catalog::server_options{.batch_records_max = batch_records_max_,
                                            .stored = snapshot_of(lists_.front(), {}, 0),
                                            .load_version = load,
                                            .observe = [this](record const& r) { observe(r); }},
                    clock_);
    ++out_.lives;
    demand(server_->recovered().notes.empty(), "a good snapshot was passed over: {}",
           fmt::join(server_->recovered().notes, "; "));
    model_ = model{lists_};
    for_each_record(server_->log(), [&](record const& r) { model_.fold(r); });
    if (server_->recovered().snapshot_seq > 0) {
      note("recoveries from a snapshot");
      demand(server_->state().state_root() == replayed_root(),
             "a snapshot and a full replay give different states");
    }
  }

  digest256 replayed_root() {
    return root_of(server_->log(), rules_of(*snapshot_of(lists_.front(), {}, 0)));
  }

  void observe(record const& r) {
    model_.fold(r);
    for (auto const& one : r.events) {
      if (auto const what = std::visit(sight_of{}, one); !what.empty()) {
        note(what);
      }
    }
  }

  void settle() {
    server_->advance_to(clock_);
    server_->run_timers();
    server_->flush();
  }

  void restart() {
    check_views();
    auto const live = server_->state().state_root();
    start();
    demand(server_->state().state_root() == live, "a restart gives another state");
    check_views();
  }

  void check_views() {
    settle();
    model_.check_seats();
    check_shown(model_, server_->state(), server_->seats(), server_->now());
    if (store_) {
      catch_up(*store_, server_->log());
      check_stored(model_, server_->state(), *store_);
    }
  }

  void step() {
    server_->advance_to(clock_);
    server_->run_timers();
    auto const roll = random_.below(100);
    if (roll < 92) {
      sell();
    } else if (roll < 97) {
      clock_ += seconds{60 * random_.between(1, 400)};
      say(fmt::format("it is {}", to_rfc3339(clock_, seconds{8 * 3600})));
    } else if (roll < 99) {
      lists_.push_back(next_price_list(model_.in_force(), random_));
      say("activate\n" + to_text(lists_.back()));
      activate();
    } else if (random_.percent(50)) {
      say("restart");
      restart();
    }
    if (takes_snapshots_ && random_.percent(3)) {
      server_->want_snapshot();
    }
    if (random_.percent(1)) {
      server_->crash_after(random_.below(5), random_.percent(50));
    }
    if (random_.percent(50)) {
      server_->flush();
    }
    if (random_.percent(5)) {
      check_views();
    }
  }

  void sell() {
    auto const drawn = draw_command(model_, server_->now(), random_);
    auto const id = drawn ? ask(*drawn) : std::nullopt;
    while (id && model_.order(*id).is_unpaid() && !model_.order(*id).open_payment &&
           random_.percent(70)) {
      ask(draw_payment(model_, *id, random_));
    }
    model_.check_seats();
  }

  // Binds a command that can be quoted to its quote.
  std::optional<quote_view> add_quote(command_body& body) const {
    return std::visit(
        [this](auto& asked) -> std::optional<quote_view> {
          if constexpr (requires { asked.quoted; }) {
            if (auto const cost = server_->state().quote(asked, server_->now())) {
              asked.quoted = quoted_cost{cost->to_pay, cost->to_return, cost->fee, instant::max()};
              return *cost;
            }
          }
          return std::nullopt;
        },
        body);
  }

  // Returns the order that the command answers with.
  std::optional<order_id> ask(drawn_command const& drawn) {
    say(drawn.text);
    ++out_.commands;
    server_->run_timers();
    server_->prepare();
    auto body = drawn.body;
    auto const cost = add_quote(body);
    auto const decided = server_->state().decide({.identity = {}, .body = body}, server_->now());
    if (!decided) {
      auto const code = row_of(decided.error().code).wire_code;
      say(fmt::format("  refused: {}", code));
      note(fmt::format("refused as {}", code));
      demand(!cost, "refused as {} after a quote", code);
      check_refused(model_, body, decided.error().code, server_->now());
      return std::nullopt;
    }
    if (decided->happened) {
      check_granted(model_, body, *decided->happened);
    }
    if (!decided->answer) {
      server_->decide(operation_request{.asked = body, .tell = [](result<void> const&) {}});
      return std::nullopt;
    }
    auto const id = decided->answer->order;
    auto const is_refund = std::holds_alternative<refund_tickets>(body);
    auto const* const change = std::get_if<change_tickets>(&body);
    auto const* const extras = std::get_if<change_extras>(&body);
    auto const old = change != nullptr ? change->order : extras != nullptr ? extras->order : id;
    auto const returned = model_.orders().contains(old) ? model_.booking_of(old).returned : 0;
    auto const identity = command_identity{.id = {random_.next_digest()}, .digest = {}};
    server_->decide(command_request{.asked = {.identity = identity, .body = body},
                                    .tell = [](result<reply> const&) {}});
    demand(!cost || (count(cost->to_pay) == (is_refund ? 0 : model_.order(id).price) &&
                     count(cost->to_return) == model_.booking_of(id).returned - returned),
           "{} does not cost what was quoted", id);
    return id;
  }

  // The latest price list.
  void activate() {
    server_->prepare();
    auto const in_force = server_->state().version_in_force();
    auto const next = catalog_version{std::to_underlying(in_force) + 1};
    server_->decide(
        activation_request{.asked = {.next = snapshot_of(lists_.back(), next, lists_.size() - 1),
                                     .parent = in_force,
                                     .on_conflict = conflict_policy::move},
                           .switch_readers = {},
                           .tell = [](result<activation_result> const& answer) {
                             demand(answer && answer->is_active, "a price list is not activated");
                           }});
    ++out_.commands;
    do {
      server_->flush();
      server_->follow();
    } while (server_->state().is_following());
    check_views();
  }

  void check_journal() {
    auto& log = server_->log();
    auto const report = audit(log);
    demand(report.clean(), "the verifier finds {}: {}",
           report.clean() ? "" : report.findings.front().code,
           report.clean() ? "" : report.findings.front().detail);
    demand(test::resumes_like_one_pass(log, report.rows / 3 + 1),
           "a resumed audit differs from one pass");
    check_views();
    auto const left = server_->state().count();
    demand(left.departures + left.orders + left.keys == 0,
           "{} departures and {} orders stay in memory", left.departures, left.orders);
    out_.state_root = server_->state().state_root();
    demand(out_.state_root == replayed_root(), "a full replay gives another state");
    out_.records = report.records;
    out_.journal = log.end().hash;
    out_.lasted = clock_ - kStart;
  }

  std::uint64_t seed_;
  bool prints_;
  dice random_;
  std::size_t batch_records_max_ = 0;
  bool takes_snapshots_ = false;
  instant clock_ = kStart;
  std::vector<price_list> lists_;  // by serial
  model model_{lists_};
  catalog::data_folder data_;
  std::optional<catalog::server> server_;
  std::optional<test::temporary_folder> folder_;
  std::optional<order_store> store_;
  history out_;
};

}  // namespace

history play(catalog::story const& told, bool prints) {
  auto played = scenario{told.seed, prints};
  for (auto const number : told.steps) {
    played.play_step(number);
  }
  return played.finish();
}

}  // namespace chepiao::sim::products
