#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "platform/http_server/gzip.h"

namespace chepiao::http {

// Consecutive pieces of text.
struct text_items {
  std::string text;
  std::vector<std::uint32_t> ends;

  void end_item() { ends.push_back(static_cast<std::uint32_t>(text.size())); }
  std::string_view operator[](std::size_t) const;
};

// A response body whose items can be replaced. A compressed one consists of sections that do not
// refer to each other, so a change costs one section, and the plain text need not be stored.
class patchable_body {
 public:
  patchable_body(text_items const&, bool may_compress);

  // Puts the new items at these positions, which ascend. False if the text stays the same.
  bool replace(std::span<std::size_t const> positions, text_items const&);

  // Later changes leave it as it is.
  std::shared_ptr<std::string const> const& content() const { return content_; }
  bool is_compressed() const { return is_compressed_; }
  std::size_t bytes() const;

 private:
  struct section {
    std::size_t items_end = 0;
    std::size_t size = 0;  // in the content
    text_checksum plain{};
  };

  std::string_view header() const { return is_compressed_ ? kGzipHeader : std::string_view{}; }
  void append(std::string& out, section&, std::string_view plain) const;
  void publish(std::string out);

  bool is_compressed_;
  std::vector<std::uint32_t> item_sizes_;
  std::vector<section> sections_;
  std::shared_ptr<std::string const> content_;
};

}  // namespace chepiao::http
