#include "server/common/fare_offers.h"

#include <algorithm>
#include <array>
#include <utility>

#include "platform/base/enum_table.h"
#include "platform/text/append_all.h"
#include "platform/text/json_text.h"

namespace chepiao::api {
namespace {

// By the cost of a refund, and then of a change.
constexpr auto kFareTermsTexts = std::to_array<std::string_view>({
    R"(,"terms":{"refund":"free","change":"free"})",
    R"(,"terms":{"refund":"free","change":"fee"})",
    R"(,"terms":{"refund":"free","change":"none"})",
    R"(,"terms":{"refund":"fee","change":"free"})",
    R"(,"terms":{"refund":"fee","change":"fee"})",
    R"(,"terms":{"refund":"fee","change":"none"})",
    R"(,"terms":{"refund":"none","change":"free"})",
    R"(,"terms":{"refund":"none","change":"fee"})",
    R"(,"terms":{"refund":"none","change":"none"})",
});
static_assert(kFareTermsTexts.size() == kEnumCount<after_sale_cost> * kEnumCount<after_sale_cost>);

}  // namespace

bool is_on_sale_today(product const& what, service_day today, sales_channel channel) {
  auto const first_day =
      std::max(today + what.conditions.days_ahead_min, what.conditions.travel.from);
  return is_on_sale(what,
                    {.sold_on = today, .travel_day = first_day, .channel = channel_name(channel)});
}

void append_total(std::string& out, std::optional<minor_units> total, currency const& money) {
  if (total) {
    out += R"(,"total":)";
    append_money(out, *total, money);
  }
}

void append_fares(std::string& out, std::span<fare_offer const> fares, currency const& money) {
  if (fares.empty()) {
    return;
  }
  append_all(out, R"(,"products":[)");
  for (auto const& each : fares) {
    append_all(out, R"({"code":")", each.fare->name.code, R"(","price":)");  // needs no escaping
    append_money(out, each.price, money);
    append_all(out, kFareTermsTexts.at(std::size_t{3} * std::to_underlying(each.refund) +
                                       std::to_underlying(each.change)));
    if (each.left) {
      append_all(out, R"(,"available":)", *each.left);
    }
    if (each.child_price) {
      out += R"(,"child_price":)";
      append_money(out, *each.child_price, money);
    }
    append_total(out, each.total, money);
    append_all(out, "},");
  }
  out.back() = ']';
}

}  // namespace chepiao::api
