set(CC assistant.cc assistant_records.cc best_seat.cc cookie_jar.cc host_line.cc journey_watch.cc log_words.cc longer_way.cc order_in_line.cc order_once.cc order_words.cc order_page.cc python_config.cc python_literal.cc signed_account.cc
       ticket_search.cc train_row.cc trouble.cc veiled_password.cc watch_file.cc watch_shift.cc watch_text.cc wire_order.cc wire_session.cc wire_waiting.cc
       order_forms.cc transfer_forms.cc transfer_row.cc transfer_search.cc
       job_files.cc liked_places.cc rests.cc)
set(H assistant.h assistant_records.h job_files.h log_words.h python_config.h seat_kinds.h watch_file.h)
