#include "templates.h"

template class std::basic_string<char>;
template class std::basic_string_view<char>;
template void fmt::detail::vformat_to<char>(fmt::detail::buffer<char>&,
                                            fmt::string_view,
                                            fmt::format_args,
                                            fmt::detail::locale_ref);
