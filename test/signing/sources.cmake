set(CC address_list_test.cc attacks_test.cc callback_test.cc debugger_test.cc reading_test.cc samples_test.cc properties_test.cc
       vectors_test.cc verifier_test.cc)
set(LINKS)
