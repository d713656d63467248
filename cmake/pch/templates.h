// Templates that nearly every file uses. They are compiled once, in templates.cc.
#pragma once

#include <string>
#include <string_view>

#include <fmt/format.h>

extern template class std::basic_string<char>;
extern template class std::basic_string_view<char>;
extern template void fmt::detail::vformat_to<char>(fmt::detail::buffer<char>&,
                                                   fmt::string_view,
                                                   fmt::format_args,
                                                   fmt::detail::locale_ref);
