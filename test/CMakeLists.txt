find_package(GTest REQUIRED)
include(GoogleTest)

chepiao_headers(test_headers <gtest/gtest.h> <gmock/gmock.h>)
target_link_libraries(test_headers PRIVATE GTest::gtest GTest::gmock)

# One test program per room: test/<room>/sources.cmake sets CC and, where the room's own links are not
# enough, LINKS; PCH names a header that nearly all of its files include and that takes long to read.
# Programs find the project's folders through these definitions.
function(chepiao_test room)
  if(NOT EXISTS "${CMAKE_CURRENT_SOURCE_DIR}/${room}/sources.cmake")
    return()
  endif()
  set(LINKS)
  set(PCH)
  include("${CMAKE_CURRENT_SOURCE_DIR}/${room}/sources.cmake")
  list(TRANSFORM CC PREPEND "${CMAKE_CURRENT_SOURCE_DIR}/${room}/")
  add_executable(${room}_test ${CC})
  target_link_libraries(${room}_test PRIVATE ${room} ${LINKS} strict GTest::gtest GTest::gmock GTest::gtest_main)
  target_include_directories(${room}_test PRIVATE "${PROJECT_SOURCE_DIR}")
  target_compile_definitions(${room}_test PRIVATE CHEPIAO_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
  # gcc 12 sees members of the other alternatives of a variant that is moved.
  target_compile_options(${room}_test PRIVATE -Wno-maybe-uninitialized)
  chepiao_precompile(${room}_test test_headers ${PCH})
  add_test(NAME ${room} COMMAND ${room}_test)
endfunction()

foreach(room IN ITEMS base timetable fare event command inventory yield ledger booking engine journal audit
                      pipeline store projection outbound payment guard identity letters jobs logbook hall papers oidc assist channels upstream agency signing sheets intents offices bureau host agent http api app history load)
  chepiao_test(${room})
endforeach()
