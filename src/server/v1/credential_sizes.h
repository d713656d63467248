#pragma once

#include <cstddef>

namespace chepiao::api::v1 {

// What a body may hold, in bytes. Whether it is a good one is for identity to say.
constexpr auto kUsernameBytesMax = std::size_t{64};
constexpr auto kPasswordBytesMax = std::size_t{1024};
constexpr auto kCodeBytesMax = std::size_t{16};  // of a letter or a second factor

}  // namespace chepiao::api::v1
