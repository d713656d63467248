#include "sales/inventory/admission.h"

namespace chepiao {

std::uint16_t first_come::admitted(free_view const& seats,
                                   place_class_id,
                                   sale_request const& asked) const {
  return seats.free(asked.stops);
}

std::uint16_t admitted_count(admission_policy const& policy,
                             departure_stock const& stock,
                             std::size_t class_position,
                             sale_request const& asked) {
  return policy.admitted(stock_view{stock, class_position}, stock.class_at(class_position), asked);
}

}  // namespace chepiao
