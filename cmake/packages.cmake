find_package(OpenSSL 3 REQUIRED)
find_package(SQLite3 REQUIRED)
if(NOT TARGET SQLite3::SQLite3) # Debian's CMake has only the name that later ones deprecate
  add_library(SQLite3::SQLite3 ALIAS SQLite::SQLite3)
endif()
find_package(Protobuf REQUIRED)
find_package(PkgConfig REQUIRED)
find_package(ZLIB REQUIRED)
find_package(fmt REQUIRED)
find_package(spdlog REQUIRED)
find_package(CLI11 REQUIRED)
find_package(tomlplusplus REQUIRED)
find_package(date REQUIRED)
find_package(prometheus-cpp REQUIRED)
find_package(Boost 1.81 CONFIG REQUIRED COMPONENTS json url)
pkg_check_modules(libcurl REQUIRED IMPORTED_TARGET libcurl)
pkg_check_modules(libpq REQUIRED IMPORTED_TARGET libpq)
pkg_check_modules(rdkafka REQUIRED IMPORTED_TARGET rdkafka)
pkg_check_modules(argon2 REQUIRED IMPORTED_TARGET libargon2)
pkg_check_modules(qrencode REQUIRED IMPORTED_TARGET libqrencode)
pkg_check_modules(pangocairo REQUIRED IMPORTED_TARGET pangocairo)
pkg_check_modules(xlsxwriter REQUIRED IMPORTED_TARGET xlsxwriter)
# Debian's zint has neither a pkg-config nor a CMake file.
find_path(zint_include zint.h REQUIRED)
find_library(zint_library zint REQUIRED)
add_library(zint INTERFACE)
target_include_directories(zint SYSTEM INTERFACE "${zint_include}")
target_link_libraries(zint INTERFACE "${zint_library}")
# Nor has zxcvbn.
find_library(zxcvbn_library zxcvbn REQUIRED)
add_library(zxcvbn INTERFACE)
target_link_libraries(zxcvbn INTERFACE "${zxcvbn_library}")

# Debian's libzip CMake files want the zip tools installed as well; its pkg-config file does not.
pkg_check_modules(libzip REQUIRED IMPORTED_TARGET libzip)
pkg_check_modules(jemalloc REQUIRED IMPORTED_TARGET jemalloc)
pkg_check_modules(icu REQUIRED IMPORTED_TARGET icu-uc icu-i18n)
pkg_check_modules(isal REQUIRED IMPORTED_TARGET libisal)
pkg_check_modules(zstd REQUIRED IMPORTED_TARGET libzstd)
pkg_check_modules(expat REQUIRED IMPORTED_TARGET expat)

# On Debian 12 ./dev unpacks libphonenumber's headers: their package cannot be installed beside Boost 1.81.
# Debian builds it on POSIX threads, which the headers assume when no I18N_PHONENUMBERS_* is defined.
find_path(phonenumber_include phonenumbers/phonenumberutil.h REQUIRED
          HINTS "${PROJECT_SOURCE_DIR}/build/unpacked/libphonenumber-dev/usr/include")
find_library(phonenumber_library NAMES phonenumber libphonenumber.so.8 REQUIRED)
add_library(phonenumber INTERFACE)
target_include_directories(phonenumber SYSTEM INTERFACE "${phonenumber_include}")
target_link_libraries(phonenumber INTERFACE "${phonenumber_library}" protobuf::libprotobuf)
