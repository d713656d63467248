#include "catalog/fare/whole_text.h"

#include <array>

#include "catalog/feed/byte_source.h"
#include "catalog/feed/import_report.h"

namespace chepiao {

std::string whole_text(std::filesystem::path const& file, std::string const& code) {
  constexpr auto kBytesMax = std::size_t{1} << 20U;
  auto source = file_source{file};
  auto out = std::string{};
  auto buffer = std::array<char, 16 * 1024>{};
  while (auto const size = source.read(buffer)) {
    out.append(buffer.data(), size);
    if (out.size() > kBytesMax) {
      throw unusable_feed{code, file.filename().string() + ": larger than 1 MiB"};
    }
  }
  return out;
}

}  // namespace chepiao
