#include <algorithm>

#include "sales/booking/decide.h"

// Sales with a waiting room begin and end.

namespace chepiao {

result<outcome> decide(book const& b, sale const&, open_hall const& asked, instant now) {
  if (asked.sale == 0 || b.halls().find(asked.sale) != nullptr) {
    return refuse(refusal_code::invalid_field, "sale");
  }
  if (asked.last_day < asked.first_day) return refuse(refusal_code::invalid_field, "last_day");
  if (asked.ends_at <= now) return refuse(refusal_code::invalid_field, "ends_at");
  if (b.halls().size() >= halls::kHallsMax) return refuse(refusal_code::overloaded);
  auto services = asked.services;
  std::ranges::sort(services);
  services.erase(std::ranges::unique(services).begin(), services.end());
  if (b.halls().is_taken({.first_day = asked.first_day,
                          .last_day = asked.last_day,
                          .services = services,
                          .ends_at = asked.ends_at,
                          .used = {}})) {
    return refuse(refusal_code::invalid_field, "first_day");
  }
  return outcome{.events = {hall_opened{.sale = asked.sale,
                                        .first_day = asked.first_day,
                                        .last_day = asked.last_day,
                                        .services = std::move(services),
                                        .ends_at = asked.ends_at}},
                 .answer = {}};
}

result<outcome> decide(book const& b, sale const&, close_hall const& asked, instant) {
  if (b.halls().find(asked.sale) == nullptr) return refuse(refusal_code::unknown_sale);
  return outcome{.events = {hall_closed{asked.sale}}, .answer = {}};
}

result<outcome> decide(book const& b, sale const&, end_halls const&, instant now) {
  auto const over = b.halls().ended_by(now);
  if (!over) {
    return outcome{};
  }
  return outcome{.events = {hall_closed{*over}}, .answer = {}};
}

}  // namespace chepiao
