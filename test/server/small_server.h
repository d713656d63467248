#pragma once

#include <filesystem>
#include <memory>
#include <utility>

#include "server/settings/server_config.h"
#include "test/support/world_catalog.h"

namespace chepiao::test {

// The configuration of a server that sells a small world, with cheap password hashing and no rate
// limits.
inline app::server_config small_server_config(std::filesystem::path const& folder,
                                              small_world const& world,
                                              sale_limits const& limits) {
  auto first = snapshot_of(world);
  first.limits = limits;
  auto config = app::server_config{
      .folder = folder,
      .catalog = std::make_shared<catalog_snapshot const>(std::move(first)),
      .abuse_rules = no_rules(),
      .facts = {.operator_name = "Test railway", .version = "0.0.0", .demo_accounts = {}},
      .site = "https://tickets.example"};
  config.accounts.argon2_memory_kib = 64;
  config.accounts.argon2_passes = 1;
  return config;
}

}  // namespace chepiao::test
