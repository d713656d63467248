#pragma once

#include <cstdint>

namespace chepiao {

// Fare category of a passenger. The values are stored in the journal and the catalog.
enum class passenger_type : std::uint8_t { adult, child, student, disabled };

}  // namespace chepiao
