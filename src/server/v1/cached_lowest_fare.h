#pragma once

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "server/v1/cached_search.h"

namespace chepiao::api::v1 {

// A day has the highest status of its journeys.
enum class fare_status : std::uint8_t {
  no_service,
  not_bookable,
  sold_out,
  not_on_sale_yet,
  available,
};

struct lowest_fare {
  fare_status status = fare_status::no_service;
  std::optional<minor_units> price = std::nullopt;  // when available
  product const* fare = nullptr;  // of that price, if there is a choice and all legs agree
  std::optional<minor_units> total = std::nullopt;  // of a party, which then decides

  void merge(lowest_fare const& other) {
    status = std::max(status, other.status);
    if (other.price && (!price || other.total.value_or(*other.price) < total.value_or(*price))) {
      price = other.price;
      fare = other.fare;
      total = other.total;
    }
  }
};

enum class fare_search : std::uint8_t {
  usual,     // all direct trains, and the best journeys with seats
  sold_out,  // the best journeys with or without seats, which tell "sold out" from "no service"
};

// The lowest fare of each journey of a whole day. It serves any `depart_after` and `not_before`, so
// its finder's criteria must have neither.
class cached_lowest_fare final : public cached_search {
 public:
  cached_lowest_fare(journey_finder&, service_day, fare_search);

  std::optional<lowest_fare> current(public_context const& c,
                                     journey_wish const& times,
                                     update_budget& budget) {
    return read_current(c, c.time.now(), budget, [&] { return lowest(times); });
  }
  // Once it is shared, only through current().
  lowest_fare lowest(journey_wish const& times) const;
  std::size_t bytes() const { return base_bytes() + (fares_.capacity() * sizeof(timed_fare)); }

 private:
  struct priced_day;
  struct timed_fare {
    lowest_fare fare;
    std::chrono::minutes time_of_departure{};
    instant last_boarding;
  };

  cached_lowest_fare(journey_finder&, priced_day const&);
  bool reprice(journey_finder const&,
               std::span<std::size_t const> positions,
               std::vector<planned_journey>) override;

  std::vector<timed_fare> fares_;
  lowest_fare lowest_;
};

}  // namespace chepiao::api::v1
