#pragma once

#include <cstdlib>
#include <fstream>
#include <string>

#include <fmt/format.h>

#include "test/support/temporary_folder.h"

namespace chepiao::test {

// The number of pages by Poppler, or 0 if it cannot read the file.
inline int pdf_pages(std::string const& pdf) {
  auto const folder = temporary_folder{};
  std::ofstream{folder.path() / "a.pdf", std::ios::binary} << pdf;
  auto const command = fmt::format("cd '{}' && pdfinfo a.pdf | sed -n 's/^Pages://p' >pages",
                                   folder.path().string());
  auto pages = 0;
  if (std::system(command.c_str()) == 0) {
    std::ifstream{folder.path() / "pages"} >> pages;
  }
  return pages;
}

}  // namespace chepiao::test
