#pragma once

#include <atomic>
#include <optional>
#include <stop_token>
#include <string>
#include <vector>

#include "platform/http_client/caller.h"
#include "server/offsite/object_store.h"

namespace chepiao::app::offsite {

struct s3_address {
  std::string endpoint;
  std::string bucket;
  std::string prefix{};
  std::string region{};  // empty: the one in the endpoint's name, or us-east-1
  std::string access_key{};
  std::string secret_key{};
};

// An object store in a bucket of S3 or of a compatible service.
class s3_store final : public object_store {
 public:
  // Throws std::invalid_argument, whose text begins with the field. A stop ends all waiting.
  s3_store(s3_address const&, outbound::caller&, std::stop_token = {});

  void put(std::string const& name, std::string_view bytes) override;
  std::optional<std::string> get(std::string const& name) override;
  void remove(std::string const& name) override;
  void list(std::string const& folder, name_visitor const&) override;
  std::vector<std::string> names_after(std::string const& folder, std::string const& name) override;
  std::optional<std::string> purge(name_filter const& is_expired) override;

 private:
  // Nothing if there is no such object.
  std::optional<std::string> call(char const* method,
                                  std::string const& target,
                                  std::string_view body = {});
  // Calls `visit` for each page, until that returns false.
  void list_pages(std::string const& folder,
                  std::string const& after,
                  std::function<bool(std::vector<std::string>)> const& visit);

  std::string bucket_url_;
  std::string prefix_;
  outbound::aws_signer signer_;
  outbound::caller& client_;
  std::stop_token stop_;
  std::atomic<bool> has_hidden_ = false;  // a removal has only hidden its object
};

}  // namespace chepiao::app::offsite
