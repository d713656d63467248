# Code generated from proto/, compiled without our warnings.
file(GLOB proto_files CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/proto/*.proto")
add_library(proto STATIC ${proto_files})
protobuf_generate(TARGET proto LANGUAGE cpp IMPORT_DIRS "${PROJECT_SOURCE_DIR}"
                  PROTOC_OUT_DIR "${PROJECT_BINARY_DIR}/proto")
target_include_directories(proto SYSTEM PUBLIC "${PROJECT_BINARY_DIR}/proto")
target_link_libraries(proto PUBLIC protobuf::libprotobuf)
