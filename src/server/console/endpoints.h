#pragma once

#include <functional>
#include <string>
#include <vector>

#include "identity/accounts/access_change.h"

// The operator console's endpoints. Each function binds one area's handlers to their operations.

namespace chepiao::health {
struct check;
}

namespace chepiao::api {
class endpoint_table;
class worker_pool;
namespace v1 {
class promo_guesses;
}
}  // namespace chepiao::api

namespace chepiao::api::console {

using membership_lookup = decltype(give_role::membership_of);

void add_access_endpoints(endpoint_table&, membership_lookup const&);
void add_any_order_endpoints(endpoint_table&);
// Call it after those that use within_limit(): it runs their handlers.
void add_approval_endpoints(endpoint_table&);
void add_role_limit_endpoints(endpoint_table&);
void add_audit_log_endpoints(endpoint_table&);
void add_import_endpoints(endpoint_table&);
void add_balance_endpoints(endpoint_table&);
void add_boarding_endpoints(endpoint_table&);
void add_party_scan_endpoints(endpoint_table&);
void add_driver_assignment_endpoints(endpoint_table&);
void add_driver_boarding_endpoints(endpoint_table&);
void add_driver_departure_endpoints(endpoint_table&);
void add_driver_pass_endpoints(endpoint_table&);
void add_driver_sale_endpoints(endpoint_table&);
void add_driver_ticket_endpoints(endpoint_table&);
void add_catalog_export_endpoints(endpoint_table&);
void add_catalog_version_endpoints(endpoint_table&);
void add_count_correction_endpoints(endpoint_table&);
void add_tender_correction_endpoints(endpoint_table&);
void add_counter_after_sale_endpoints(endpoint_table&);
void add_counter_printing_endpoints(endpoint_table&);
void add_counter_sale_endpoints(endpoint_table&);
void add_customer_endpoints(endpoint_table&);
void add_dashboard_endpoints(endpoint_table&, std::vector<health::check> const&);
void add_breakdown_endpoints(endpoint_table&);
void add_departure_board_endpoints(endpoint_table&);
void add_departure_message_endpoints(endpoint_table&);
void add_departure_operation_endpoints(endpoint_table&);
void add_draft_endpoints(endpoint_table&);
void add_draft_entity_endpoints(endpoint_table&);
void add_email_endpoints(endpoint_table&);
void add_fare_matrix_endpoints(endpoint_table&);
void add_invitation_endpoints(endpoint_table&);
void add_job_endpoints(endpoint_table&, std::function<void()> const& wake_jobs);
// `cluster_status` gives JSON without blocking, and is empty in embedded mode. It is read at each
// request, so it must outlive the table.
void add_monitoring_endpoints(endpoint_table&, std::function<std::string()> const& cluster_status);
void add_feature_endpoints(endpoint_table&, std::function<std::string()> const& cluster_status);
void add_order_correction_endpoints(endpoint_table&);
void add_order_export_endpoints(endpoint_table&);
void add_order_search_endpoints(endpoint_table&);
void add_order_timeline_endpoints(endpoint_table&);
void add_passenger_call_endpoints(endpoint_table&);
void add_payout_endpoints(endpoint_table&);
void add_price_test_endpoints(endpoint_table&);
void add_promo_code_endpoints(endpoint_table&);
void add_unreachable_booking_endpoints(endpoint_table&);
void add_voucher_endpoints(endpoint_table&, v1::promo_guesses&);
void add_voucher_register_endpoints(endpoint_table&);
void add_waiver_endpoints(endpoint_table&);
void add_report_endpoints(endpoint_table&);
void add_report_schedule_endpoints(endpoint_table&);
void add_sale_endpoints(endpoint_table&);
void add_settings_endpoints(endpoint_table&);
void add_setup_endpoints(endpoint_table&, worker_pool& audit_writer);
void add_shift_endpoints(endpoint_table&);
void add_staff_security_endpoints(endpoint_table&);
void add_tender_endpoints(endpoint_table&);
void add_shop_editing_endpoints(endpoint_table&);
void add_shop_endpoints(endpoint_table&);
void add_wording_endpoints(endpoint_table&);
void add_translation_endpoints(endpoint_table&);
void add_single_departure_endpoints(endpoint_table&);

}  // namespace chepiao::api::console
