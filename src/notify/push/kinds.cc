#include <algorithm>

#include "notify/push/kind.h"

namespace chepiao::channels {

std::vector<kind> const& kinds() {
  static auto const kAll = std::vector<kind>{
      dingtalk(), wecom(), feishu(),       telegram(), serverchan(), pushdeer(),
      bark(),     ntfy(),  aliyun_voice(), webhook(),  web_push(),   by_mail(),
  };
  return kAll;
}

kind const* kind_named(std::string_view name) {
  auto const at = std::ranges::find(kinds(), name, &kind::name);
  return at == kinds().end() ? nullptr : &*at;
}

std::string value_or(values const& with, std::string const& name, std::string_view otherwise) {
  auto const at = with.find(name);
  return at == with.end() || at->second.empty() ? std::string{otherwise} : at->second;
}

std::string base_url(values const& with, std::string_view otherwise) {
  auto out = value_or(with, "url", otherwise);
  while (out.ends_with('/')) {
    out.pop_back();
  }
  return out;
}

outbound::call json_call(std::string url, boost::json::object const& body) {
  return {.method = "POST",
          .url = std::move(url),
          .headers = {{"Content-Type", "application/json; charset=utf-8"}},
          .body = boost::json::serialize(body)};
}

}  // namespace chepiao::channels
