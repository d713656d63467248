#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "catalog/feed/byte_source.h"
#include "platform/text/encoding.h"

namespace chepiao {

// Appends from a source until `bytes` has `size` of them. False when the source ended first.
bool read_up_to(byte_source&, std::string& bytes, std::size_t size);

// A file as a stream of valid UTF-8. ASCII is the same in every encoding that is detected, apart
// from UTF-16, so the choice waits for the first other byte and rests on the 4 MiB from there.
class decoded_text {
 public:
  // `start` has been read from the source already. `encoding` is empty, or overrides detection for
  // a file without a byte order mark.
  decoded_text(byte_source&, std::string start, std::string encoding);

  // Appends the next piece. False at the end.
  bool append_to(std::string& out);

  // These describe what has been appended so far.
  std::string_view encoding() const { return encoding_.empty() ? kUtf8 : encoding_; }
  bool is_certain() const { return certain_; }
  bool has_replacements() const { return has_replacements_; }

 private:
  void choose_encoding();
  void append_utf8(std::string& out);

  byte_source& source_;
  std::string bytes_;  // read and not yet decoded
  std::string encoding_;
  std::optional<text_decoder> decoder_;  // none for UTF-8
  bool source_has_more_ = true;
  bool chosen_ = false;
  bool certain_ = true;
  bool has_replacements_ = false;
};

}  // namespace chepiao
