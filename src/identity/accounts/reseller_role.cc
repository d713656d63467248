#include "identity/accounts/reseller_role.h"

#include <algorithm>
#include <string>
#include <utility>

namespace chepiao {

role const& reseller_role() {
  static auto const kRole = [] {
    auto out = role{.name = std::string{kResellerRole},
                    .title_zh = "代售点",
                    .title_en = "Reseller",
                    .may = {},
                    .is_standard = true};
    for (auto const* const operation : {"listTenders",         "quoteCounterOrder",
                                        "createCounterOrder",  "takeCash",
                                        "cancelCounterOrder",  "voidSale",
                                        "printTickets",        "searchOrders",
                                        "getAnyOrder",         "getAnyBooking",
                                        "listAnyAlternatives", "quoteAnyBookingRefund",
                                        "refundAnyBooking",    "quoteAnyBookingChange",
                                        "changeAnyBooking",    "quoteAnyExtras",
                                        "changeAnyExtras",     "addAnyInfant",
                                        "getOwnReseller",      "listOwnResellerSales",
                                        "getOwnStatement",     "getOrderCash",
                                        "payOutCash",          "createCounterCardOrder",
                                        "quoteAnyRefund",      "refundAnyOrder",
                                        "redeemAnyVoucher"}) {
      out.may.set(std::to_underlying(permission_of(operation)));
    }
    return out;
  }();
  return kRole;
}

bool is_reseller(access_book const& book, account_id who, instant now) {
  return std::ranges::any_of(book.grants(), [&](grant const& each) {
    return each.holder == who && each.role == kResellerRole && (!each.until || now < *each.until);
  });
}

}  // namespace chepiao
