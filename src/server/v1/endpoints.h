#pragma once

#include <memory>

#include "platform/runtime/live_value.h"

// The passengers' endpoints. Each function binds one area's handlers to their operations.

namespace chepiao {
class hall_records;
class own_channels;
namespace gtfs_rt {
class alert_board;
}
namespace oidc {
class sign_on;
}
namespace trips {
class trip_feed;
class trip_list;
}  // namespace trips
}  // namespace chepiao

namespace chepiao::api {
class account_keys;
class endpoint_table;
}  // namespace chepiao::api

namespace chepiao::api::v1 {

class promo_guesses;

// All that a follower serves too: journey searches, and the five below.
void add_search_endpoints(endpoint_table&);
void add_availability_endpoints(endpoint_table&);
void add_departure_endpoints(endpoint_table&);
void add_lowest_fare_endpoints(endpoint_table&);
void add_metadata_endpoints(endpoint_table&);
void add_product_endpoints(endpoint_table&);
void add_terms_endpoints(endpoint_table&);

void add_channel_endpoints(endpoint_table&, own_channels&);
void add_client_token_endpoints(endpoint_table&);
void add_device_sign_in_endpoints(endpoint_table&);
void add_erasure_endpoints(endpoint_table&);
void add_own_account_endpoints(endpoint_table&);
void add_passenger_change_endpoints(endpoint_table&);
void add_personal_data_endpoints(endpoint_table&);
void add_phone_sign_in_endpoints(endpoint_table&);
void add_provider_sign_in_endpoints(
    endpoint_table&,
    live_value<std::shared_ptr<oidc::sign_on>> const&);  // null: there is no provider
void add_realtime_endpoints(endpoint_table&, gtfs_rt::alert_board const&);
void add_session_endpoints(endpoint_table&);
void add_sign_up_endpoints(endpoint_table&, account_keys&);

void add_after_sale_endpoints(endpoint_table&);
void add_booking_endpoints(endpoint_table&, promo_guesses&);
void add_card_endpoints(endpoint_table&);
void add_guest_endpoints(endpoint_table&);
void add_invoice_endpoints(endpoint_table&);
void add_order_endpoints(endpoint_table&, trips::trip_list&, trips::trip_feed&);
void add_party_endpoints(endpoint_table&, promo_guesses&);
void add_payment_endpoints(endpoint_table&);
void add_statement_endpoints(endpoint_table&);
void add_ticket_file_endpoints(endpoint_table&);
void add_waiting_room_endpoints(endpoint_table&, hall_records const&);
void add_voucher_endpoints(endpoint_table&, promo_guesses&);
void add_waitlist_endpoints(endpoint_table&, promo_guesses&);
void add_watch_job_endpoints(endpoint_table&, promo_guesses&);

// Wraps the endpoints that guests may call, once all are added. A link then opens only its own
// booking, places no order, and an erased guest's token opens nothing. Others pass through.
void restrict_guests(endpoint_table&);

}  // namespace chepiao::api::v1
