#include "server/middleware/doorkeeper.h"

#include <utility>

#include "sales/command/refusals.h"

namespace chepiao::api {

result<std::optional<hall_admission>> doorkeeper::check(
    account_id account,
    http::request const& request,
    std::vector<departure_id> const& wanted) const {
  auto out = std::optional<hall_admission>{};
  for (auto const id : wanted) {
    auto const sale = hall.sale_of(schedule, id);
    if (!sale) {
      continue;
    }
    auto const token = request.header("admission");
    if (!token) return refuse(refusal_code::waiting_room);
    auto const shown = seal.read(account, *token);
    if (!shown || shown->sale != *sale || time.now() >= shown->good_until) {
      return refuse(refusal_code::admission_invalid);
    }
    out = hall_admission{.sale = std::to_underlying(shown->sale), .number = shown->place};
  }
  return out;
}

}  // namespace chepiao::api
