#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "back_office/data_import/import_file.h"
#include "back_office/data_import/import_table.h"
#include "sales/command/command.h"

// The parts of import_file(), one for each kind of table. They read the whole table before they
// change anything, and change nothing in a preview or after a problem.

namespace chepiao::data_import {

// A booking or a pass that no earlier import has completed.
struct planned_order {
  std::string reference;
  guest_contact contact{};
  std::vector<traveller> party{};
  std::vector<opening_ticket> tickets{};  // by leg, each in the order of `party`
  std::optional<hold_opening_pass> pass{};
  std::vector<std::uint64_t> lines{};  // of each ticket, or of the pass
};

// Whether an import has completed the booking or pass with this reference. Blocks.
bool is_order_imported(import_services const&, import_kind, std::string_view reference);

// Both leave out what has a problem, and leave ids and passengers to import_orders().
std::vector<planned_order> read_bookings(import_services const&, import_table&, import_result&);
std::vector<planned_order> read_passes(import_services const&, import_table&, import_result&);

result<void> import_orders(import_services const&,
                           import_request const&,
                           std::vector<planned_order>,
                           import_result&);
result<void> import_customers(import_services const&,
                              import_request const&,
                              import_table&,
                              import_result&);
result<void> import_vouchers(import_services const&,
                             import_request const&,
                             import_table&,
                             import_result&);

}  // namespace chepiao::data_import
