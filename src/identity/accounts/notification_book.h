#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "identity/accounts/means.h"
#include "platform/base/ids.h"
#include "platform/base/result.h"

namespace chepiao {

struct kept_notification {
  std::uint64_t id = 0;  // of 53 bits, never 0
  account_id account{};
  std::string settings;  // as they were given
};

// Keeps the ways in which people want to be told of things, sealed: there are keys of other
// services among them. What they mean is the affair of others. Any thread.
class notification_book {
 public:
  explicit notification_book(identity_means const& with) : with_{with} {}

  // These read the database. One that is damaged is left out.
  std::vector<kept_notification> of(account_id) const;
  std::optional<kept_notification> find(std::uint64_t id) const;

  static constexpr auto kPerAccountMax = std::size_t{8};
  // Tells its number. Refusal: invalid_field ("settings") when there are that many already.
  void add(account_id, std::string settings, std::move_only_function<void(result<std::uint64_t>)>);
  // Refusal: not_found, also when it is somebody else's.
  void remove(account_id, std::uint64_t id, std::move_only_function<void(result<void>)>);

 private:
  std::optional<kept_notification> opened(notification_row const&) const;

  identity_means const with_;
};

}  // namespace chepiao
