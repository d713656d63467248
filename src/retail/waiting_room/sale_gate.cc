#include "retail/waiting_room/sale_gate.h"

#include <utility>

#include "platform/base/await_result.h"

namespace chepiao::api {

void shut_gate(pipeline& sales, known_sale const& sale, pipeline::on_done done) {
  sales.submit_operation(open_hall{.sale = std::to_underlying(sale.id),
                                   .first_day = sale.plan.first_day,
                                   .last_day = sale.plan.last_day,
                                   .services = sale.plan.services,
                                   .ends_at = sale.plan.ends_at},
                         std::move(done));
}

void open_gate(pipeline& sales, sale_id sale, pipeline::on_done done) {
  sales.submit_operation(close_hall{std::to_underlying(sale)}, std::move(done));
}

bool restore_gates(pipeline& sales, waiting_hall const& hall, instant now) {
  auto all_taken = true;
  for (auto const& each : hall.sales()) {
    if (now >= each.plan.ends_at) {
      continue;
    }
    auto const done = await_result<void>([&](auto callback) {
      each.line.is_ended ? open_gate(sales, each.id, std::move(callback))
                         : shut_gate(sales, each, std::move(callback));
    });
    // Nearly always it knows already.
    all_taken = all_taken && (done || done.error().code == refusal_code::unknown_sale ||
                              done.error().field == "sale");
  }
  return all_taken;
}

}  // namespace chepiao::api
