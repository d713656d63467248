#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <vector>

#include "catalog/fare/after_sale_periods.h"
#include "catalog/fare/products.h"
#include "catalog/timetable/search.h"
#include "sales/inventory/availability.h"
#include "sales/live_catalog/catalog_snapshot.h"
#include "sales/offer/live_leg.h"

// The fare products that a channel lists for each class.

namespace chepiao {

struct fare_offer {
  product const* fare = nullptr;
  after_sale_cost refund{};
  after_sale_cost change{};
  std::optional<int> left{};  // of its contingent
  minor_units price{};
  std::optional<minor_units> child_price{};  // only on request
  std::optional<minor_units> total{};        // of a party

  // Whether so many adults can buy it, if the class has seats for them.
  bool is_left_for(int adults) const;
  // Makes it the offer for this leg and the other one together.
  void add_leg(fare_offer const&);
};

// The fares of one catalog version at one moment, through one channel. For one thread; its
// arguments outlive it.
class fare_lister {
 public:
  explicit fare_lister(point_of_sale const&);

  // Replaces `out` by the fares on sale for a ride, in any class and without prices. `counts` are
  // null where nobody ever held from the departure.
  void of_ride(live_leg const&, free_counts const* counts, std::vector<fare_offer>& out) const;
  // Replaces `out` by those of a ride's fares that a class has, at their prices.
  void of_class(std::span<fare_offer const> of_ride,
                product_ride const&,
                minor_units standard_fare,
                std::optional<minor_units> standard_child_fare,
                std::vector<fare_offer>& out) const;

  // The last moment at which all terms listed so far are sure to hold.
  instant terms_until() const { return terms_until_; }
  // What an order that names no fare pays.
  minor_units default_price(minor_units standard_fare) const;
  std::size_t size() const { return fares_.size(); }
  bool has_choice() const { return size() > 1; }

 private:
  // The fares and terms of one ride, which most rides of a search share.
  struct known_ride {
    service const* run = nullptr;
    ticket_terms ticket{};
    milliseconds later_max = milliseconds::max();  // as in after_sale_summary
    std::vector<fare_offer> fares{};
  };

  known_ride const& similar_ride(live_leg const&) const;
  known_ride const& add_ride(live_leg const&) const;

  point_of_sale at_;
  std::vector<product const*> fares_;
  bool has_rules_by_kind_ = false;
  bool has_rules_by_number_ = false;
  mutable std::vector<known_ride> known_rides_;
  mutable instant terms_until_ = instant::max();
};

}  // namespace chepiao
