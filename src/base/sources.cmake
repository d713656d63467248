set(CC bell_thread.cc bytes.cc check.cc clock.cc form.cc hash.cc ids.cc instant.cc io.cc refusal.cc rng.cc service_day.cc sqlite.cc
   steady_wall_clock.cc ed25519.cc)
set(H bell_thread.h bytes.h check.h clock.h form.h hash.h ids.h instant.h io.h money.h refusal.h result.h rng.h service_day.h sqlite.h
  steady_wall_clock.h ed25519.h)
