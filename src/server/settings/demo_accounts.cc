#include "server/settings/demo_accounts.h"

#include <stdexcept>
#include <utility>

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include "identity/accounts/access_control.h"
#include "platform/base/await_result.h"

namespace chepiao::app {

std::vector<api::demo_account> demo_accounts::list() {
  return {{"demo", kDemoPassword}, {"demo2", kDemoPassword}, {kDemoStaff, kDemoPassword}};
}

// Is this still an account of a demo? Its password is public.
bool demo_accounts::is_open_to_all(std::string const& username) {
  if (!people_.account_named(username)) {  // a sign-in would hash all the same, and sales wait
    return false;
  }
  auto const open = await_result<session>(
      [&](auto done) { people_.sign_in(username, kDemoPassword, "start-up", std::move(done)); });
  if (open) {
    people_.sign_out(open->token);
  }
  return open.has_value();
}

void demo_accounts::change_staff(access_change change) {
  auto const stored = await_result<std::uint64_t>([&](auto done) {
    people_.access().change(std::move(change), std::nullopt, std::move(done));
  });
  if (!stored) {
    throw std::runtime_error{"cannot change whether the demo staff is staff"};
  }
}

// Some clients of the 12306 wire ask without end until an account knows somebody.
void demo_accounts::introduce_traveller(account_id account, std::size_t number) {
  auto const stored = await_result<std::vector<known_traveller>>([&](auto done) {
    people_.remember(account,
                     {{.name = "张三",
                       .document = document_type::passport,
                       .document_number = fmt::format("E1{:07}", number),
                       .type = passenger_type::adult}},
                     std::move(done));
  });
  if (!stored) {
    throw std::runtime_error{"cannot introduce the demo traveller"};
  }
}

void demo_accounts::create() {
  auto number = std::size_t{0};
  for (auto const& account : list()) {
    auto const created = await_result<account_id>([&](auto done) {
      people_.create_account({.username = account.username,
                              .password = account.password,
                              .email = account.username + "@example.org"},
                             std::move(done));
    });
    if (!created && created.error().code != refusal_code::username_taken) {
      throw std::runtime_error{"cannot create the demo accounts: " +
                               std::string{row_of(created.error().code).text_en}};
    }
    if (created) {
      introduce_traveller(*created, ++number);
    }
  }
  if (is_open_to_all(kDemoStaff)) {  // else somebody else has that name
    change_staff(give_role{.username = kDemoStaff, .role = "administrator"});
  }
}

// Somebody may have sold demo tickets from this folder before.
void demo_accounts::disarm() {
  if (is_open_to_all(kDemoStaff)) {
    change_staff(dismiss{kDemoStaff});
  }
  if (is_open_to_all("demo")) {
    spdlog::warn(
        "this folder has the demo accounts with their public password: use a separate folder");
  }
}

}  // namespace chepiao::app
