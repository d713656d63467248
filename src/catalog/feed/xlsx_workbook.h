#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "catalog/feed/xlsx_numbers.h"
#include "catalog/feed/xlsx_package.h"

namespace chepiao {

// The parts of a workbook that its sheets refer to.
class xlsx_workbook {
 public:
  struct sheet {
    std::string name;
    std::string part;
  };

  // Throws unusable_feed: unsupported_format, xlsx_damaged, xlsx_too_large.
  explicit xlsx_workbook(xlsx_package&);

  std::vector<sheet> const& visible_sheets() const { return sheets_; }
  std::optional<std::string_view> shared_string(std::size_t index) const;
  std::string number_text(std::string_view stored, std::size_t style) const;
  bool shows_money(std::size_t style) const {
    return style < formats_.size() && formats_[style].is_money;
  }

 private:
  class string_reader;

  std::vector<sheet> sheets_;
  std::string strings_;  // all shared strings, end to end
  std::vector<std::uint32_t> string_ends_;
  std::vector<number_format> formats_;  // by style
  bool dates_from_1904_ = false;
};

// Collector of the text of a cell or a shared string, which may come in several runs.
class xlsx_text {
 public:
  void open(std::string_view element);
  void close(std::string_view element);
  void text(std::string_view);

  std::size_t size() const { return text_.size(); }
  std::string take();  // and start again

 private:
  std::string text_;
  bool in_value_ = false;
  bool in_phonetic_guide_ = false;
};

}  // namespace chepiao
