# The product's own code against a naive model, with faults: ./dev sim
file(GLOB sources CONFIGURE_DEPENDS *.cc catalog/*.cc products/*.cc)
chepiao_program(chepiao_sim DOMAIN sales SOURCES ${sources} ../test/platform/journal/memory_vfs.cc
                LINKS domain_sales back_office_counter back_office_departure_board back_office_reports SQLite3::SQLite3)

# Agency tasks by the million, with terminals that die: ./dev sim-agency
file(GLOB sources CONFIGURE_DEPENDS agency/*.cc)
chepiao_program(chepiao_agency_sim SOURCES ${sources} LINKS agency_dispatch sales_command domain_platform)

# Payments by the million, in virtual time: ./dev sim-money
chepiao_program(chepiao_money DOMAIN sales SOURCES money/main.cc LINKS emulators domain_sales)
