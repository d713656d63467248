#pragma once

#include <array>
#include <cstddef>
#include <optional>
#include <string>

#include "catalog/fare/products.h"
#include "catalog/fare/tariff.h"
#include "catalog/timetable/local_offsets.h"
#include "catalog/timetable/search.h"
#include "catalog/timetable/timetable.h"
#include "platform/base/instant.h"
#include "platform/crypto/keyed_hash.h"
#include "sales/availability/live_places.h"
#include "sales/inventory/availability.h"

namespace chepiao::api::wire12306 {

// What this wire tells of a train between two of its stops. Which field means what stands in
// docs/clients/12306-compatibility.md.
using ticket_fields = std::array<std::string, 57>;

// Between bars, as answers about a day have them.
std::string row_of(ticket_fields const&);

// For one answer, on one thread.
class ticket_rows {
 public:
  ticket_rows(selling_rules const& rules, instant now, keyed_hash const& key)
      : places_{rules, {sales_channel::web, now}}, key_{key}, offsets_{rules.schedule} {}

  // `counts` null: nobody ever held from the departure. `opens`: when it goes on sale, if it is
  // not.
  ticket_fields operator()(direct_journey const&,
                           service const&,
                           free_counts const* counts,
                           std::optional<instant> opens);

 private:
  void put_way(ticket_fields&, direct_journey const&, service const&);
  void put_sale(ticket_fields&,
                direct_journey const&,
                service const&,
                free_counts const* counts,
                std::optional<instant> opens,
                bool has_places);

  live_places places_;
  keyed_hash const& key_;
  local_offsets offsets_;
};

}  // namespace chepiao::api::wire12306
