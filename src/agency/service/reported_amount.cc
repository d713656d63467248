#include "agency/service/reported_amount.h"

#include <string>

#include <fmt/format.h>

#include "agency/directory/amount.h"
#include "platform/text/ascii.h"
#include "platform/text/json_members.h"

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

}  // namespace chepiao::agency
