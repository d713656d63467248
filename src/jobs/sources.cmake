set(CC job_board.cc job_record.cc)
set(H job.h job_board.h job_record.h)
