set(CC contract.cc
       shop.cc
       account_test.cc
       admin_test.cc
       after_sale_test.cc
       authz_test.cc
       expiry_test.cc
       gate_test.cc
       idempotency_test.cc
       json_body_test.cc
       live_test.cc
       main_job_test.cc
       openapi_test.cc
       order_quote_test.cc
       orders_test.cc
       overload_test.cc
       party_test.cc
       permission_matrix_test.cc
       planned_journeys_test.cc
       refusals_test.cc
       reimport_test.cc
       sale_start_test.cc
       search_answers_test.cc
       search_counts_test.cc
       search_test.cc
       service_test.cc
       ticket_files_test.cc
       token_attacks_test.cc
       waiting_room_test.cc
       waitlist_test.cc
       watch_jobs_test.cc
       wire12306_parts_test.cc
       wire12306_test.cc
       worker_pool_test.cc
       roles_test.cc
       money_test.cc notification_channels_test.cc
       warden_test.cc
       own_account_test.cc
       enumeration_test.cc
       invoice_test.cc
       personal_data_test.cc
       provider_payments_test.cc
       clients_test.cc
       provider_sign_in_test.cc
      wire12306_assistant_test.cc
      wire12306_orders_test.cc
       ../sheets/readers.cc
       agency_decisions_test.cc
       agency_exports_test.cc
       agency_house.cc
       agency_test.cc
       agency_pages_test.cc
       agency_callbacks_test.cc
       agency_parts_test.cc
       agency_settings_test.cc
       agency_words_test.cc
       host_talk_test.cc
       agency_work_test.cc)
set(LINKS letters boost_json booking audit emulators upstream sheets OpenSSL::SSL OpenSSL::Crypto)
set(PCH "${CMAKE_CURRENT_LIST_DIR}/shop.h")

# It looks at parts of src/api/agency, which sees more rooms than the rest of the house.
foreach(seen IN ITEMS agency offices signing)
  set_property(SOURCE "${CMAKE_CURRENT_LIST_DIR}/agency_parts_test.cc" APPEND PROPERTY
               INCLUDE_DIRECTORIES "${PROJECT_SOURCE_DIR}/build/rooms/${seen}")
endforeach()
