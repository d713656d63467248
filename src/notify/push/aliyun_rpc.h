#pragma once

#include <map>
#include <string>

#include "platform/base/instant.h"
#include "platform/base/rng.h"
#include "platform/http_client/caller.h"

namespace chepiao::channels {

struct aliyun_account {
  std::string url;  // of the product's API, without a slash at its end
  std::string access_key_id;
  std::string access_key_secret;
};

// A signed call of Aliyun's voice or SMS API. `fields` has its action and parameters.
// https://help.aliyun.com/zh/sdk/product-overview/rpc-mechanism
outbound::call aliyun_rpc_call(aliyun_account const&,
                               std::map<std::string, std::string> fields,
                               instant now,
                               rng&);

}  // namespace chepiao::channels
