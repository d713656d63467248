#pragma once

#include <memory>
#include <string>

#include <curl/curl.h>

namespace chepiao::outbound {

struct free_curl {
  void operator()(curl_slist* list) const { curl_slist_free_all(list); }
  void operator()(CURLM* handle) const { curl_multi_cleanup(handle); }
};
struct free_curl_easy {
  void operator()(CURL* handle) const { curl_easy_cleanup(handle); }
};
using curl_list = std::unique_ptr<curl_slist, free_curl>;
using curl_multi = std::unique_ptr<CURLM, free_curl>;
using curl_easy = std::unique_ptr<CURL, free_curl_easy>;

void append(curl_list&, std::string const& line);

}  // namespace chepiao::outbound
