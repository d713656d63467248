set(CC cashier_test.cc formats_test.cc provider_test.cc whole_way_test.cc)
set(LINKS emulators boost_json engine)
