#include "server/wiring/erasure_module.h"

#include <chrono>
#include <exception>
#include <utility>

#include <spdlog/spdlog.h>

#include "agency/service/account_erasure.h"
#include "agency/service/open_sales.h"
#include "back_office/order_notes/order_notes.h"
#include "identity/accounts/identity.h"
#include "notify/outbox/outbox.h"
#include "platform/base/await_result.h"
#include "platform/base/guarded_clock.h"
#include "retail/watch/watchman.h"
#include "server/jobs/guest_retention.h"
#include "server/wiring/agency_module.h"
#include "server/wiring/back_office_module.h"
#include "server/wiring/sales_modules.h"

namespace chepiao::app {
namespace {

constexpr auto kErasuresPerRun = std::size_t{32};
constexpr auto kErasureInterval = milliseconds{60'000};
// An account that still exists after this time was not erased, and nobody was told that it was.
constexpr auto kErasureAbandonedAfter = std::chrono::minutes{10};

}  // namespace

erasure_module::erasure_module(module_environment const& env,
                               identity const& accounts,
                               back_office_module& back_office,
                               watchman& watch,
                               outbound::outbox* mail,
                               agency_module& agencies,
                               pipeline& sales,
                               read_model_module& read_model)
    : hooks{.begin = [this](account_id who, std::string email) { begin(who, std::move(email)); },
            .erase_agency_data =
                [this](account_id who) { agency::erase_account_data(*agencies_.state(), who); },
            .check_no_open_sales =
                [this](account_id who) {
                  return agency::check_no_open_sales(*agencies_.state(), who);
                }},
      env_{env},
      accounts_{accounts},
      records_{back_office.records},
      watch_{watch},
      mail_{mail},
      agencies_{agencies},
      sales_{sales},
      read_model_{read_model},
      pending_{back_office.records, back_office.note_cipher} {}

void erasure_module::start() {
  if (env_.overrides.with_timers) {
    worker_.start([this] { return complete_pending(); });
  }
}

void erasure_module::begin(account_id account, std::string email) {
  pending_.add({.account = account, .at = env_.time.now(), .email = std::move(email)});
  erase_notes(account);
}

void erasure_module::erase_notes(account_id account) {
  order_notes{records_, accounts_, env_.random}.erase_customer(account);
}

bool erasure_module::erase_old_guests() {
  if (is_in_doubt(env_.time)) return false;
  // A read model that is being rebuilt would make a guest with a journey ahead look idle.
  if (!read_model_.projection.wait_for(sales_.figures().durable_seq, milliseconds{500})) {
    return false;
  }
  // Any email to such a guest has long left the outbox, so no address is recorded.
  return review_guests(accounts_, *read_model_.orders, sales_, env_.time.now(), kErasuresPerRun,
                       [this](account_id guest) { begin(guest, ""); }) == kErasuresPerRun;
}

milliseconds erasure_module::complete_pending() {
  try {
    auto const has_more_guests = erase_old_guests();
    auto removed = std::size_t{0};
    for (auto const& each : pending_.oldest(kErasuresPerRun)) {
      auto const is_over = accounts_.username_of(each.account)
                               ? env_.time.now() - each.at > kErasureAbandonedAfter
                               : complete(each);
      if (is_over) {
        pending_.remove(each);
        ++removed;
      }
    }
    return has_more_guests || removed == kErasuresPerRun ? milliseconds{0} : kErasureInterval;
  } catch (std::exception const& e) {
    spdlog::warn("an account erasure is not complete yet: {}", e.what());
    return kErasureInterval;
  }
}

bool erasure_module::complete(pending_erasure const& erasure) {
  erase_notes(erasure.account);
  watch_.forget(erasure.account);
  // Later messages are for whoever has registered the address since.
  auto const drop_mail = [&](auto done) {
    mail_->forget(erasure.email, std::move(done), erasure.at);
  };
  if (mail_ != nullptr && !erasure.email.empty() && !await_result<void>(drop_mail)) {
    return false;
  }
  auto* const agencies = agencies_.state();
  return agencies == nullptr || agency::erase_account_data(*agencies, erasure.account);
}

}  // namespace chepiao::app
