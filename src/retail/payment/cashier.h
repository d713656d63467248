#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "platform/base/clock.h"
#include "platform/base/result.h"
#include "retail/payment/payout_guard.h"
#include "retail/payment/provider.h"
#include "retail/payment/reversal_scan.h"
#include "retail/payment/till.h"

namespace chepiao::payment {

// By brand; those that are not in use are null.
using providers = std::array<std::shared_ptr<provider>, kBrands>;

struct cashier_options {
  seconds look_every{20};           // at the till
  std::size_t calls_max = 32;       // under way, for each provider
  std::size_t tasks_max = 200'000;  // followed at a time; the rest waits in the engine
  std::size_t worries_shown_max = 500;
};

// Something that does not go as it should.
struct worry {
  payment_id payment;
  std::uint32_t payout = 0;  // 0: about the payment itself
  brand by{};
  minor_units amount{};
  currency money;
  instant since{};
  instant next{};  // when it is tried again
  std::uint32_t tries = 0;
  std::string said;
};

// Refunds that the buyer does not have, and that are not simply on their way.
struct unpaid_refunds {
  minor_units delayed{};  // the provider refused or failed, or does not answer
  minor_units held{};     // by a dispute or an earlier refund of their payment
};

// Sees to it that every payment ends and that all money that is due back is given back: asks
// providers about payments that are silent, closes those whose order is over, sends payouts until
// they are confirmed, and polls for reversals. Keeps nothing that would be missed: it begins anew
// from the till. Has no thread and no time of its own.
class cashier {
 public:
  // All outlive the cashier. What answers later than that is not heard.
  cashier(till&, providers const&, clock const&, cashier_options = {});
  ~cashier();
  cashier(cashier const&) = delete;
  cashier& operator=(cashier const&) = delete;

  // Does what is due. One thread at a time; waits for the till only.
  void work();
  // When there is something to do again; in the past: now. The same thread.
  instant next() const;

  // From here on any thread.

  // Called, perhaps within work(), when work() has something to do earlier than next() said. Must
  // not block and not call the cashier.
  void on_news(std::function<void()> wake);
  // Somebody waits for this payment, or had a payout's trouble seen to: try soon.
  void hurry(payment_id, std::uint32_t payout = 0);
  // The amount due of this order may have changed: its open payments are checked within a second.
  void recheck(order_id);
  unpaid_refunds unpaid_refunds_of(order_id) const;
  // The oldest first.
  std::vector<worry> worries() const;
  // Whoever settles a provider's payout by hand goes through it.
  payout_guard& guard() { return guard_; }

 private:
  using key = std::pair<payment_id, std::uint32_t>;  // 0: the payment itself, else the payout

  using matter = std::variant<open_payment, due_payout>;

  struct task {
    matter what;
    instant due{};
    instant tried{};
    instant worried_since{};  // 1970: all is well
    std::uint64_t look = 0;   // the last one that found it at the till
    std::size_t tries = 0;
    bool is_under_way = false;
    bool is_closing = false;
    bool needs_check = false;     // of its amount, since its last call began
    bool is_staff_retry = false;  // until the provider has answered it
    bool is_number_checked = false;  // the provider has no other refund under this payout's number
    bool waits_for_earlier = false;  // of the same payment
    std::uint32_t refusals = 0;
    std::string said = {};
  };
  struct hurried {};
  using news = std::variant<hurried,
                            std::expected<standing, trouble>,
                            std::expected<payout_standing, trouble>,
                            result<void>>;
  using timed_key = std::pair<instant, key>;

  // Whoever answers has it in hand, even if the cashier is gone by then.
  struct letter_box {
    std::mutex mutex;
    std::vector<std::pair<key, news>> mail;
    std::set<order_id> changed_orders;
    std::function<void()> wake;
    void put(key, news);
    void ring();
  };

  static brand brand_of(task const&);
  // For an answer that puts what it is told into the letter box.
  template <typename Outcome>
  auto answer(key) const;
  bool read_mail();
  void renew_keys();
  void look();
  void found(key, matter, bool needs_check = false);
  void forget_what_is_gone();
  bool start_next(std::size_t lane);
  void ask(key, task&, open_payment const&);
  void ask(key, task&, due_payout const&);
  bool defer_behind_earlier(key, task&);
  void on(key, task&, hurried);
  void on(key, task&, std::expected<standing, trouble>);
  void on(key, task&, std::expected<payout_standing, trouble>);
  void on(key, task&, result<void>);
  void plan(key, task&, instant due);
  void rest(key, task&);  // until its next try
  void worry_about(key, task&, std::string said);
  void calm(key, task&);
  void set_held(key, bool);
  void publish_unpaid_refunds();
  void drop(key, task&);
  void publish();

  till& till_;
  providers const& providers_;
  clock const& time_;
  cashier_options options_;
  std::shared_ptr<letter_box> const box_ = std::make_shared<letter_box>();

  std::map<key, task> tasks_;
  payout_guard guard_;
  std::vector<reversal_scan> scans_;                 // by brand
  std::array<std::set<timed_key>, kBrands> queues_;  // what is not under way, by when it is due
  std::array<std::size_t, kBrands> under_way_{};
  std::set<timed_key> worried_;
  std::set<key> held_;
  std::set<order_id> changed_orders_;  // since the last look
  std::uint64_t look_ = 0;
  instant looked_{};
  instant next_look_{};
  instant next_keys_{};
  bool worries_changed_ = false;

  mutable std::mutex mutex_;  // for what other threads see
  std::vector<worry> worries_;
  std::map<order_id, unpaid_refunds> unpaid_refunds_;
};

}  // namespace chepiao::payment
