#pragma once

#include <memory>
#include <string>
#include <vector>

#include <google/protobuf/descriptor.h>
#include <google/protobuf/dynamic_message.h>
#include <google/protobuf/message.h>

namespace chepiao::api::rpc {

namespace pb = google::protobuf;

// The protobuf types of the gRPC services, loaded from the embedded descriptors. Generated classes
// would slow down every build and the start of every command. Any thread.
class schema {
 public:
  schema();

  pb::DescriptorPool const& pool() const { return pool_; }
  std::vector<pb::ServiceDescriptor const*> const& services() const { return services_; }

  // A message must not outlive the schema.
  std::unique_ptr<pb::Message> create(pb::Descriptor const*) const;
  // Null if the bytes are not a message of that type.
  std::unique_ptr<pb::Message> parse(pb::Descriptor const*, std::string const& bytes) const;

 private:
  pb::DescriptorPool pool_;
  mutable pb::DynamicMessageFactory factory_;
  std::vector<pb::ServiceDescriptor const*> services_;
};

}  // namespace chepiao::api::rpc
