set(CC backlog.cc book_fold.cc books_gate.cc bureau.cc callback_desk.cc callback_sender.cc checkpoints.cc consequences.cc cron.cc handing.cc
       hour_lines.cc inbox.cc low_marks.cc money_desk.cc money_lines.cc notice_desk.cc papers.cc poll_board.cc publication.cc
       publisher.cc recovery.cc replay.cc schedule_desk.cc schedule_runner.cc schema.cc shredder.cc snapshots.cc
       statistics.cc task_desk.cc task_lines.cc task_papers.cc terminal_desk.cc terminal_lines.cc
       ticket_payments.cc writer.cc)
set(H backlog.h book_fold.h books_gate.h bureau.h callback_desk.h caretakers.h checkpoints.h consequences.h cron.h
      hour_lines.h inbox.h low_marks.h moment.h money_desk.h money_lines.h news.h notice_desk.h page.h poll_board.h
      publication.h recovery.h replay.h schedule_desk.h schema.h shredder.h
      snapshots.h sql.h statistics.h task_desk.h task_lines.h task_row.h terminal_desk.h terminal_lines.h
      terminal_talk.h ticket_payments.h told.h where.h writer.h)
