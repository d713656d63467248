#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace chepiao {

// The numbered objects of a PDF (ISO 32000-1, 7.5), which are written out as they are added.
class pdf_file {
 public:
  using sink = std::function<void(std::string_view)>;

  explicit pdf_file(sink);

  // The number for an object that is added later.
  std::size_t reserve();
  void set(std::size_t number, std::string_view body);
  // Each returns the new object's number. `entries` go into the stream's dictionary.
  std::size_t add(std::string_view body);
  std::size_t add_stream(std::string_view entries, std::string_view bytes);
  std::size_t add_compressed(std::string_view entries, std::string_view bytes);

  void finish(std::size_t page_tree, std::string_view title);

 private:
  void begin(std::size_t number);
  void write(std::string_view);

  sink sink_;
  std::size_t written_ = 0;
  std::vector<std::size_t> offsets_;  // of object 1 and the following
};

// UTF-8 as the hexadecimal digits of UTF-16BE. Malformed bytes become U+FFFD.
std::string utf16_digits(std::string_view);

}  // namespace chepiao
