// Templates that nearly every file uses. They are compiled once, in templates.cc.
#pragma once

#include <string>
#include <string_view>

#include <fmt/format.h>

// NOLINTBEGIN(bugprone-std-namespace-modification): libstdc++ itself does this before C++20
extern template class std::basic_string<char>;
extern template class std::basic_string_view<char>;
// NOLINTEND(bugprone-std-namespace-modification)
extern template void fmt::detail::vformat_to<char>(fmt::detail::buffer<char>&,
                                                   fmt::string_view,
                                                   fmt::format_args,
                                                   fmt::detail::locale_ref);
