#pragma once

namespace chepiao {

// The abbreviated commit that the program was built from, with "-dirty" if files were changed, or
// "unknown" outside a git checkout. cmake/commit.cmake writes the definition.
char const* build_commit();

}  // namespace chepiao
