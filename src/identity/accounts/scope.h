#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace chepiao {

// Where a permission holds. "/" is the whole operator, "/acme" an agency that sells for it,
// "/acme/beijing" an office of that agency; what lies below lies within.
class scope {
 public:
  scope() = default;  // the whole operator
  // Up to four levels, each 1 to 32 of a-z, 0-9 and '-'. Nothing when the text is no scope.
  static std::optional<scope> parse(std::string_view);

  bool contains(scope const& other) const;
  std::string const& text() const { return text_; }
  friend bool operator==(scope const&, scope const&) = default;

 private:
  explicit scope(std::string_view text) : text_{text} {}

  std::string text_ = "/";
};

}  // namespace chepiao
