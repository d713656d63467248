set(CC account_rows.cc attempt_limit.cc cipher.cc document.cc form.cc hashing_pool.cc identity.cc identity_db.cc
       identity_jobs.cc key_ring.cc keyed_hash.cc password_hasher.cc peer_limit.cc recent_travellers.cc rejected_tokens.cc session_cache.cc session_rows.cc spare_core.cc
       text.cc token.cc traveller_ids.cc traveller_rows.cc write_queue.cc
       access_book.cc access_change.cc access_control.cc access_rows.cc permission.cc role.cc scope.cc
       refresh_token.cc session_book.cc token_rows.cc
       account_desk.cc contact_rows.cc device_sign_ins.cc factor_rows.cc letter_proofs.cc proof_rows.cc
       second_factors.cc totp.cc
       invoice_book.cc invoice_rows.cc key_generations.cc key_keeper.cc notification_book.cc notification_rows.cc person_rows.cc personal_data.cc phone_number.cc
       api_clients.cc client_rows.cc link_rows.cc linked_accounts.cc)
set(H account_rows.h attempt_limit.h cipher.h document.h form.h hashing_pool.h identity.h identity_db.h
      identity_jobs.h key_ring.h keyed_hash.h password_hasher.h peer_limit.h recent_travellers.h rejected_tokens.h session_cache.h session_rows.h spare_core.h text.h
      token.h traveller_ids.h traveller_rows.h write_queue.h
      access_book.h access_change.h access_control.h access_rows.h permission.h role.h scope.h
      decision.h means.h refresh_token.h session_book.h token_rows.h
      account_desk.h contact_rows.h device_sign_ins.h factor_rows.h letter_proofs.h or_refusal.h proof_rows.h
      second_factors.h totp.h
      invoice_book.h invoice_rows.h key_generations.h key_keeper.h notification_book.h notification_rows.h person_rows.h personal_data.h phone_number.h
      sealed_columns.h
      api_clients.h client_rows.h link_rows.h linked_accounts.h)
