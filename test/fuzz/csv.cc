#include <algorithm>

#include "test/fuzz/fuzz.h"
#include "test/fuzz/table_check.h"

// Tables: the rows do not depend on how the bytes arrive, and whatever the bytes are, fields are
// UTF-8.

namespace chepiao::fuzz {
namespace {

// Hands out so many bytes at a time.
class drops final : public byte_source {
 public:
  drops(std::string_view text, std::size_t size) : left_{text}, size_{size} {}
  std::size_t read(std::span<char> into) override {
    auto const taken = std::min({size_, into.size(), left_.size()});
    std::ranges::copy(left_.substr(0, taken), into.begin());
    left_.remove_prefix(taken);
    return taken;
  }

 private:
  std::string_view left_;
  std::size_t size_;
};

}  // namespace

void try_input(std::string_view input) {
  for (auto const& columns : {table_columns{}, table_columns{.optional = {"a", "b", "stop_id"}}}) {
    auto at_once = text_source{input};
    auto in_drops = drops{input, input.size() % 7 + 1};
    CHECK(checked_table(at_once, columns) == checked_table(in_drops, columns));
  }
}

}  // namespace chepiao::fuzz
