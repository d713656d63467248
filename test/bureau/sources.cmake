set(CC backlog_test.cc callback_test.cc crash_test.cc cron_test.cc house.cc money_test.cc notice_test.cc poll_test.cc result_test.cc rules_test.cc
       schedule_test.cc snapshot_test.cc statistics_test.cc task_test.cc
       tickets_test.cc)
set(LINKS identity store timetable)
