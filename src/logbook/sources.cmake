set(CC logbook.cc logbook_chain.cc checkpoint.cc)
set(H logbook.h logbook_chain.h checkpoint.h)
