#include "templates.h"

// NOLINTBEGIN(bugprone-std-namespace-modification): see templates.h
template class std::basic_string<char>;
template class std::basic_string_view<char>;
// NOLINTEND(bugprone-std-namespace-modification)
template void fmt::detail::vformat_to<char>(fmt::detail::buffer<char>&,
                                            fmt::string_view,
                                            fmt::format_args,
                                            fmt::detail::locale_ref);
