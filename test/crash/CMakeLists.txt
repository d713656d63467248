# Crashes and errors at every call on the disk, every byte damaged: ./dev crash.
add_library(crash_door OBJECT door.c)
file(GLOB sources CONFIGURE_DEPENDS *.cc)
chepiao_program(chepiao_crash DOMAIN sales SOURCES ${sources} LINKS domain_sales crash_door)
# So that SQLite and the C++ library call its own versions of the system calls.
set_target_properties(chepiao_crash PROPERTIES ENABLE_EXPORTS ON)

# Preloaded into the real program by ./dev drill disk.
add_library(chepiao_forget MODULE door.c forget.c)
set_target_properties(chepiao_forget PROPERTIES PREFIX "" LIBRARY_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}")

foreach(target IN ITEMS crash_door chepiao_forget)
  target_include_directories(${target} PRIVATE "${PROJECT_SOURCE_DIR}")
  target_compile_options(${target} PRIVATE -O2 -fPIC -Wall -Wextra -Wconversion -Wshadow -Werror)
endforeach()
