#pragma once

#include <filesystem>
#include <memory>

#include "server/wiring/server_config.h"
#include "test/support/small_world.h"

namespace chepiao::test {

// The configuration of a server that sells a small world, with cheap password hashing and no rate
// limits.
inline app::server_config small_server_config(std::filesystem::path const& folder,
                                              small_world const& world,
                                              sale_limits const& limits) {
  auto config = app::server_config{
      .folder = folder,
      .catalog = {.schedule = std::make_shared<timetable const>(world.schedule),
                  .prices = std::make_shared<tariff const>(world.prices),
                  .rules = world.after_sale ? std::make_shared<rulebook const>(*world.after_sale)
                                            : nullptr},
      .abuse_rules = no_rules(),
      .facts = {.operator_name = "Test railway", .version = "0.0.0", .demo_accounts = {}},
      .site = "https://tickets.example"};
  config.sales.limits = limits;
  config.accounts.argon2_memory_kib = 64;
  config.accounts.argon2_passes = 1;
  return config;
}

}  // namespace chepiao::test
