#include "agency/service/reported_amount.h"

#include <algorithm>

#include <fmt/format.h>

#include "agency/directory/amount.h"
#include "platform/base/currency_digits.h"
#include "platform/text/ascii.h"
#include "platform/text/json_members.h"
#include "platform/text/scan.h"

namespace chepiao::agency {

std::optional<fine_units> reported_amount(boost::json::value const& result, std::string_view name) {
  auto const* const given = member_at(result, name);
  if (given == nullptr) {
    return std::nullopt;
  }
  auto const text = given->is_double() ? fmt::format("{:.4f}", given->get_double())
                                       : stringified_at(result, name);
  auto const amount = offices::amount_in(trim(text, kWhitespace));
  return amount && *amount >= fine_units{} ? amount : std::nullopt;
}

bool names_other_currency(boost::json::value const& result, currency ledger) {
  auto const code = upper_case(stringified_at(result, "currency"));
  auto named = currency{};
  code.copy(named.code.data(), named.code.size());
  return named.text() == code && is_iso_currency(named) && named != ledger;
}

void read_reported_tickets(boost::json::value const& from, report_task& into) {
  constexpr auto kMost = std::size_t{99};
  auto const& list = array_at(from, "tickets");
  if (auto const count = list.empty() ? parse_integer<std::size_t>(stringified_at(from, "tickets"))
                                      : std::optional{list.size()}) {
    into.tickets = static_cast<std::uint8_t>(std::min(*count, kMost));
  }
  if (auto const fare = reported_amount(from, "fare")) {
    into.fare = *fare;
    into.is_fare_missing = false;
  }
}

}  // namespace chepiao::agency
