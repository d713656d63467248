#pragma once

namespace chepiao {

// The highest value of the selling setting `presale-days`, which counts today.
inline constexpr auto kPresaleDaysMax = 366;

}  // namespace chepiao
