#pragma once

// The guard on imports: changes that a damaged or wrong feed would bring, and that therefore need
// the operator's consent (docs/operations/changing-the-catalog.md, "The guard").

#include <array>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "catalog/bundle/catalog_bundle.h"
#include "sales/command/catalog_impact.h"

namespace chepiao {

enum class risk_kind : std::uint8_t { fares, days, capacity, stations, tickets };

inline constexpr auto kRiskNames =
    std::to_array<std::string_view>({"fares", "days", "capacity", "stations", "tickets"});

inline constexpr auto kTicketShiftMax = std::chrono::hours{2};

// Whether the station is further from where it was than a correction would put it.
bool has_moved_far(station const& was, station const& is);

using accepted_risks = std::set<risk_kind>;

std::string_view name_of(risk_kind);
// Of kRiskNames, or "all". Nothing if one is unknown.
std::optional<accepted_risks> risks_named(std::span<std::string const>);
std::vector<std::string> names_of(accepted_risks const&);

// The changes of one kind.
struct import_risk {
  static constexpr auto kListedMax = std::size_t{20};

  struct change {
    std::string en;
    std::string zh;
  };

  risk_kind kind{};
  std::size_t count = 0;  // including those beyond kListedMax
  std::vector<change> listed{};
  bool is_accepted = false;
};

// What an import is checked against.
struct import_guard {
  accepted_risks accepted{};

  // For activate_catalog.
  seconds ticket_shift_max() const;
  // The risks that the two catalogs show. `days_on_sale` counts from today.
  std::vector<import_risk> compare(catalog_bundle const& in_force,
                                   catalog_bundle const& next,
                                   instant now,
                                   int days_on_sale) const;
  // Adds the risk that only sales show.
  void add_moved_tickets(catalog_impact const&, std::vector<import_risk>&) const;
};

bool are_accepted(std::span<import_risk const>);

}  // namespace chepiao
