#include "server/wiring/api_module.h"

namespace chepiao::app {
namespace {

api::public_facts with_provider(api::public_facts facts, oidc::sign_on const* provider) {
  if (provider != nullptr) {
    facts.provider_zh = provider->with().title_zh;
    facts.provider_en = provider->with().title_en;
  }
  return facts;
}

}  // namespace

api_resources::api_resources(module_environment const& env,
                             pipeline& sales,
                             live_feed& feed,
                             identity const& accounts,
                             oidc::sign_on const* provider)
    : generations{env.catalog,
                  [facts = with_provider(env.config.facts, provider), &feed, &random = env.random](
                      shared_catalog const& version) {
                    return std::make_unique<catalog_resources>(version, facts, feed, random);
                  }},
      keys{env.random},
      shedder{sales},
      ticket_signer{accounts.ticket_seed()},
      rail_signer{accounts.ticket_seed()},
      admissions{accounts.hall_key()} {}

void api_module::start() {
  resources_ = std::make_unique<api_resources>(env_, sales_, feed_, accounts_, sign_in_.provider());
}

}  // namespace chepiao::app
