#include "server/wiring/retail_modules.h"

#include <cstddef>
#include <exception>
#include <utility>

#include <spdlog/spdlog.h>

#include "agency/service/open_sales.h"
#include "identity/accounts/customer_directory.h"
#include "platform/base/await_result.h"
#include "platform/base/failure.h"
#include "retail/order_notices/watch_letter.h"
#include "retail/payment/bill_check.h"
#include "retail/waiting_room/sale_gate.h"
#include "retail/watch/watch_order.h"
#include "sales/read_model/order_view.h"
#include "server/common/voucher_code.h"
#include "server/wiring/pipeline_journal.h"

namespace chepiao::app {
namespace {

constexpr auto kWatchOrdersMax = std::size_t{100};

buyer_lookup buyers_for_notices(identity const& accounts,
                                std::atomic<api::agency_cloud*> const& agencies,
                                api::payment_counter const& payments) {
  auto out = buyer_lookup_in(accounts);
  out.voucher_code = [&accounts](voucher_id id) {
    return api::voucher_code(accounts.signature(), id);
  };
  out.reseller = [&agencies](account_id buyer) {
    auto* const all = agencies.load();
    auto const seller = all != nullptr ? agency::reseller_of(*all, buyer) : std::nullopt;
    return seller ? seller->name : "";
  };
  out.can_pay_online = [&payments](currency money) {
    return payments.methods(money) != std::vector{payment_method::balance};
  };
  return out;
}

}  // namespace

watch_module::watch_module(module_environment const& env,
                           pipeline& sales,
                           read_model_module& read_model,
                           identity& accounts,
                           notify_module& notifications)
    : records{env.config.folder},
      scheduler{{.catalog = env.catalog,
                 .sales = sales,
                 .records = records,
                 .time = env.time,
                 .tell =
                     [this](timetable const& schedule, watch_find const& found) {
                       return notify(schedule, found, outbound::letter_kind::seats_seen);
                     },
                 .notify_failure =
                     [this](timetable const& schedule, watch_failure const& failure) {
                       return notify(schedule, failure, letter_kind_of(failure));
                     },
                 .is_paused =
                     [&accounts](account_id account) {
                       return accounts.customers().is_disabled(account);
                     },
                 .read_orders = std::bind_front(&watch_module::read_orders, this)}},
      env_{env},
      sales_{sales},
      read_model_{read_model},
      accounts_{accounts},
      notify_{notifications} {
  scheduler.on_work([this] { runner_.ring(); });
}

// Resuming takes several reads for each job, so sales do not wait for it.
void watch_module::start() {
  if (env_.overrides.with_timers) {
    runner_.start([this] { return work(); });
  } else {
    resume_jobs();
  }
}

milliseconds watch_module::work() {
  if (!has_resumed_) {
    try {
      resume_jobs();
    } catch (std::exception const& e) {
      report_failure("resuming the watch jobs", e);
      return seconds{1};
    }
  }
  return scheduler.work();
}

// A job may have got its order just before the last shutdown. The order store knows, once it has
// caught up with the journal. From the first question on, the scheduler hears of new orders itself.
void watch_module::resume_jobs() {
  constexpr auto kTimeout = seconds{60};
  auto has_waited = false;
  scheduler.begin([&](account_id account, watch_id job) {
    if (!std::exchange(has_waited, true)) {
      read_model_.projection.wait_for(sales_.figures().durable_seq, kTimeout);
    }
    return recover(account, job);
  });
  has_resumed_ = true;
}

watchman::found_out watch_module::recover(account_id account, watch_id job) {
  auto out = watchman::found_out{.is_account_gone = !accounts_.username_of(account)};
  for (auto const& each : read_model_.orders->orders_of(account, "", kWatchOrdersMax).orders) {
    auto const has_waited = is_waiting_order_of(each.order, job);
    if (is_order_of(each.order, job) || (has_waited && was_ticketed(each.status))) {
      out.orders.insert(out.orders.begin(), {each.order, each.status, each.tickets});
    }
    if (has_waited && !out.waiting) {
      out.waiting = view_of(each);  // the newest comes first
    }
  }
  return out;
}

std::optional<std::vector<order_view>> watch_module::read_orders(account_id account,
                                                                 std::uint64_t seq,
                                                                 milliseconds timeout) {
  if (read_model_.projection.applied_seq() < seq &&
      !read_model_.projection.wait_for(seq, timeout)) {
    return std::nullopt;
  }
  try {
    auto out = std::vector<order_view>{};
    for (auto& each : read_model_.orders->orders_of(account, "", kWatchOrdersMax).orders) {
      out.push_back(view_of(std::move(each)));
    }
    return out;
  } catch (std::exception const& e) {
    report_failure("reading the orders of a watch job's account", e);
    return std::nullopt;
  }
}

// True once every message is durable in the outbox.
template <typename News>
bool watch_module::notify(timetable const& schedule, News const& news, outbound::letter_kind kind) {
  try {
    auto all_stored = true;
    for (auto const& to : notify_.recipients(news.account, kind)) {
      auto const stored = await_result<void>([&](auto done) {
        notify_.post.box().post(letter_about(schedule, news, to, env_.config.site.get()),
                                std::move(done));
      });
      all_stored = (stored || stored.error().code == refusal_code::invalid_field) && all_stored;
    }
    return all_stored;
  } catch (std::exception const& e) {  // the account's settings cannot be read
    spdlog::error("the email about a watch job was not queued yet: {}", e.what());
    return false;
  }
}

order_notices_module::order_notices_module(module_environment const& env,
                                           std::uint64_t journal_end,
                                           pipeline& sales,
                                           read_model_module& read_model,
                                           identity const& accounts,
                                           shop_store const& shop,
                                           earlier_tax const& earlier_rates,
                                           watch_records& watch_jobs,
                                           api::payment_counter const& payments,
                                           notify_module& notify)
    : resumes_after{notify.post.letters_end(journal_end)},
      writer{{.catalog = env.catalog,
              .projected = read_model.projection,
              .orders = *read_model.orders,
              .data_folder = env.config.folder,
              .jobs = watch_jobs,
              .time = env.time,
              .box = notify.post.box(),
              .who = std::bind_front(&notify_module::recipients, &notify),
              .has_contact = std::bind_front(&notify_module::has_contact, &notify),
              .read_journal = journal_of(sales).read,
              .buyers = buyers_for_notices(accounts, agencies, payments),
              .sales = &sales},
             resumes_after},
      outbox_{notify.post.box()},
      assets_{env, journal_end, read_model, accounts, shop, earlier_rates} {}

void order_notices_module::start() {
  outbox_.use_assets({.brand = std::bind_front(&email_asset_source::brand, &assets_),
                      .files = std::bind_front(&email_asset_source::files, &assets_)});
}

void payments_module::start() {
  using sandbox = api::payment_counter::sandbox;
  auto const& arguments = env_.config.arguments;
  office_ = std::make_unique<payment_office>(
      outbound::dialer_options{.rules = arguments.payments
                                            ? outbound::egress_rules{.anywhere = true}
                                            : outbound::administrator_rules(),
                               .trusted = arguments.trusted,
                               // For 1,500 payments a second, if a provider takes 300 ms.
                               .calls_max = 2048,
                               .connections_max = 512},
      failures_, sales_, top_ups_.get(), env_.time);
  if (top_ups_) {
    // The sandbox is on by default without providers, but a balance buys real work at terminals.
    auto const is_demo = env_.config.demo == demo_policy::create;
    counter.take_top_ups(*top_ups_, is_demo && env_.config.sandbox ? sandbox::open : sandbox::shut);
  }
}

void payments_module::stop() {
  if (office_) {
    office_->stop();
  }
}

std::function<std::string()> payments_module::bill_checker(order_store& orders) {
  return [this, &orders] {
    auto const providers = office_->providers();
    return bill_check{providers, orders, env_.time, top_ups_.get(), &office_->till()}.run();
  };
}

void waiting_rooms_module::start() {
  rooms_.emplace(records, env_.time, env_.random, accounts_.hall_key());
  if (!api::restore_gates(sales_, *rooms_, env_.time.now())) {
    spdlog::warn("the engine does not know of every sale with a waiting room");
  }
  rooms_->on_work([this] { runner_.ring(); });
  if (env_.overrides.with_timers) {
    runner_.start([this] {
      rooms_->work();
      return env_.until(rooms_->next_due());
    });
  }
}

void waiting_rooms_module::stop() {
  runner_.stop();
  if (rooms_) {
    rooms_->stop();
  }
}

}  // namespace chepiao::app
