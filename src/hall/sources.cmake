set(CC fact_text.cc
       hall_records.cc
       place_table.cc
       question_time.cc
       sale_plan.cc
       waiting_hall.cc
       waiting_line.cc)
set(H fact.h
      fact_text.h
      hall_records.h
      place_table.h
      question_time.h
      sale_plan.h
      waiting_hall.h
      waiting_line.h)
