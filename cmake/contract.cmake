# The C++ that is generated from the API contract. It is made while configuring, so that linters and editors find it
# without a build. All presets share it, so that ccache sees the same paths.
file(GLOB contract_inputs CONFIGURE_DEPENDS openapi/*.yaml openapi/areas/*.yaml tools/contract.mjs tools/contract/*.mjs)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${contract_inputs})
execute_process(COMMAND bash -ec "bash tools/npm-install.sh tools/contract; node tools/contract.mjs --cpp"
                WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}" COMMAND_ERROR_IS_FATAL ANY)
add_library(contract INTERFACE)
target_include_directories(contract INTERFACE "${PROJECT_SOURCE_DIR}/build/include/contract")
