#include "server/wiring/api_module.h"

namespace chepiao::app {

api_resources::api_resources(module_environment const& env,
                             pipeline& sales,
                             live_feed& feed,
                             identity const& accounts,
                             oidc::sign_on const* provider)
    : facts{env.config.facts},
      names{*env.config.catalog.schedule},
      keys{env.random},
      searches{env.random},
      plan{*env.config.catalog.schedule, env.config.changes},
      shedder{sales},
      ticket_signer{accounts.ticket_seed()},
      rail_signer{accounts.ticket_seed()},
      admissions{accounts.hall_key()},
      live{feed} {
  if (provider != nullptr) {
    facts.provider_zh = provider->with().title_zh;
    facts.provider_en = provider->with().title_en;
  }
}

void api_module::start() {
  resources_ = std::make_unique<api_resources>(env_, sales_, feed_, accounts_, sign_in_.provider());
}

}  // namespace chepiao::app
