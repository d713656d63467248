#pragma once

#include <filesystem>
#include <memory>

#include "identity/accounts/identity.h"
#include "identity/audit_log/logbook.h"
#include "identity/oidc/sign_on.h"
#include "platform/runtime/live_value.h"
#include "sales/pipeline/pipeline.h"
#include "server/middleware/abuse_filter.h"
#include "server/wiring/server_module.h"

namespace chepiao::app {

// Accounts and the audit log. Threads: password hashing, the database writer, key rotation.
class accounts_module final : public server_module {
 public:
  explicit accounts_module(module_environment const&);
  void stop() override { service.stop(); }
  void backup(std::filesystem::path const&) override;

  identity service;
  logbook audit_log;
};

// The additional ways to sign in: an OpenID provider and the demo accounts. No threads.
class sign_in_module final : public server_module {
 public:
  sign_in_module(module_environment const& env,
                 identity& accounts,
                 outbound::caller& client,
                 service_failures& failures)
      : env_{env}, accounts_{accounts}, client_{client}, failures_{failures} {}
  void start() override;

  live_value<std::shared_ptr<oidc::sign_on>> const provider{};  // null: none

 private:
  module_environment const& env_;
  identity& accounts_;
  outbound::caller& client_;
  service_failures& failures_;
};

// Rate limits and bot mitigation. Threads: delayed requests, picture challenges.
class abuse_module final : public server_module {
 public:
  abuse_module(module_environment const&, identity const&, pipeline const&);
  void stop() override { filter.stop(); }

  api::abuse_filter filter;
};

}  // namespace chepiao::app
