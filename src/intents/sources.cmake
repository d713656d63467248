set(CC class_words.cc count_words.cc day_words.cc hear.cc journey.cc number_words.cc people_words.cc phrases.cc
       place_words.cc plain_text.cc propose.cc time_words.cc train_words.cc)
set(H class_words.h count_words.h day_words.h heard.h journey.h letters.h number_words.h people_words.h phrases.h
      place_words.h plain_text.h proposal.h time_words.h train_words.h)
