#include "sim/catalog/scenario.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <functional>
#include <numeric>
#include <optional>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "sales/verify/audit.h"
#include "sim/apart.h"
#include "sim/catalog/answer_check.h"
#include "sim/catalog/journey_check.h"
#include "sim/catalog/model.h"
#include "sim/catalog/random_command.h"
#include "sim/catalog/random_journey.h"
#include "sim/catalog/random_version.h"
#include "sim/catalog/server.h"
#include "sim/catalog/view_check.h"
#include "sim/catalog/whole_rides.h"
#include "sim/demand.h"
#include "sim/journal_fold.h"
#include "sim/products/scenario.h"
#include "sim/steps.h"
#include "test/sales/verify/resumed_audit.h"

namespace chepiao::sim::catalog {
namespace {

constexpr auto kStepsOfFirstRelease = std::uint64_t{25};
constexpr auto kReadModelEvery = std::uint64_t{20};  // seeds
constexpr auto kJourneysReadModelEvery = std::uint64_t{2};
constexpr auto kPolicyNames = std::array{"refuse", "move", "refund"};

bool is_same_impact(catalog_impact const& a, catalog_impact const& b) {
  auto const figures = [](catalog_impact const& of) {
    auto const& t = of.totals;
    return std::array{of.departures, of.conflicts, t.tickets, t.retimed,     t.fee_free,
                      t.reseated,    t.lost,       t.waiting, t.waiting_lost};
  };
  return figures(a) == figures(b);
}

class scenario {
 public:
  scenario(theme about, std::uint64_t seed, bool prints)
      : has_journeys_{about == theme::journeys}, seed_{seed}, prints_{prints}, random_{seed} {
    batch_records_max_ = random_.percent(70) ? random_.between(1, 4) : 64;
    takes_snapshots_ = random_.percent(70);
    is_first_release_ = random_.percent(25) && !has_journeys_;
    is_hurried_ = random_.percent(50);
    say(fmt::format("batches of {}{}\n{}", batch_records_max_,
                    is_first_release_ ? ", release 0.1.0" : "", to_text(plans_.front())));
    start();
    if (!is_first_release_) {
      activate_first_version();
    }
    if (has_journeys_) {
      for (auto const& code : journey_promo_codes()) {
        ask(drawn_command{code, "create the code " + code.code});
      }
      server_->flush();
    }
    if (seed_ % (has_journeys_ ? kJourneysReadModelEvery : kReadModelEvery) == 0) {
      read_model_.emplace();
    }
  }

  void play_step(std::uint64_t number) {
    random_ = dice{seed_ * 1'000'003 + number};
    random_ = dice{random_.next()};
    if (is_first_release_ && number >= kStepsOfFirstRelease) {
      upgrade();
    }
    surviving_crashes([&] { step(); });
  }

  history finish() {
    if (is_first_release_) {
      upgrade();
    }
    server_->spare();
    settle();
    check_views();
    restart();
    for (auto round = 0; round < 2; ++round) {  // orders leave a while after their trains close
      clock_ += seconds{(kDays + 1) * 86'400};
      settle();
    }
    check_journal();
    return std::move(out_);
  }

 private:
  void say(std::string const& text) const {
    if (prints_) {
      fmt::print("{}{}", text, text.ends_with('\n') ? "" : "\n");
      std::fflush(stdout);
    }
  }
  void note(std::string_view what) {
    ++out_.seen[fmt::format("{}: {}", has_journeys_ ? "journeys" : "catalog", what)];
  }

  void surviving_crashes(std::function<void()> const& action) {
    try {
      action();
    } catch (crashed const& death) {
      say(fmt::format("  {}", death.how));
      ++out_.crashes;
      note(server_->state().is_following() ? "crashes while following" : "other crashes");
      clock_ += seconds{random_.percent(80) ? 1 : 1800};
      start();
      surviving_crashes([&] {
        maybe_doom(20);
        settle();
        check_views();
      });
    }
  }

  void start() {
    server_.reset();
    asked_ = nullptr;
    offers_.clear();
    auto const stored = random_.percent(50) ? plans_.size() - 1 : random_.below(plans_.size());
    server_.emplace(data_,
                    server_options{.batch_records_max = batch_records_max_,
                                   .is_first_release = is_first_release_,
                                   .stored = snapshot_of(plans_[stored], {}, stored),
                                   .load_version =
                                       [this](catalog_version version, digest256 const& digest) {
                                         return snapshot_of(plans_.at(serial_of(digest)), version,
                                                            serial_of(digest));
                                       },
                                   .observe = [this](record const& r) { observe(r); }},
                    clock_);
    ++out_.lives;
    demand(server_->recovered().notes.empty(), "a good snapshot was passed over: {}",
           fmt::join(server_->recovered().notes, "; "));
    model_ = model{plans_};
    for_each_record(server_->log(), [&](record const& r) { model_.fold(r); });
    auto const& sales = model_.state();
    demand(sales.version >= acknowledged_version_, "an acknowledged version is lost");
    for (auto const id : acknowledged_orders_) {
      demand(sales.orders.contains(id), "the acknowledged order {} is lost", id);
    }
    demand(server_->state().version_in_force() == sales.version &&
               server_->state().is_following() == model_.is_following(),
           "the engine recovers another version");
    if (server_->recovered().snapshot_seq > 0) {
      note(model_.is_following() ? "recoveries from a snapshot into following"
                                 : "recoveries from a snapshot");
      demand(server_->state().state_root() == replayed_root(),
             "a snapshot and a full replay give different states");
    }
  }

  digest256 replayed_root() {
    return root_of(server_->log(), rules_of(*snapshot_of(plans_.front(), {}, 0)));
  }

  void observe(record const& r) {
    model_.fold(r);
    if (auto const* const asked = std::exchange(asked_, nullptr)) {
      check_granted(model_, *asked);
    }
    for (auto const& one : r.events) {
      if (has_journeys_) {
        observe_journeys(one);
      }
      if (auto const* const e = std::get_if<order_affected>(&one); e != nullptr && e->notifies) {
        note(e->change == order_change::schedule_changed ? "notices of a version"
                                                         : "notices on the day");
      } else if (auto const* const revised = std::get_if<departure_revised>(&one)) {
        note(revised->successor == revised->departure ? "departures revised"
                                                      : "departures with a new id");
      } else if (auto const* const change = std::get_if<tickets_changed>(&one)) {
        note(change->cause == refund_cause::disruption ? "orders moved" : "orders changed");
      } else if (std::holds_alternative<order_granted>(one)) {
        note("waitlist requests served");
      } else if (auto const* const paid = std::get_if<payment_received>(&one);
                 paid != nullptr && paid->pays_for) {
        note(paid->pays_for->low == paid->payment.low ? "payments in time"
                                                      : "late payments that buy again");
      }
    }
  }

  void observe_journeys(event const& one) {
    if (auto const* const e = std::get_if<order_affected>(&one); e != nullptr && e->alternative) {
      offers_.push_back(*e);
    } else if (auto const* const made = std::get_if<order_reserved>(&one)) {
      auto const legs = made->tickets.back().leg - made->tickets.front().leg + 1;
      note(fmt::format("{} with {} legs", made->replaces ? "changes" : "holds", legs));
      if (made->replaces && !made->replaces->others.empty()) {
        note("changes across orders");
      }
      if (made->replaces && !made->replaces->rebooks.empty()) {
        note("lost legs rebooked");
      }
      if (made->replaces && made->promo) {
        note("discounts kept");
      }
    }
  }

  void check_journeys() {
    server_->prepare();
    for (auto const& offer : std::exchange(offers_, {})) {
      check_alternative(model_, server_->state(), offer, server_->now(), out_.seen);
    }
    check_bookings(model_, server_->state(), server_->now(), out_.seen);
  }

  void settle() {
    server_->advance_to(clock_);
    server_->run_timers();
    server_->flush();
  }

  void restart() {
    settle();
    auto const live = server_->state().state_root();
    start();
    demand(server_->state().state_root() == live, "a restart gives another state");
    check_views();
  }

  void check_views() const {
    check_orders(model_, server_->state());
    check_published(model_, server_->seats());
  }

  void maybe_doom(std::uint64_t chance) {
    if (takes_snapshots_ && random_.percent(chance)) {
      server_->want_snapshot();
    }
    if (random_.percent(chance)) {
      server_->crash_after(random_.below(5), random_.percent(50));
    }
  }

  void step() {
    server_->advance_to(clock_);
    if (random_.percent(85)) {  // else timers are late, as within one round of the pipeline
      server_->run_timers();
    }
    auto const roll = random_.below(100);
    if (has_journeys_ && random_.percent(80)) {
      auto const draw = roll < 75 ? draw_journey_sale : draw_disruption;
      roll < 95 ? ask(draw(model_, server_->now(), random_)) : pass_time();
    } else if (roll < 68 || (is_first_release_ && roll >= 74)) {
      ask(draw_sale(model_.state(), seen_plan(), random_));
    } else if (roll < 74) {
      pass_time();
    } else if (roll < 85) {
      ask(draw_operation(model_.state(), seen_plan(), random_));
    } else if (roll < 99) {
      activate_random_version();
    } else {
      say("restart");
      restart();
    }
    if (has_journeys_) {
      check_journeys();
    }
    if (!is_first_release_) {
      maybe_doom(1);
    }
    if (random_.percent(50)) {
      server_->flush();
      if (has_journeys_ && read_model_) {
        read_model_->check_changes(model_, server_->state(), server_->log());
      }
    }
    if (random_.percent(10)) {
      check_views();
    }
  }

  plan const& seen_plan() {
    return random_.percent(20) ? plans_[previous_serial_] : model_.in_force();
  }

  void pass_time() {
    clock_ += seconds{60 * random_.between(1, is_hurried_ ? 500 : 40)};
    say(fmt::format("it is {}", to_rfc3339(clock_, seconds{8 * 3600})));
  }

  // Binds a command of this type to its quote, if it gets one.
  template <typename Command>
  bool add_quote(command_body& body) const {
    auto* const request = std::get_if<Command>(&body);
    if (request == nullptr) {
      return false;
    }
    auto const cost = server_->state().quote(*request, server_->now());
    if (cost) {
      request->quoted = quoted_cost{cost->to_pay, cost->to_return, cost->fee, instant::max()};
    }
    return cost.has_value();
  }

  void ask(std::optional<drawn_command> const& drawn) {
    if (!drawn) {
      return;
    }
    say(drawn->text);
    ++out_.commands;
    server_->prepare();
    model_.demand_nobody_waits_in_vain(server_->now());
    auto body = for_whole_rides(model_.state(), drawn->body, server_->now());
    auto const is_quoted =
        has_journeys_ && (add_quote<refund_tickets>(body) || add_quote<change_tickets>(body));
    auto const decided = server_->state().decide({.identity = {}, .body = body}, server_->now());
    if (!decided) {
      auto const code = row_of(decided.error().code).wire_code;
      say(fmt::format("  refused: {}", code));
      if (auto const* const change = std::get_if<change_tickets>(&body);
          change != nullptr && !change->booking_tickets.empty()) {
        check_refused(model_, *change, decided.error().code, server_->now());
        note(fmt::format("changes refused as {}", code));
      }
      demand(!is_quoted && !must_be_granted(model_, body, server_->now()), "refused as {}: {}",
             code, drawn->text);
      return;
    }
    asked_ = decided->happened ? &body : nullptr;
    if (decided->answer) {
      auto const identity = command_identity{.id = {random_.next_digest()}, .digest = {}};
      server_->decide(command_request{.asked = {.identity = identity, .body = body},
                                      .tell = [this](result<reply> const& answer) {
                                        acknowledged_orders_.push_back(answer.value().order.order);
                                      }});
    } else {
      server_->decide(operation_request{.asked = body, .tell = [](result<void> const&) {}});
    }
    auto const sets_a_state =
        std::holds_alternative<delay_departure>(body) || std::holds_alternative<set_platform>(body);
    if (sets_a_state) {
      auto const again = server_->state().decide({.identity = {}, .body = body}, server_->now());
      demand(!again || !again->happened, "an announcement that is repeated is recorded again");
    }
  }

  result<activation_result> activate(shared_catalog next,
                                     catalog_version parent,
                                     conflict_policy policy) {
    auto const version = next->version;
    auto has_switched = std::make_shared<bool>(false);
    answer_.reset();
    server_->decide(activation_request{
        .asked = {.next = std::move(next), .parent = parent, .on_conflict = policy},
        .switch_readers =
            [this, has_switched] {
              demand(!server_->state().is_following(),
                     "readers switch before the departures have followed");
              *has_switched = true;
            },
        .tell =
            [this, version, has_switched](result<activation_result> answer) {
              auto const is_active = answer && answer->is_active;
              demand(is_active == *has_switched, "readers switch only if a version is activated");
              acknowledged_version_ = is_active ? version : acknowledged_version_;
              answer_ = std::move(answer);
            }});
    server_->flush();
    while (!answer_) {
      demand(server_->state().is_following(), "an activation gets no answer");
      server_->follow();
      maybe_doom(parent == catalog_version{} ? 0 : 4);
      server_->flush();
    }
    return *std::exchange(answer_, std::nullopt);
  }

  void activate_first_version() {
    auto const answer =
        activate(snapshot_of(plans_.front(), catalog_version{1}, 0), {}, conflict_policy::refuse);
    demand(answer && answer->is_active && answer->impact.departures == 0,
           "the first version changes something");
  }

  void upgrade() {
    say("upgrade");
    settle();
    is_first_release_ = false;
    start();
    auto describe = describe_departures{};
    for (auto const& run : model_.state().runs) {
      describe.departures.push_back(run.id);
    }
    server_->decide(
        operation_request{.asked = std::move(describe), .tell = [](result<void> const&) {}});
    activate_first_version();
    check_views();
    note("upgrades from release 0.1.0");
  }

  void activate_random_version() {
    server_->prepare();
    auto const old_serial = model_.state().serial;
    auto const in_force = model_.state().version;
    auto next = model_.in_force();
    auto changes = std::vector<std::string_view>{};
    do {
      changes.push_back(change_randomly(next, plans_, random_));
    } while (random_.percent(45));
    auto const policy = random_.below(kPolicyNames.size());
    auto const is_stale = random_.percent(4);
    say(fmt::format("activate ({}): {}\n{}", is_stale ? "stale parent" : kPolicyNames.at(policy),
                    fmt::join(changes, ", "), to_text(next)));
    plans_.push_back(std::move(next));
    auto const number = std::to_underlying(in_force);
    auto snapshot = snapshot_of(plans_.back(), catalog_version{number + 1}, plans_.size() - 1);
    auto const preview = server_->state().preview(*snapshot, server_->now()).value();
    auto const is_refused =
        is_stale || (preview.conflicts > 0 && conflict_policy(policy) == conflict_policy::refuse);
    auto const root = is_refused ? server_->state().state_root() : digest256{};
    maybe_doom(12);
    ++out_.commands;
    auto const answer =
        activate(std::move(snapshot), is_stale ? catalog_version{number - 1} : in_force,
                 conflict_policy(policy));
    demand(is_stale == !answer, "a version with {} parent is {}",
           is_stale ? "a stale" : "the right", answer ? "decided" : "refused");
    demand(!answer || (is_same_impact(answer->impact, preview) && answer->is_active != is_refused),
           "an activation differs from its preview");
    if (is_refused) {
      say("  refused");
      note("activations refused");
      demand(server_->state().state_root() == root, "a refused activation changes the state");
    } else {
      note("activations");
      previous_serial_ = old_serial;
      auto const& did = model_.last_impact();
      auto const& told = preview.totals;
      demand(did.retimed == told.retimed && did.reseated == told.reseated && did.lost == told.lost,
             "the preview says {} retimed, {} reseated, {} lost, but it is {}, {}, {}",
             told.retimed, told.reseated, told.lost, did.retimed, did.reseated, did.lost);
      std::ranges::for_each(changes,
                            [&](auto change) { note(fmt::format("versions with: {}", change)); });
    }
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
    demand(report.captured_minor - report.returned_minor == model_.money_kept(),
           "the railway keeps {}, but has earned {}", report.captured_minor - report.returned_minor,
           model_.money_kept());
    for (auto const& [id, order] : model_.state().orders) {
      demand(std::ranges::all_of(order.tickets,
                                 [&](modelled_ticket const& t) {
                                   return !t.is_live || model_.state().has_place(t);
                                 }),
             "{} is neither moved nor refunded", id);
    }
    auto const left = server_->state().count();
    demand(left.departures + left.orders + left.keys == 0,
           "{} departures and {} orders stay in memory", left.departures, left.orders);
    out_.state_root = server_->state().state_root();
    demand(out_.state_root == replayed_root(), "a full replay gives another state");
    if (read_model_) {
      read_model_->check_all(model_, log);
      note("read models compared");
    }
    out_.records = report.records;
    out_.journal = log.end().hash;
    out_.lasted = clock_ - kStart;
  }

  bool has_journeys_;
  std::uint64_t seed_;
  bool prints_;
  dice random_;
  std::size_t batch_records_max_ = 0;
  bool takes_snapshots_ = false;
  bool is_first_release_ = false;
  bool is_hurried_ = false;  // time passes quickly, so versions meet trains that are under way
  instant clock_ = kStart;
  std::vector<plan> plans_{has_journeys_ ? connecting_plan()
                                         : first_plan()};  // by serial; refused ones too
  std::size_t previous_serial_ = 0;
  model model_{plans_};
  data_folder data_;
  std::optional<server> server_;
  std::optional<read_model_check> read_model_;
  std::vector<order_affected> offers_;   // of other trains, in this step
  command_body const* asked_ = nullptr;  // whose record is observed next
  std::optional<result<activation_result>> answer_;
  std::vector<order_id> acknowledged_orders_;
  catalog_version acknowledged_version_{};
  history out_;
};

}  // namespace

story whole_story(theme about, std::uint64_t seed, std::uint64_t steps) {
  auto out = story{.about = about, .seed = seed, .steps = std::vector<std::uint64_t>(steps)};
  std::iota(out.steps.begin(), out.steps.end(), 0);
  return out;
}

history play(story const& told, bool prints) {
  if (told.about == theme::products) {
    return products::play(told, prints);
  }
  auto played = scenario{told.about, told.seed, prints};
  for (auto const number : told.steps) {
    played.play_step(number);
  }
  return played.finish();
}

story shrink(story best) {
  auto const failure_of = [](story const& one) {
    return kind_of_failure(play_apart([&] { play(one); }));
  };
  auto const kind = failure_of(best);
  for (auto before = std::size_t{0}; before != best.steps.size();) {
    before = best.steps.size();
    for (auto size = std::max<std::size_t>(before / 2, 1); size > 0; size /= 2) {
      for (auto at = std::size_t{0}; at < best.steps.size();) {
        auto candidate = best;
        auto const from = candidate.steps.begin() + static_cast<std::ptrdiff_t>(at);
        candidate.steps.erase(
            from, from + static_cast<std::ptrdiff_t>(std::min(size, best.steps.size() - at)));
        if (failure_of(candidate) == kind) {
          best = std::move(candidate);
        } else {
          at += size;
        }
      }
    }
  }
  return best;
}

}  // namespace chepiao::sim::catalog
