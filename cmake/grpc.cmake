# The descriptors that the gRPC server loads in place of generated code: the public package
# chepiao.v1, and the standard health and reflection services.
set(grpc_protos "${PROJECT_BINARY_DIR}/generated/grpc_protos")
file(GLOB api_protos CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/proto/chepiao/v1/*.proto")
set(descriptors "${PROJECT_BINARY_DIR}/generated/descriptors")
add_custom_command(
  OUTPUT "${descriptors}/services.pb"
  COMMAND "${CMAKE_COMMAND}" -E make_directory "${descriptors}"
  COMMAND bash "${PROJECT_SOURCE_DIR}/tools/grpc-protos/install.sh" "${grpc_protos}"
  COMMAND protobuf::protoc -I "${PROJECT_SOURCE_DIR}/proto" -I "${grpc_protos}" --include_imports
          --include_source_info -o "${descriptors}/services.pb" ${api_protos} grpc/health/v1/health.proto
          grpc/reflection/v1/reflection.proto grpc/reflection/v1alpha/reflection.proto
  DEPENDS ${api_protos} "${PROJECT_SOURCE_DIR}/tools/grpc-protos/package-lock.json"
  COMMENT "Compiling the gRPC descriptors"
  VERBATIM)
chepiao_embed(server_grpc FOLDER "${descriptors}" HEADER server/grpc/descriptor_files.h
              FUNCTION grpc_descriptor_files DEPENDS "${descriptors}/services.pb")

# pkg-config names some fifty libraries that gRPC loads by itself, and its CMake files want the code
# generators. These are the ones whose symbols we use.
foreach(name grpc++ grpc gpr absl_synchronization)
  find_library(${name}_library ${name} REQUIRED)
  target_link_libraries(server_grpc PRIVATE "${${name}_library}")
endforeach()
