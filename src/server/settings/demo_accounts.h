#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "identity/accounts/access_change.h"
#include "identity/accounts/identity.h"
#include "server/common/public_facts.h"

namespace chepiao::app {

constexpr auto kDemoPassword = "demo-password";
constexpr auto kDemoStaff = "staff";

// Accounts of a demonstration: everybody may know their passwords. Each call waits for the people's
// database, and throws std::runtime_error where it cannot be done.
class demo_accounts {
 public:
  explicit demo_accounts(identity& people) : people_{people} {}

  static std::vector<api::demo_account> list();
  void create();  // those that are not there yet
  void disarm();  // in a folder that may have been used for one before

 private:
  void introduce_traveller(account_id, std::size_t number);
  bool is_open_to_all(std::string const& username);
  void change_staff(access_change);

  identity& people_;
};

}  // namespace chepiao::app
