#include "cli/watch/trouble.h"

#include <utility>

#include <fmt/format.h>

namespace chepiao::upstream {

std::string_view name_of(trouble::kind what) {
  switch (what) {
    case trouble::kind::unreachable:
      return "unreachable";
    case trouble::kind::sent_away:
      return "sent_away";
    case trouble::kind::forbidden:
      return "forbidden";
    case trouble::kind::too_often:
      return "too_often";
    case trouble::kind::broken:
      return "broken";
    case trouble::kind::not_understood:
      return "not_understood";
    case trouble::kind::refused:
      return "refused";
    case trouble::kind::signed_out:
      return "signed_out";
    case trouble::kind::not_known:
      return "not_known";
    case trouble::kind::stopping:
      return "stopping";
    case trouble::kind::impossible:
      return "impossible";
    case trouble::kind::no_match:
      return "no_match";
  }
  std::unreachable();
}

std::string coded_message(std::string_view code, std::string_view zh, std::string_view en) {
  return fmt::format("[{}] {} / {}", code, zh, en);
}

}  // namespace chepiao::upstream
