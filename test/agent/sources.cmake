set(CC command_words_test.cc enrolment_test.cc faults_test.cc killed_test.cc operations_test.cc playbook_test.cc
       screen_picture_test.cc script_driver_test.cc server_line_test.cc sim_driver_test.cc)
set(LINKS host engine projection identity signing boost_json)
