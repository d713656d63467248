#pragma once

#include <cstdint>
#include <string>
#include <vector>

// The structure of an email, from which its plain and HTML parts are rendered. All strings are
// text, never markup.

namespace chepiao::outbound {

// The values are stored in the outbox.
enum class block_style : std::uint8_t {
  paragraph,
  highlight,
  button,  // `detail` is its address
  heading,
  note,     // small print
  card,     // `text` is the title of its rows, and `detail` an optional warning
  amounts,  // only rows; the last is the result
};

struct email_row {
  std::string label;
  std::string value;
  friend bool operator==(email_row const&, email_row const&) = default;
};

struct email_block {
  block_style style = block_style::paragraph;
  std::string text = {};
  std::string detail = {};
  std::vector<email_row> rows = {};
  friend bool operator==(email_block const&, email_block const&) = default;
};

struct email_content {
  std::string subject = {};
  std::vector<email_block> blocks = {};
  friend bool operator==(email_content const&, email_content const&) = default;
};

}  // namespace chepiao::outbound
