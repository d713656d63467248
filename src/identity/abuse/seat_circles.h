#pragma once

#include <cstddef>
#include <cstdint>
#include <mutex>
#include <optional>
#include <span>
#include <vector>

#include <boost/unordered/unordered_flat_map.hpp>

#include "platform/base/ids.h"
#include "platform/base/instant.h"

namespace chepiao {

// Who holds how many seats together. Accounts that use one device or buy for one document belong to
// one circle: a family does, and so do the many accounts of one who sells on. All is forgotten once
// a day, and when it is more than it may be. Any thread.
class seat_circles {
 public:
  explicit seat_circles(std::size_t remembered_max = 262'144);

  struct seats_held {
    order_id order;
    account_id account{};
    departure_id departure;
    std::uint32_t seats = 0;
    std::vector<document_hash> documents;
  };
  // The seats that the account's circle has on that departure by now.
  std::uint32_t held(seats_held const&, instant now);
  // Whose order it was, where that is remembered. They keep the seats; or do not.
  std::optional<account_id> paid(order_id);
  std::optional<account_id> returned(order_id);

  void share_device(account_id, std::uint64_t device);

 private:
  struct holding {
    departure_id departure;
    std::uint32_t seats = 0;
  };
  struct member {
    account_id of{};                // another one of the circle; at the end of the chain: itself
    std::vector<holding> holdings;  // of the whole circle, at the end of the chain only
  };
  struct open_order {
    account_id account{};
    departure_id departure;
    std::uint32_t seats = 0;
  };

  void make_room(instant now);
  account_id circle_of(account_id);
  std::uint32_t& seats_on(account_id circle, departure_id);
  void link(account_id, std::uint64_t thing);
  void join(account_id, account_id);
  std::optional<open_order> close(order_id);

  std::size_t const max_;
  std::mutex mutex_;
  instant began_at_{};
  boost::unordered_flat_map<std::uint64_t, account_id> first_user_;  // of a device or document
  boost::unordered_flat_map<account_id, member> members_;
  boost::unordered_flat_map<order_id, open_order, std::hash<order_id>> open_;
};

}  // namespace chepiao
