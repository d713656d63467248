#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "catalog/timetable/timetable.h"

namespace chepiao {

// The cause of a defect that timetable_builder::add_run returned, for a finding's detail. `lines`
// are those of the calls in `file`.
std::string run_defect_text(std::string_view defect,
                            std::span<call const>,
                            std::string_view file,
                            std::span<std::uint64_t const> lines);

}  // namespace chepiao
