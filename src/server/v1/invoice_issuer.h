#pragma once

#include <optional>
#include <span>
#include <vector>

#include "identity/accounts/invoice_book.h"
#include "server/common/earlier_orders.h"
#include "server/v1/invoice_maker.h"

namespace chepiao::api::v1 {

std::vector<paper_invoice> read_kept(std::vector<kept_invoice> const&);

// Issues the invoices and credit notes that orders lack. Without a buyer it only corrects what was
// invoiced before. Both functions block. Refusals: those of identity's writes.
struct invoice_issuer {
  invoice_book& stored;
  invoice_terms const& terms;
  timetable const& schedule;
  earlier_tax const& earlier_rates;
  instant now;

  // Returns all of the order's, oldest first.
  result<std::vector<paper_invoice>> settle(order_view const&,
                                            std::optional<invoice_request> const& buyer) const;
  // The same for the orders of a booking. A change gives the old order a credit note, so its new
  // order is invoiced to the same buyer without a request.
  result<std::vector<paper_invoice>> settle(std::span<order_view const>,
                                            std::optional<invoice_request> const& buyer) const;
};

}  // namespace chepiao::api::v1
