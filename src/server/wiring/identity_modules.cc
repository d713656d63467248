#include "server/wiring/identity_modules.h"

#include "identity/accounts/account_desk.h"
#include "identity/accounts/device_sign_ins.h"
#include "server/settings/demo_accounts.h"
#include "server/storage/reencrypt_stores.h"

namespace chepiao::app {

accounts_module::accounts_module(module_environment const& env)
    : service{env.config.folder, env.files, env.time, env.random, env.config.accounts},
      audit_log{env.config.folder, service.logbook_key()} {
  reencrypt_stores(env.config.folder, service, env.random);
}

void accounts_module::backup(std::filesystem::path const& folder) {
  service.backup_to(folder);
  audit_log.backup_to(folder);
}

void sign_in_module::start() {
  if (!env_.config.arguments.guarded) {
    accounts_.accounts().disable_address_limits();
    accounts_.devices().disable_address_limit();
  }
  if (auto const& settings = env_.config.sign_on) {
    provider.set(
        std::make_shared<oidc::sign_on>(*settings, client_, env_.time, env_.random, failures_));
  }
  if (env_.config.demo == demo_policy::create) {
    demo_accounts{accounts_}.create();
  } else if (env_.config.demo == demo_policy::disarm) {
    demo_accounts{accounts_}.disarm();
  }
}

abuse_module::abuse_module(module_environment const& env,
                           identity const& accounts,
                           pipeline const& sales)
    : filter{{.catalog = env.catalog,
              .people = accounts,
              .time = env.time,
              .chance = env.random,
              .is_quiet = [&sales] { return sales.figures().queue_depth == 0; }},
             {.rules = env.config.abuse_rules}} {}

}  // namespace chepiao::app
