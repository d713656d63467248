#pragma once

#include "server/common/public_facts.h"
#include "server/settings/server_config.h"

namespace chepiao::app {

// What the public settings say about a server with this configuration.
inline api::public_facts public_metadata_of(server_config const& config) {
  auto facts = config.facts;
  facts.has_mail = !config.arguments.mail.server.empty();
  if (config.sign_on) {
    facts.provider_zh = config.sign_on->title_zh;
    facts.provider_en = config.sign_on->title_en;
  }
  return facts;
}

}  // namespace chepiao::app
