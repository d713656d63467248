set(CC agency_server.cc clerk.cc command_words.cc condition.cc enrolment.cc handed_task.cc host_driver.cc lease_keeper.cc machine_use.cc
       own_playbook.cc playbook.cc script_driver.cc screen_picture.cc script_process.cc server_line.cc
       sim_driver.cc terminal.cc work_record.cc)
set(H agency_server.h command_words.h condition.h driver.h enrolment.h handed_task.h host_driver.h lease_keeper.h machine_use.h
      outcome.h patience.h playbook.h script_driver.h screen_picture.h script_process.h server_line.h sim_driver.h terminal.h)
