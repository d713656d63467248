set(CC agent_command.cc backup_folder.cc catalogue.cc command_line.cc console.cc control.cc daily_jobs.cc demo.cc demo_accounts.cc data_folder.cc departure.cc import_conflicts.cc import_feed.cc keeping.cc
       listen_address.cc operations.cc progress_bar.cc rebuild.cc sale.cc sale_backup.cc sale_settings.cc serve.cc serve_command_line.cc verify.cc
       post_office.cc fairness.cc payment_office.cc bill_check.cc own_certificate.cc wire12306.cc host_lines.cc
       assistant.cc watch_command_line.cc watch_commands.cc watch_log.cc watch_channels.cc watch_console.cc watch_page.cc
       console_sessions.cc console_desk.cc console_answers.cc known_clients.cc known_console.cc)
set(H agent_command.h backup_folder.h catalogue.h command_line.h commands.h console.h control.h daily_jobs.h demo_accounts.h data_folder.h exit_code.h import_conflicts.h
      listen_address.h operations.h progress_bar.h sale.h sale_settings.h serve_command_line.h
      mail_settings.h post_office.h payment_office.h bill_check.h own_certificate.h wire12306.h host_lines.h known_clients.h
      stop_signals.h watch_commands.h watch_log.h watch_channels.h watch_console.h watch_page.h)

# The assistant's page travels inside the program, as one string literal.
foreach(part IN ITEMS page.html page.css words.js page.js)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/src/app/watch_page/${part}")
endforeach()
file(READ "${PROJECT_SOURCE_DIR}/src/app/watch_page/page.css" page_style)
file(READ "${PROJECT_SOURCE_DIR}/src/app/watch_page/words.js" page_words)
file(READ "${PROJECT_SOURCE_DIR}/src/app/watch_page/page.js" page_script)
file(READ "${PROJECT_SOURCE_DIR}/src/app/watch_page/page.html" page_whole)
string(CONFIGURE "${page_whole}" page_whole @ONLY)
file(CONFIGURE OUTPUT "${PROJECT_BINARY_DIR}/generated/app/watch_page.inc" CONTENT "R\"page(@page_whole@)page\"" @ONLY)
set_source_files_properties("${PROJECT_SOURCE_DIR}/src/app/watch_page.cc" PROPERTIES
                            INCLUDE_DIRECTORIES "${PROJECT_BINARY_DIR}/generated/app" SKIP_UNITY_BUILD_INCLUSION ON)
