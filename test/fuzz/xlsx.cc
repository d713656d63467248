#include "test/catalog/timetable/zip_maker.h"
#include "test/fuzz/fuzz.h"
#include "test/fuzz/scratch.h"
#include "test/fuzz/table_check.h"

// Workbooks. The input lists the parts and is packed here, since a mutation of the packed bytes
// would rarely get past a checksum.

namespace chepiao::fuzz {

void try_input(std::string_view input) {
  auto parts = std::vector<test::zip_part>{};
  for (auto const& [name, content] : files_in(input)) {
    parts.push_back({.name = std::string{name}, .content = std::string{content}, .deflate = false});
  }
  auto const bytes =
      parts.empty() ? std::string{"PK\x03\x04"}.append(input) : test::make_zip(parts);
  auto source = text_source{bytes};
  checked_table(source, {.required = {"a"}, .optional = {"b"}});
}

}  // namespace chepiao::fuzz
