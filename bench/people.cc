#include "bench/people.h"

#include <atomic>
#include <fstream>
#include <semaphore>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "identity/accounts/identity.h"
#include "server/storage/data_folder.h"
#include "test/support/manual_clock.h"

namespace chepiao::bench {
namespace {

constexpr auto kSignUpsInFlight = 32;  // fewer than may wait to be hashed
constexpr auto kPassword = "drill-password-1";

identity_options quick() {
  auto options = identity_options{};
  options.session_lifetime = std::chrono::days{60};
  options.argon2_memory_kib = 64;
  options.argon2_passes = 1;
  return options;
}

// Runs `begin` for each number, some at a time, and waits for the last.
template <typename Begin>
void for_all(std::uint32_t count, Begin begin) {
  auto room = std::counting_semaphore<kSignUpsInFlight>{kSignUpsInFlight};
  for (auto i = std::uint32_t{0}; i < count; ++i) {
    room.acquire();
    begin(i, [&room] { room.release(); });
  }
  for (auto i = 0; i < kSignUpsInFlight; ++i) {
    room.acquire();
  }
}

}  // namespace

int make_people(std::filesystem::path const& data, people_run const& run) {
  auto files = system_io{};
  auto const folder = app::data_folder{data};
  auto const today = system_clock{}.now();
  auto time = test::manual_clock{today - std::chrono::days{30}};
  auto chance = system_rng{};
  auto people = identity{folder.path(), files, time, chance, quick()};
  auto tokens = std::vector<std::string>(run.old + run.fresh);
  auto failed = std::atomic<int>{0};
  auto const make = [&](std::uint32_t first, std::uint32_t count) {
    for_all(count, [&](std::uint32_t i, auto done) {
      auto const name = fmt::format("crowd{}", first + i);
      people.create_account(
          {.username = name, .password = kPassword, .email = name + "@example.org"},
          [&failed, done](result<account_id> const& made) {
            failed += made ? 0 : 1;
            done();
          });
    });
  };
  make(0, run.old);
  time.set(today);
  make(run.old, run.fresh);
  for_all(run.old + run.fresh, [&](std::uint32_t i, auto done) {
    people.sign_in(fmt::format("crowd{}", i), kPassword, fmt::format("peer{}", i),
                   [&failed, &token = tokens[i], done](result<session> opened) {
                     failed += opened ? 0 : 1;
                     token = opened ? std::move(opened->token) : "";
                     done();
                   });
  });
  people.stop();
  auto out = std::ofstream{run.tokens};
  for (auto const& token : tokens) {
    out << token << '\n';
  }
  out.close();
  fmt::print("{} accounts, {} failed\n", tokens.size(), failed.load());
  return failed == 0 && out ? 0 : 1;
}

}  // namespace chepiao::bench
