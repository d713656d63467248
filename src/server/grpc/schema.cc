#include "server/grpc/schema.h"

#include <google/protobuf/descriptor.pb.h>
#include <google/protobuf/stubs/logging.h>

#include "platform/base/check.h"
#include "server/grpc/descriptor_files.h"

namespace chepiao::api::rpc {

schema::schema() {
  auto const bytes = grpc_descriptor_files().front().bytes;
  auto files = pb::FileDescriptorSet{};
  CHECK(files.ParseFromArray(bytes.data(), static_cast<int>(bytes.size())));
  // protoc lists each file after its imports.
  for (auto const& each : files.file()) {
    auto const* const file = pool_.BuildFile(each);
    CHECK(file != nullptr);
    for (auto i = 0; i < file->service_count(); ++i) {
      services_.push_back(file->service(i));
    }
  }
}

std::unique_ptr<pb::Message> schema::create(pb::Descriptor const* type) const {
  return std::unique_ptr<pb::Message>{factory_.GetPrototype(type)->New()};
}

std::unique_ptr<pb::Message> schema::parse(pb::Descriptor const* type,
                                           std::string const& bytes) const {
  // protobuf prints a line for each string that is not UTF-8, so a client could flood the log.
  auto const silence = pb::LogSilencer{};
  auto message = create(type);
  return message->ParseFromString(bytes) ? std::move(message) : nullptr;
}

}  // namespace chepiao::api::rpc
