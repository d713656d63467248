#include "server/wiring/alerts_module.h"

#include <exception>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "identity/accounts/access_control.h"
#include "identity/accounts/customer_directory.h"
#include "identity/accounts/reach.h"
#include "platform/base/failure.h"
#include "platform/base/lease_deadline.h"

namespace chepiao::app {
namespace {

constexpr auto kRecipientsLastFor = seconds{30};
constexpr auto kReceiptPoll = milliseconds{200};
constexpr auto kLastReceiptsTimeout = seconds{3};

// The same for a repeated attempt, so that a receiver can drop a duplicate.
std::string alert_id(std::string const& recipient, health::alert_message const& message) {
  return fmt::format("alert{:x}", std::hash<std::string>{}(recipient + message.text));
}

health::finding reach_finding(std::size_t recipients, std::vector<std::string> const& unreachable) {
  if (recipients == 0) {
    return {health::level::notice, {"没有管理员能收到", "No administrator can be reached"}};
  }
  if (!unreachable.empty()) {
    return {health::level::notice,
            {fmt::format("{} 收不到", fmt::join(unreachable, "、")),
             fmt::format("Cannot reach {}", fmt::join(unreachable, ", "))}};
  }
  return {health::level::ok,
          {fmt::format("{} 个邮箱或通知渠道", recipients),
           fmt::format("Addresses and channels: {}", recipients)}};
}

}  // namespace

alerts_module::alerts_module(module_environment const& env,
                             identity& accounts,
                             post_office& post,
                             live_value<std::string> heartbeat_url,
                             outbound::caller& heartbeat_client,
                             std::function<health::check_list()> list_checks)
    : heartbeat{std::move(heartbeat_url), heartbeat_client, env.time},
      env_{env},
      accounts_{accounts},
      post_{post},
      list_checks_{std::move(list_checks)},
      alerter_{checks_, env.config.folder / "alerts", env.files, env.time} {}

void alerts_module::start() {
  checks_ = list_checks_();
  if (env_.overrides.with_timers) runner_.start([this] { return run(); });
}

void alerts_module::stop() {
  runner_.stop();
  alerter_.finish(kLastReceiptsTimeout);
}

milliseconds alerts_module::run() {
  if (is_paused()) return milliseconds::max();  // another node may lead by now
  if (sends_heartbeat()) heartbeat.send_if_due();
  if (alerter_.observe() ||
      health::has_elapsed(kRecipientsLastFor, recipients_found_at_, env_.time.now())) {
    find_recipients();
  }
  return alerter_.deliver() ? kReceiptPoll : milliseconds::max();
}

// If identity.db is the problem, the recipients that were found last still get the alert.
void alerts_module::find_recipients() {
  auto const now = recipients_found_at_ = env_.time.now();
  auto const access = accounts_.access().book();
  auto administrators = std::set<account_id>{};
  for (auto const& each : access->grants()) {
    if (each.role == kAdministratorRole && each.where == scope{} &&
        now < each.until.value_or(instant::max()) &&
        !accounts_.customers().is_disabled(each.holder)) {
      administrators.insert(each.holder);
    }
  }
  auto all = std::vector<health::alert_recipient>{};
  auto unreachable = std::vector<std::string>{};
  try {
    for (auto const each : administrators) {
      auto const before = all.size();
      add_recipients(each, all);
      if (all.size() == before) unreachable.push_back(accounts_.username_of(each).value_or(""));
    }
  } catch (std::exception const& e) {
    report_failure("finding the recipients of alerts", e);
    return;
  }
  reach_.set(reach_finding(all.size(), unreachable));
  alerter_.set_recipients(std::move(all));
}

void alerts_module::add_recipients(account_id account, std::vector<health::alert_recipient>& all) {
  auto const person = reach_of(accounts_, &post_.box(), account, outbound::message_subject::work);
  if (person.gets_messages()) {
    auto const id = fmt::format("account {}", std::to_underlying(account));
    all.push_back({id, [this, id, to = person](auto changes, auto done) {
                     auto const in = to.speaks == language::zh ? language::zh : language::en;
                     auto const message = write(changes, in);
                     post_.send_now(to.address, in, message.email, alert_id(id, message),
                                    std::move(done));
                   }});
  }
  for (auto const& channel : post_.channels().wanting(account, channels::event::alert)) {
    auto const id = fmt::format("channel {}", channel.id);
    all.push_back({id, [this, id, account, channel](auto changes, auto done) {
                     auto const in =
                         channel.what.speaks == language::zh ? language::zh : language::en;
                     auto const message = write(changes, in);
                     post_.channels().send(
                         account, channel,
                         {.what = channels::event::alert,
                          .facts = {{"title", message.email.subject}, {"text", message.text}}},
                         alert_id(id, message), std::move(done));
                   }});
  }
}

health::alert_message alerts_module::write(std::span<health::alert_change const> changes,
                                           language in) const {
  auto const catalog = env_.catalog.current();
  auto const& schedule = catalog->schedule();
  return health::write_alert(
      changes, {schedule.name, env_.config.site.get(), schedule.operator_offset(env_.time.now())},
      in);
}

}  // namespace chepiao::app
