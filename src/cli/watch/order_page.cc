#include "cli/watch/order_page.h"

#include <algorithm>

#include "cli/watch/json_parts.h"
#include "cli/watch/text_parts.h"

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
                        .key = text_in(read, "key_check_isChange"),
                        .left = text_in(read, "leftTicketStr"),
                        .location = text_in(read, "train_location"),
                        .purpose = text_in(read, "purpose_codes")};
  if (out.purpose.empty()) {
    out.purpose = "00";
  }
  return out.key.empty() || out.left.empty() ? std::nullopt : std::optional{std::move(out)};
}

}  // namespace chepiao::upstream
