#pragma once

#include <filesystem>

#include "platform/render/table.h"
#include "platform/render/tally.h"

// One function for each format, in a file of its own. They throw std::runtime_error when the file
// cannot be written, and leave off where the tally does.

namespace chepiao::sheets {

void write_csv(table const&, tally&, std::filesystem::path const&);
void write_xlsx(table const&, tally&, std::filesystem::path const&);
void write_pdf(table const&, tally&, std::filesystem::path const&);

}  // namespace chepiao::sheets
