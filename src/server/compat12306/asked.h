#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "platform/http_server/server.h"

namespace chepiao::api::wire12306 {

// What a client of the 12306 wire sends: a form, in the body or behind the question mark, and
// cookies. These clients send much that means nothing, and sometimes no form at all; what cannot be
// read counts as not sent.
class asked {
 public:
  explicit asked(http::request);

  // The field's first value; empty when it was not sent. Valid as long as this.
  std::string_view operator[](std::string_view field) const;
  bool has(std::string_view field) const;
  std::string_view cookie(std::string_view name) const;
  http::request const& request() const { return request_; }

 private:
  std::string const* find(std::string_view field) const;

  http::request request_;
  std::vector<std::pair<std::string, std::string>> form_;
};

// Likewise, of a request that is not read yet.
std::string_view cookie_in(http::request const&, std::string_view name);

// The dialect of 2019 is known by a field that nobody else sends, and by its one browser.
bool is_old_dialect(asked const&);

}  // namespace chepiao::api::wire12306
