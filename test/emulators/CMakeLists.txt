# Payment providers that behave, or misbehave, as their documentation says.
add_library(emulators STATIC)
chepiao_sources(emulators DOMAIN retail JSON SOURCES alipay_emulator.cc emulator.cc keys.cc stripe_emulator.cc wechat_emulator.cc)
target_link_libraries(emulators PUBLIC retail_payment domain_platform Boost::json PRIVATE OpenSSL::Crypto PkgConfig::libzip)
target_include_directories(emulators PUBLIC "${PROJECT_SOURCE_DIR}")

# The same over HTTP, for trying things out.
chepiao_program(chepiao_providers SOURCES main.cc LINKS emulators)
