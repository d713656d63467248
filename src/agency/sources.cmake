set(CC aftermath.cc apply_forgotten.cc apply_funds.cc apply_task.cc apply_terminal.cc decide_accept.cc decide_cancel.cc decide_funds.cc
       decide_report.cc decide_staff.cc decide_take.cc decide_terminal.cc decide_time.cc decode.cc dispatcher.cc
       encode.cc fair_line.cc flaw.cc held_lease.cc ids.cc load.cc money.cc picker.cc placement.cc purse.cc save.cc task_table.cc
       terminal_table.cc ticketed_bookings.cc views.cc whereabouts.cc)
set(H aftermath.h apply.h book.h codec.h command.h decide.h dispatcher.h due_times.h event.h fair_line.h fields.h
      flaw.h held_lease.h ids.h limits.h money.h picker.h placement.h purse.h request_table.h task.h task_row.h task_table.h
      terminal.h terminal_table.h ticketed_bookings.h whereabouts.h)
