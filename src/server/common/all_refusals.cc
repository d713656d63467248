#include "server/common/all_refusals.h"

#include <initializer_list>
#include <vector>

#include "agency/directory/member_refusals.h"
#include "agency/directory/sale_refusals.h"
#include "agency/directory/terminal_refusals.h"
#include "back_office/accounting/refusals.h"
#include "back_office/counter/approval_refusals.h"
#include "back_office/counter/refusals.h"
#include "back_office/drivers/refusals.h"
#include "back_office/order_notes/refusals.h"
#include "back_office/reports/refusals.h"
#include "catalog/fare/refusals.h"
#include "identity/abuse/refusals.h"
#include "identity/accounts/customer_refusals.h"
#include "identity/accounts/guest_refusals.h"
#include "identity/accounts/phone_refusals.h"
#include "identity/accounts/refusals.h"
#include "identity/accounts/staff_refusals.h"
#include "identity/accounts/traveller_refusals.h"
#include "planning/catalog_drafts/refusals.h"
#include "planning/catalog_versions/refusals.h"
#include "retail/payment/refusals.h"
#include "retail/watch/refusals.h"
#include "sales/command/compensation_refusals.h"
#include "sales/command/counter_refusals.h"
#include "sales/command/import_refusals.h"
#include "sales/command/product_refusals.h"
#include "sales/command/promo_refusals.h"
#include "sales/command/refusals.h"
#include "sales/inventory/refusals.h"
#include "server/common/cluster_refusals.h"
#include "server/common/connection_refusals.h"
#include "server/common/passenger_refusals.h"
#include "server/common/refusals.h"
#include "server/common/task_refusals.h"

namespace chepiao {

std::span<refusal_id const> all_refusals() {
  static auto const kAll = [] {
    using namespace refusal_code;
    auto all = std::vector<refusal_id>{};
    for (auto const table : std::initializer_list<std::span<refusal_row const>>{
             kCommon,       kAccount,     kCustomer,        kStaffSignIn,   kGuestCheckout,
             kMember,       kOpenSales,   kTerminals,       kAbuse,         kFare,
             kInventory,    kSales,       kCatalogVersions, kCatalogDrafts, kCounter,
             kCounterSales, kOrderNotes,  kPayment,         kReports,       kWatch,
             kTaskActions,  kPromo,       kProducts,        kApi,           kFollower,
             kDrivers,      kConnections, kApprovals,       kCompensation,  kAccounting,
             kImports,      kPhoneSignIn, kParties,         kSavedTraveller}) {
      for (auto const& row : table) {
        all.emplace_back(row);
      }
    }
    return all;
  }();
  return kAll;
}

}  // namespace chepiao
