#pragma once

#include <stdexcept>
#include <string_view>

#include <fmt/format.h>

namespace chepiao::app {

// A command's refusal of a data folder, a database or a key file. The codes are listed in
// docs/operations/migration.md.
class storage_error : public std::runtime_error {
 public:
  // `code` is a literal.
  storage_error(char const* code, std::string_view english, std::string_view chinese)
      : std::runtime_error{fmt::format("{}: {} ({})", code, english, chinese)}, code_{code} {}
  std::string_view code() const { return code_; }

 private:
  std::string_view code_;
};

}  // namespace chepiao::app
