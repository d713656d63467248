#include "server/wiring/api_module.h"

namespace chepiao::app {

api_resources::api_resources(module_environment const& env,
                             pipeline& sales,
                             identity const& accounts)
    : keys{env.random},
      shedder{sales},
      ticket_signer{accounts.ticket_seed()},
      rail_signer{accounts.ticket_seed()},
      admissions{accounts.hall_key()},
      promo_guesses{env.time, env.random} {}

// A job of one pool may hand work to another, so all stop before any is destroyed.
api_resources::~api_resources() {
  for (auto* const pool : {&audit_writer, &signers, &printers, &planners, &readers}) {
    pool->stop();
  }
}

api_module::api_module(module_environment const& env,
                       pipeline& sales,
                       live_feed& feed,
                       identity const& accounts)
    : generations{env.catalog,
                  [&env, &feed](shared_catalog const& version) {
                    return std::make_unique<catalog_resources>(version, env.config.facts, feed,
                                                               env.random);
                  }},
      env_{env},
      sales_{sales},
      accounts_{accounts} {}

void api_module::start() {
  resources_ = std::make_unique<api_resources>(env_, sales_, accounts_);
}

}  // namespace chepiao::app
