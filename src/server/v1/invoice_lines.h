#pragma once

#include <string>
#include <vector>

#include "catalog/timetable/timetable.h"
#include "retail/documents/paper_invoice.h"
#include "sales/command/reply.h"

namespace chepiao::api::v1 {

// The lines that an order stands for by now, each with its country, rate and recorded net amount:
// its tickets and their extras, or its pass, less compensation, and the fees that were kept. An
// item has a line for each country. An order that was changed for another one is invoiced there.
//
// There are none before it is ticketed, and for a gift card, whose sale is no supply. Pass the
// order through with_earlier_tax() first. An imported booking has lines, which only serve to tell
// what a change has added.
std::vector<invoice_line> lines_of(order_view const&, timetable const&, language);

// The rate of the order's fees, which was the seller's general rate on the day of the sale.
tax_rate fee_rate_of(order_view const&);

// How the lines of a ticket begin: "G1 北京南 - 上海虹桥, 2026-11-23, 05 12F".
std::string invoice_ride_text(order_view const&, std::size_t ticket, timetable const&, language);

}  // namespace chepiao::api::v1
