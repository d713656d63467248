set(CC account_test.cc attempt_limit_test.cc at_rest_test.cc cipher_test.cc document_test.cc form_test.cc keyed_hash_test.cc peer_limit_test.cc
       session_test.cc token_test.cc traveller_test.cc write_queue_test.cc access_test.cc scope_test.cc
       refresh_test.cc upgrade_test.cc account_desk_test.cc device_sign_in_test.cc second_factors_test.cc totp_test.cc
       invoice_book_test.cc keys_test.cc personal_data_test.cc spare_core_test.cc)
set(LINKS)
