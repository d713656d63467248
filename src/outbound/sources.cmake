set(CC address_kind.cc checked_socket.cc destination.cc dialer.cc egress_rules.cc http_transfer.cc ip_address.cc lookups.cc resolver.cc trip.cc
       folder_carrier.cc letter_book.cc letter_bytes.cc letter_rows.cc letter_schedule.cc letter_templates.cc letter_text.cc
       mail_address.cc mail_message.cc outbox.cc smtp_carrier.cc machine_dialer.cc)
set(H address_kind.h caller.h carrier.h checked_socket.h curl_pointers.h destination.h dialer.h egress_rules.h folder_carrier.h http_transfer.h ip_address.h
      letter.h letter_book.h letter_bytes.h letter_rows.h letter_schedule.h letter_templates.h letter_text.h lookups.h machine_dialer.h mail_address.h
      mail_message.h outbox.h resolver.h smtp_carrier.h transfer.h trip.h)
