#pragma once

#include <cstddef>
#include <mutex>
#include <optional>
#include <span>

#include <boost/unordered/unordered_flat_map.hpp>

#include "identity/accounts/identity.h"
#include "platform/base/ids.h"

namespace chepiao {

// The travellers of late, all of them durable in the database: between `max` and 2 x `max` of them,
// so that who travels often costs no query and no write. Any thread.
class recent_travellers {
 public:
  explicit recent_travellers(std::size_t max) : max_{max} {}

  bool contains(passenger_id) const;
  std::optional<masked_traveller> find(passenger_id) const;
  void insert(passenger_id, masked_traveller);
  void erase(std::span<passenger_id const>);

 private:
  std::size_t const max_;
  mutable std::mutex mutex_;
  boost::unordered_flat_map<passenger_id, masked_traveller> newer_;
  boost::unordered_flat_map<passenger_id, masked_traveller> older_;
};

}  // namespace chepiao
