#include "sim/catalog/whole_rides.h"

#include <variant>

namespace chepiao::sim::catalog {

command_body for_whole_rides(sales_state const& sales, command_body const& body, instant now) {
  return std::visit(
      [&]<typename Body>(Body const& operation) -> command_body {
        if constexpr (requires { operation.keeps_tickets; }) {
          auto const* const run = sales.find_open(operation.departure);
          if (run != nullptr && run->starts() <= now) {
            return cancel_departure{
                .departure = operation.departure,
                .replacements = operation.replacements,
                .at = stop_ref{run->train.station(run->runs_from), run->runs_from}};
          }
        }
        return operation;
      },
      body);
}

}  // namespace chepiao::sim::catalog
