#include "server/connections/endpoints.h"
#include "platform/base/order_reference.h"

#include <algorithm>
#include <array>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <boost/json/serialize.hpp>

#include "back_office/shop/shop_store.h"
#include "catalog/fare/tax_distances.h"
#include "catalog/timetable/last_timetable_day.h"
#include "contract/connections.h"
#include "identity/accounts/access_control.h"
#include "identity/accounts/identity.h"
#include "platform/base/enum_table.h"
#include "platform/runtime/job_board.h"
#include "platform/text/ascii.h"
#include "retail/payment/shop_front.h"
#include "server/connections/service.h"
#include "server/connections/test_mode.h"
#include "server/endpoint/endpoint_table.h"
#include "server/storage/backup_repository.h"

namespace chepiao::app::connections {
namespace {

namespace contract = api::contract;
using api::request_context;

contract::ConnectionField field_json(field const& what, field_values const& values) {
  constexpr auto kTypes =
      std::to_array<std::string_view>({"text", "url", "lines", "flag", "choice", "number", "time"});
  auto const is_set = values.contains(what.name);
  return {.name = what.name,
          .type = enum_entry(kTypes, what.type),
          .secret = what.is(kSecret),
          .required = what.is(kRequired),
          .advanced = what.is(kAdvanced),
          .choices = contract::list_of(what.choices),
          .value = is_set && !what.is(kSecret) ? value_of(values, what.name)
                                               : std::string{what.otherwise},
          .is_set = is_set};
}

// What is in force for one request, whether by a flag or by the console.
class overview {
 public:
  overview(request_context const& c, service const& settings, repository_source const& backups)
      : c_{c}, settings_{settings}, backups_{backups()} {}

  contract::Connections json() const {
    auto const takes_money = std::ranges::any_of(all_sections(), [this](section const& each) {
      auto const provider = provider_of(each);
      return provider && !provider->is_in_test_mode() &&
             c_.payments.takes(api::method_of(each.brand().value()), c_.schedule.money);
    });
    auto const has_timetable = last_timetable_day(c_.schedule) >= c_.schedule.today(c_.time.now());
    auto const& invoicing = c_.version.invoicing;
    auto out = contract::Connections{
        .site = site_,
        .sections = contract::list_of(all_sections(),
                                      [this](section const& each) { return section_json(each); }),
        .checklist = {
            {"timetable", has_timetable},
            {"fares", !c_.catalog.prices().assumed},
            {"site", settings_.has_site()},
            {"https", site_.starts_with("https://")},
            {"mail", services_.has_mail && !writes_mail_to_folder()},
            {"payments", takes_money},
            {"test_mode", !c_.payments.is_in_test_mode()},
            {"backups", has_backup_elsewhere() ||
                            (copy_.copied_until && copy_.error.empty() && !copy_.is_on_data_disk)},
            {"tax", !invoicing.taxes.rates.empty()},
            {"seller_address", !invoicing.seller.address.empty()},
            {"terms", c_.shop.terms_version() != 0},
            {"second_factor", keys_need_second_factor()}}};
    if (!services_lacking_km(invoicing.taxes, c_.schedule).empty()) {
      out.checklist.push_back({"tax_distances", false});
    }
    return out;
  }

 private:
  std::shared_ptr<payment::provider> provider_of(section const& of) const {
    auto const brand = of.brand();
    return brand ? c_.payments.find(*brand) : nullptr;
  }

  bool has_backup_elsewhere() const {
    return plan_.daily_at && !backup_.is_paused && backup_.outcome == job_outcome::done &&
           backups_.protects_data();
  }

  contract::OffsiteCopy copy_json() const {
    auto const sale_json = [this](offsite::unshared_sale const& each) {
      return contract::UnsharedSale{.order_id = to_text(each.order),
                                    .reference = to_text(reference_of(each.order)),
                                    .at = c_.local(each.at),
                                    .kind = each.is_refund ? "refund" : "sale",
                                    .on_this_server = each.is_here};
    };
    auto out = contract::OffsiteCopy{.copied_until = c_.local(copy_.copied_until),
                                     .error = contract::unless_empty(copy_.error),
                                     .damage = contract::unless_empty(copy_.damage)};
    if (copy_.standby) {
      out.standby = name_of(*copy_.standby);
      out.other_server_at = c_.local(copy_.unshared.other_server_at);
    }
    auto const& sales = copy_.standby ? copy_.unshared.sales : copy_.missing;
    if (!sales.empty() || copy_.unshared.is_truncated) {
      out.unshared_sales = contract::list_of(sales, sale_json);
      out.truncated = copy_.unshared.is_truncated;
    }
    return out;
  }

  bool keys_need_second_factor() const {
    auto const access = c_.accounts.access().book();
    return std::ranges::all_of(access->roles(), [](auto const& each) {
      auto const& [name, role] = each;
      return role.requires_second_factor ||
             !(role.may.test(std::to_underlying(permission_of("saveConnection"))) ||
               role.may.test(std::to_underlying(permission_of("downloadBackup"))));
    });
  }

  bool writes_mail_to_folder() const {
    auto const& server = settings_.config().arguments.mail.server;
    return !server.empty() && !server.contains("://");
  }

  bool is_active(section const& of) const {
    switch (of.id) {
      case section_id::site:
        return settings_.has_site();
      case section_id::mail:
        return services_.has_mail;
      case section_id::sms:
        return services_.has_sms;
      case section_id::stripe:
      case section_id::alipay:
      case section_id::wechat_pay:
        return provider_of(of) != nullptr;
      case section_id::sandbox:
        return c_.payments.takes(payment_method::sandbox, c_.schedule.money);
      case section_id::sign_on:
        return !services_.provider_en.empty();
      case section_id::backups:
        return plan_.daily_at.has_value();
      case section_id::offsite:
        return copy_.is_on;
      case section_id::heartbeat:
        return !settings_.heartbeat_url.get().empty();
    }
    std::unreachable();
  }

  std::vector<contract::text> warnings(section const& of, bool is_overridden) const {
    auto out = std::vector<contract::text>{};
    auto const warn = [&](char const* code, bool applies) {
      if (applies) out.emplace_back(code);
    };
    auto const money = c_.schedule.money;
    warn("site_required", of.needs_site() && !is_overridden && !settings_.has_site());
    if (auto const provider = provider_of(of)) {
      auto const is_test_in_live_shop =
          provider->is_in_test_mode() && !c_.payments.is_in_test_mode();
      warn(is_test_in_live_shop ? "test_keys_unused" : "test_keys", provider->is_in_test_mode());
      warn(provider->takes(money) ? "only_refunds" : "wrong_currency",
           !is_test_in_live_shop && !c_.payments.takes(api::method_of(of.brand().value()), money));
    } else if (of.id == section_id::mail) {
      warn("guests_need_mail", !services_.has_mail && !services_.has_sms &&
                                   c_.catalog.limits.guest_checkout == sale_limits::guest_rule::on);
      warn("links_need_site", services_.has_mail && !settings_.has_site());
      warn("mail_to_folder", writes_mail_to_folder());
    } else if (of.id == section_id::sms) {
      warn("links_need_site", services_.has_sms && !settings_.has_site());
    } else if (of.id == section_id::sandbox) {
      warn("provider_connected",
           !is_overridden && std::ranges::any_of(all_sections(), [this](section const& each) {
             return provider_of(each) != nullptr;
           }));
    } else if (of.id == section_id::offsite) {
      warn("copy_beside_data", copy_.is_on_data_disk);
      warn("copy_keeps_versions", !copy_.kept_versions.empty());
    } else if (of.id == section_id::backups && plan_.daily_at) {
      warn("backups_beside_data", backups_.is_on_data_disk());
      warn("backups_paused", backup_.is_paused);
    }
    return out;
  }

  contract::ConnectionSection section_json(section const& of) const {
    auto const flag = overriding_flag(of.id, settings_.config().arguments);
    auto const is_stored = state_.stored.contains(of.id);
    auto const values = is_stored ? state_.stored.at(of.id) : field_values{};
    auto out = contract::ConnectionSection{
        .name = of.name,
        .active = is_active(of),
        .stored = is_stored,
        .fields = contract::list_of(of.fields,
                                    [&](field const& each) { return field_json(each, values); }),
        .warnings = warnings(of, !flag.empty()),
        .overridden_by = contract::unless_empty(flag)};
    if (state_.problems.contains(of.id)) out.problem = state_.problems.at(of.id);
    if (of.id == section_id::offsite && (copy_.is_on || copy_.standby || !copy_.missing.empty())) {
      out.copy = copy_json();
    }
    if (of.needs_site() && flag.empty() && settings_.has_site()) {
      auto const brand = of.brand();
      out.callback_url =
          brand ? payment::shop_front{{}, site_}.notices(*brand) : redirect_uri_of(site_);
    }
    return out;
  }

  request_context const& c_;
  service const& settings_;
  backup_repository const backups_;
  service::state const state_ = settings_.current();
  std::string const site_{trim_end(settings_.config().site.get(), "/")};
  api::connected_services const services_ = c_.version.facts.connected.get();
  offsite::copy_status const copy_ = settings_.offsite_copy() != nullptr
                                         ? settings_.offsite_copy()->status()
                                         : offsite::copy_status{};
  backup_plan const plan_ = settings_.backups.get();
  job_history const backup_ = c_.jobs.view_of("backup").value_or(job_view{}).history;
};

result<section const*> section_in_path(request_context const& c) {
  auto const all = all_sections();
  auto const found = std::ranges::find(all, c.path(), &section::name);
  if (found == all.end()) return refuse(refusal_code::not_found);
  return &*found;
}

field_values changes_in(contract::ConnectionInput const& body) {
  return {body.values.begin(), body.values.end()};
}

std::unexpected<api::api_error> with_reason(rejection const& refused) {
  auto details = boost::json::object{};
  if (!refused.reason.empty()) details["reason"] = refused.reason;
  return std::unexpected{api::api_error{refused.why, std::move(details)}};
}

}  // namespace

void add_endpoints(api::endpoint_table& table,
                   service& settings,
                   repository_source const& backups) {
  add_test_mode_endpoints(table, settings.config().site);
  table.add<api::op::listConnections>(
      [&settings, backups](request_context const& c) -> result<contract::Connections> {
        return overview{c, settings, backups}.json();
      });
  table.add<api::op::saveConnection>(
      [&settings, backups](
          request_context const& c,
          contract::ConnectionInput const& body) -> api::api_result<contract::Connections> {
        auto const* const of = TRY(section_in_path(c));
        auto const changed = settings.save(*of, changes_in(body), body.send_to.value_or(""));
        if (!changed) return with_reason(changed.error());
        c.audit_summary = boost::json::serialize(
            boost::json::object{{"changed", fmt::format("{}", fmt::join(*changed, ", "))}});
        return overview{c, settings, backups}.json();
      });
  table.add<api::op::testConnection>(
      [&settings](request_context const& c,
                  contract::ConnectionInput const& body) -> api::api_result<void> {
        auto const* const of = TRY(section_in_path(c));
        auto const outcome = settings.test(*of, changes_in(body), body.send_to.value_or(""));
        if (!outcome) return with_reason(outcome.error());
        return {};
      });
  table.add<api::op::takeOver>(
      [&settings, backups](request_context const& c) -> result<contract::Connections> {
        TRY(settings.take_over());
        return overview{c, settings, backups}.json();
      });
  table.add<api::op::dismissMissingSales>(
      [&settings, backups](request_context const& c) -> result<contract::Connections> {
        TRY(settings.dismiss_missing_sales());
        return overview{c, settings, backups}.json();
      });
  table.add<api::op::removeConnection>(
      [&settings, backups](request_context const& c) -> result<contract::Connections> {
        auto const* const of = TRY(section_in_path(c));
        TRY(settings.remove(*of));
        return overview{c, settings, backups}.json();
      });
}

}  // namespace chepiao::app::connections
