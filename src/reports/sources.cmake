set(CC entry_pages.cc figures.cc money.cc tasks.cc words.cc)
set(H entry_pages.h money.h page_walk.h period.h tasks.h wording.h words.h)
