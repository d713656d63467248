set(CC amount.cc api_config.cc change.cc config_desk.cc member.cc member_desk.cc office.cc office_desk.cc office_rows.cc price_desk.cc
       price_rows.cc price_rule.cc reach.cc record_file.cc records.cc secret.cc setting.cc setting_desk.cc sql.cc task_names.cc terminal.cc
       terminal_desk.cc terminal_rows.cc terminal_watch.cc)
set(H amount.h api_config.h back_office.h change.h config_desk.h limits.h member.h member_desk.h office.h office_desk.h office_rows.h
      price_desk.h price_rows.h price_rule.h reach.h record_file.h records.h secret.h setting.h setting_desk.h sql.h task_names.h terminal.h
      terminal_desk.h terminal_rows.h terminal_watch.h text_rule.h)
