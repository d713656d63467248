#include "cli/watch/order_page.h"

#include <algorithm>

#include "platform/text/json_members.h"
#include "platform/text/scan.h"

namespace chepiao::upstream {

std::optional<order_page> read_order_page(std::string_view page) {
  auto const token = between(page, "globalRepeatSubmitToken = '", "'");
  auto form = std::string{between(page, "ticketInfoForPassengerForm=", "};")} + '}';
  std::ranges::replace(form, '\'', '"');
  auto failed = boost::json::error_code{};
  auto const read = boost::json::parse(form, failed);
  if (token.empty() || failed) {
    return std::nullopt;
  }
  auto out = order_page{.token = std::string{token},
                        .key = stringified_at(read, "key_check_isChange"),
                        .left = stringified_at(read, "leftTicketStr"),
                        .location = stringified_at(read, "train_location"),
                        .purpose = stringified_at(read, "purpose_codes")};
  if (out.purpose.empty()) {
    out.purpose = "00";
  }
  return out.key.empty() || out.left.empty() ? std::nullopt : std::optional{std::move(out)};
}

}  // namespace chepiao::upstream
