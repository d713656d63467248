#include "server/connections/service.h"

#include <algorithm>
#include <exception>
#include <utility>

#include <spdlog/spdlog.h>

#include "platform/ip/address_kind.h"
#include "server/common/connection_refusals.h"
#include "server/connections/section_checks.h"
#include "server/connections/sms_section.h"
#include "server/connections/test_mode.h"
#include "server/settings/listen_address.h"

namespace chepiao::app::connections {

service::service(dependencies given)
    : deps_{std::move(given)}, listen_address_{config().site.get()} {
  auto first = state{.stored = deps_.store.load(), .problems = {}};
  backups.set(read_backups(nullptr, config()));
  for (auto const& each : all_sections()) {
    if (in_force(each.id, first.stored, config()) != nullptr) {
      apply(each.id, first);
    } else if (first.stored.contains(each.id)) {
      spdlog::warn("{} overrides the {} settings of the console",
                   overriding_flag(each.id, config().arguments), each.name);
    }
  }
  state_.set(std::move(first));
}

void service::start(payment_office& office) {
  auto const lock = std::lock_guard{mutex_};
  office_ = &office;
  auto next = current();
  apply_payments(next);
  publish(std::move(next));
}

void service::stop() {
  auto const lock = std::lock_guard{mutex_};
  office_ = nullptr;
}

void service::set_listen_address(std::string address) {
  auto const lock = std::lock_guard{mutex_};
  listen_address_ = std::move(address);
  if (!has_site()) config().site.set(listen_address_);
}

bool service::has_site() const {
  auto const now = current();
  return !config().arguments.site.empty() ||
         (now.stored.contains(section_id::site) && !now.problems.contains(section_id::site));
}

result<void> service::require_private() const {
  auto const& given = config().arguments;
  if (config().demo == demo_policy::create &&
      (!given.proxies.empty() ||
       !outbound::is_loopback_host(parse_listen_address(given.listen).host))) {
    return refuse(refusal_code::public_demo);
  }
  return {};
}

checked<void> service::test(section const& of,
                            field_values const& changes,
                            std::string const& send_to) {
  auto const lock = TRY(begin_change());
  auto const values = TRY(candidate(of, changes));
  return test_section(of, values, {.send_to = send_to}, deps_.client, deps_.with);
}

checked<std::vector<std::string_view>> service::save(section const& of,
                                                     field_values const& changes,
                                                     std::string const& send_to) {
  auto const lock = TRY(begin_change());
  auto const before = current().stored[of.id];
  auto const values = TRY(candidate(of, changes));
  auto names = std::vector<std::string_view>{};
  for (auto const& each : of.fields) {
    if (value_of(before, each.name) != value_of(values, each.name)) names.push_back(each.name);
  }
  // Stopping new payments must work while the provider is down.
  auto const only_stops =
      names.size() == 1 && names[0] == "only_refunds" && value_of(values, names[0]) == "true";
  auto const options = test_options{.calls_service = of.id != section_id::site && !only_stops,
                                    .send_to = send_to,
                                    .is_saved = true};
  TRY(test_section(of, values, options, deps_.client, deps_.with));
  if (auto const old = of.brand() ? deps_.payments.find(*of.brand()) : nullptr) {
    auto const changes_mode =
        read_provider(of, values, deps_.client, deps_.with)->is_in_test_mode() !=
        old->is_in_test_mode();
    // Each mode has its own webhook secret, and the test cannot notice an old one.
    if (changes_mode && of.id == section_id::stripe && !changes.contains("webhook_secrets")) {
      return refuse(refusal_code::secret_required, "webhook_secrets");
    }
    if (changes_mode || differs_in(kMerchant, of, before, values)) TRY(require_settled(of));
  }
  commit(of, values);
  return names;
}

result<void> service::remove(section const& of) {
  auto const lock = TRY(begin_change());
  // Only a take-over may end a standby.
  if (of.id == section_id::offsite && offsite_copy() != nullptr &&
      offsite_copy()->status().standby) {
    return refuse(refusal_code::server_replaced);
  }
  auto const stored = current().stored;
  if (in_force(of.id, stored, config()) != nullptr) {
    auto const needs_site = [&](section const& each) {
      return each.needs_site() && in_force(each.id, stored, config()) != nullptr;
    };
    if (of.id == section_id::site && std::ranges::any_of(all_sections(), needs_site))
      return refuse(refusal_code::site_required);
    TRY(require_settled(of));
  }
  if (stored.contains(of.id)) commit(of, {});
  return {};
}

result<void> service::take_over() {
  auto const lock = TRY(begin_change());
  if (deps_.with.offsite_copy != nullptr) deps_.with.offsite_copy->take_over();
  return {};
}

result<void> service::dismiss_missing_sales() {
  auto const lock = TRY(begin_change());
  if (deps_.with.offsite_copy != nullptr) deps_.with.offsite_copy->dismiss_missing_sales();
  return {};
}

result<std::unique_lock<std::mutex>> service::begin_change() {
  TRY(require_private());
  auto lock = std::unique_lock{mutex_, std::try_to_lock};
  if (!lock) return refuse(refusal_code::overloaded);
  if (office_ == nullptr) return refuse(refusal_code::stopping);
  return lock;
}

checked<field_values> service::candidate(section const& of, field_values const& changes) const {
  if (!overriding_flag(of.id, config().arguments).empty())
    return refuse(refusal_code::connection_overridden);
  if (of.needs_site() && !has_site()) return refuse(refusal_code::site_required);
  return merge(of, current().stored[of.id], changes);
}

// Only the account that took real money can finish its payments and refunds.
result<void> service::require_settled(section const& of) const {
  auto const brand = of.brand();
  if (!brand) return {};
  auto const provider = deps_.payments.find(*brand);
  if (!provider || provider->is_in_test_mode()) return {};
  auto const has_unfinished = TRY(office_->has_unfinished(*brand));
  if (has_unfinished) return refuse(refusal_code::provider_in_use);
  return {};
}

void service::commit(section const& of, field_values const& entered) {
  auto changed = stored_sections{{of.id, entered}};
  // Stored, so that removing the provider does not make tickets free again.
  if (of.brand()) changed[section_id::sandbox].emplace("enabled", "false");
  deps_.store.write(changed);
  auto next = current();
  for (auto const& [id, values] : changed) {
    next.problems.erase(id);
    next.stored.erase(id);
    if (!values.empty()) next.stored.emplace(id, values);
  }
  auto const is_site = of.id == section_id::site;  // the return addresses contain it
  apply(of.id, next);
  if (is_site && next.stored.contains(section_id::sign_on)) apply(section_id::sign_on, next);
  if ((is_site || of.brand() || of.id == section_id::sandbox) && !config().arguments.payments)
    apply_payments(next);
  publish(std::move(next));
  deps_.wake_jobs();
  spdlog::info("the {} settings were changed in the console", of.name);
}

void service::apply(section_id id, state& next) {
  if (!overriding_flag(id, config().arguments).empty()) return;
  auto const* const values = in_force(id, next.stored, config());
  try {
    use(id, values);
  } catch (std::exception const& e) {
    next.problems[id] =
        without_secrets(e.what(), section_of(id), values != nullptr ? *values : field_values{});
  }
}

// Null turns the section off.
void service::use(section_id id, field_values const* values) {
  auto const& with = deps_.with;
  if (id == section_id::site) {
    config().site.set(values != nullptr ? read_site(*values) : listen_address_);
  } else if (id == section_id::backups) {
    backups.set(read_backups(values, config()));
  } else if (id == section_id::offsite && with.offsite_copy != nullptr) {
    with.offsite_copy->use(values != nullptr ? std::optional{read_offsite(*values, config())}
                                             : std::nullopt);
  } else if (id == section_id::heartbeat) {
    heartbeat_url.set(values != nullptr ? value_of(*values, "url") : "");
  } else if (id == section_id::sign_on) {
    deps_.sign_on.set(values == nullptr
                          ? nullptr
                          : std::make_shared<oidc::sign_on>(
                                read_sign_on(*values, config().site.get()), deps_.client, with.time,
                                with.random, deps_.failures));
  } else if (id == section_id::sms) {
    deps_.use_sms(values == nullptr
                      ? nullptr
                      : std::make_shared<outbound::sms_service const>(read_sms(
                            *values, {deps_.client, with.time, with.random, &deps_.failures})));
  } else if (id == section_id::mail && values == nullptr) {
    deps_.use_mail(nullptr, {});
  } else if (id == section_id::mail) {
    auto const route = read_mail(*values, deps_.client, with.time);
    deps_.use_mail(
        std::make_shared<outbound::smtp_carrier>(route.server, deps_.client, &deps_.failures),
        route.from);
  }
}

void service::apply_payments(state& next) {
  auto offer = read_payments(next.stored, office_->client(), deps_.with, next.problems);
  enter_mode_of(offer, office_->sales(), deps_.store.records);
  office_->use(offer.providers);
  offer.providers = office_->providers();
  offer.cashier = &office_->cashier();
  deps_.payments.replace(std::move(offer));
}

void service::publish(state next) {
  for (auto const& [id, problem] : next.problems) {
    spdlog::error("the {} settings of the console are not in force: {}", section_of(id).name,
                  problem);
  }
  config().facts.connected.set(public_services(next.stored, config()));
  state_.set(std::move(next));
}

}  // namespace chepiao::app::connections
