#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "platform/base/clock.h"
#include "retail/payment/pipeline_till.h"
#include "sales/command/payment_view.h"
#include "sales/engine/engine.h"
#include "test/sales/engine/memory_archive.h"
#include "test/support/small_world.h"

namespace chepiao::test {

// The real engine as a cashier's till. What it decided is durable, and told, with the next flush; a
// crash loses what is not.
class engine_till final : public payment::till {
 public:
  explicit engine_till(clock const& time) : time_{time} {}

  // Before everything else. The world outlives the till.
  void sell(small_world const& world) {
    rules_.emplace(world.rules());
    restart();
  }

  result<order_view> ask(command_body body, std::optional<command_identity> who = {}) {
    run_timers();
    auto decided =
        TRY(machine_->decide({.identity = std::move(who), .body = std::move(body)}, time_.now()));
    if (decided.happened) {
      happen(*std::move(decided.happened));
    }
    return decided.answer ? machine_->view(*decided.answer) : order_view{};
  }
  // The same, and it is durable at once.
  result<order_view> ask_durably(command_body body, std::optional<command_identity> who = {}) {
    auto answer = ask(std::move(body), std::move(who));
    flush();
    return answer;
  }

  void flush() {
    for (auto& one : fresh_) {
      if (on_durable) {
        on_durable(one);
      }
      archive_.follow(one);
      durable_.push_back(std::move(one));
    }
    fresh_.clear();
    if (durable_.size() > kSnapshotEvery) {
      auto out = byte_writer{};
      machine_->save(out);
      snapshot_ = out.take();
      durable_.clear();
    }
    for (auto& [tell, answer] : std::exchange(waiting_, {})) {
      tell(std::move(answer));
    }
  }

  // Whoever waits for an answer hears that nobody is there.
  void crash() {
    lost_ += fresh_.size();
    fresh_.clear();
    restart();
    for (auto& [tell, answer] : std::exchange(waiting_, {})) {
      tell(refuse(refusal_code::stopping));
    }
  }

  engine const& machine() {
    run_timers();
    return *machine_;
  }
  payment_view view(payment_id id, account_id account) {
    if (auto const live = machine().find_payment(id, account)) {
      return *live;
    }
    flush();
    return view_of(id, archive_.find(id)->what.row);
  }
  std::uint64_t lost() const { return lost_; }  // records

  // Like the pipeline's, reads tell nothing that a crash could still take back.
  result<page> read(payment_id from) override {
    run_timers();
    flush();
    auto const found = machine_->under_way(from, 512);
    auto out = page{.open = {}, .due = {}, .next = found.next};
    for (auto const& each : found.open) {
      out.open.push_back({.what = {.id = each.payment,
                                   .order = each.order,
                                   .amount = each.amount,
                                   .money = each.money,
                                   .begun_at = each.begun_at,
                                   .until = each.payable_until},
                          .by = brand_of(each.method)});
    }
    for (auto const& each : found.due) {
      out.due.push_back({.what = api::payout_of(each), .by = brand_of(each.method)});
    }
    return out;
  }
  bool is_due(payment_id payment, std::uint32_t number) override {
    flush();
    auto const found = machine_->under_way(payment, 1);
    return std::ranges::any_of(found.due, [&](payout_view const& each) {
      return each.payment == payment && each.number == number;
    });
  }
  void take(payment_id payment, payment::money_seen const& seen, done tell) override {
    submit_or_restore(take_payment{.payment = payment,
                        .amount = seen.amount,
                        .money = seen.money,
                        .reference = seen.reference,
                        .is_test = seen.is_test},
           std::move(tell));
  }
  void end(payment_id payment, done tell) override {
    submit(end_payment{payment}, std::move(tell));
  }
  void settle(payment_id payment,
              std::uint32_t number,
              payment::payout_standing const& outcome,
              done tell) override {
    submit(api::settlement_of(payment, number, outcome), std::move(tell));
  }
  void report(payment::brand by, payment::reversal_report const& report, done tell) override {
    submit_or_restore(api::reversal_command(by, report), std::move(tell));
  }

  static payment::brand brand_of(payment_method method) {
    return method == payment_method::alipay       ? payment::brand::alipay
           : method == payment_method::wechat_pay ? payment::brand::wechat_pay
                                                  : payment::brand::stripe;
  }
  static payment_method method_of(payment::brand by) {
    constexpr auto kMethods =
        std::array{payment_method::alipay, payment_method::wechat_pay, payment_method::stripe};
    return kMethods[std::to_underlying(by)];
  }

  // Somebody waits for a flush; else each answer is durable at once.
  std::function<void()> on_waiting;
  std::function<void(record const&)> on_durable;

 private:
  static constexpr auto kSnapshotEvery = std::size_t{200'000};  // records

  // As in the server, the archive is read only after a refusal, which waits for a flush.
  void submit_or_restore(auto command, done tell) {
    submit(command, [this, command, tell = std::move(tell)](result<void> first) mutable {
      if (first || first.error().code != refusal_code::unknown_payment) {
        return tell(std::move(first));
      }
      submit(archive_.complete(command), std::move(tell));
    });
  }

  void submit(command_body body, done tell) {
    auto const answer = ask(std::move(body));
    waiting_.emplace_back(std::move(tell),
                          answer ? result<void>{} : std::unexpected{answer.error()});
    if (!on_waiting) {
      flush();
    } else if (waiting_.size() == 1) {
      on_waiting();
    }
  }

  void happen(record what) {
    auto const at = what.at;
    machine_->apply(what);
    fresh_.push_back(std::move(what));
    while (machine_->has_to_serve(at)) {
      auto served = machine_->decide({.identity = {}, .body = serve_waitlist{}}, at);
      machine_->apply(*served->happened);
      fresh_.push_back(*std::move(served->happened));
    }
  }

  // Each at its time, however long nobody has asked.
  void run_timers() {
    for (auto due = machine_->next_due(); due && due->at <= time_.now();
         due = machine_->next_due()) {
      timers_at_ = std::max(timers_at_, due->at);
      auto decided = machine_->decide({.identity = {}, .body = std::move(due->body)}, timers_at_);
      happen(*std::move(decided->happened));
    }
    timers_at_ = time_.now();
  }

  void restart() {
    machine_ = std::make_unique<engine>(*rules_, nullptr);
    if (!snapshot_.empty()) {
      auto in = byte_reader{snapshot_};
      machine_->load(in);
    }
    for (auto const& one : durable_) {
      machine_->apply(one);
    }
  }

  clock const& time_;
  std::optional<selling_rules> rules_;
  std::unique_ptr<engine> machine_;
  std::vector<std::byte> snapshot_;
  std::vector<record> durable_;  // since the snapshot
  std::vector<record> fresh_;
  memory_archive archive_;
  std::vector<std::pair<done, result<void>>> waiting_;
  std::uint64_t lost_ = 0;
  instant timers_at_{};  // time never falls back
};

}  // namespace chepiao::test
